// Commands that share a home with a lab which is suspended, killed, or in another PID namespace.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isLocked } from '@netreel/errors';
import { describeWithServers } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { ROOT, netreel, temporaryFolder } from '../../support/command.js';

const APART = ['-rpf', '--mount-proc'];
const itApart = spawnSync('unshare', [...APART, 'true']).status === 0 ? it : it.skip;

describeWithServers('beside a lab over processes', () => {
  const folder = temporaryFolder();
  const file = join(folder, 'short.yaml');
  const command = [process.execPath, join(ROOT, 'netreel')];
  let count = 0;
  let home: string;
  let env: NodeJS.ProcessEnv;
  let lab: { pid: number; run: string; natsUrl: string };

  const call = (...words: string[]) => netreel(words, { home });
  const serverStarts = () => readFileSync(join(home, 'redis', 'redis.log'), 'utf8').match(/Ready to accept/g)!.length;

  beforeEach(async () => {
    writeFileSync(file, 'hosts: 1\nsteps: [{ wait: 1s }]\n');
    home = join(folder, String(++count));
    env = { ...process.env, NETREEL_HOME: home, TMPDIR: folder };
    const words = [...command.slice(1), 'up', '--hosts', '1', '--mode', 'processes', '--no-console'];
    // It leads a process group, as a shell's job does.
    await once(spawn(command[0]!, words, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] }).stdout, 'data');
    lab = JSON.parse(readFileSync(join(home, 'live.json'), 'utf8'));
  });
  afterEach(() => call('down'));

  it('commands work while it is suspended, and it goes on afterwards', async () => {
    process.kill(-lab.pid, 'SIGSTOP');
    try {
      expect((await call('run', file, '--mode', 'processes')).status).toBe(0);
      expect((await call('ls', '--redis')).stdout).toMatch(new RegExp(`${lab.run} .* live`));
      expect((await call('up')).stderr).toContain('a lab is already up');
    } finally {
      process.kill(-lab.pid, 'SIGCONT');
    }
    expect((await call('docker', 'host1', 'ps')).status).toBe(0);
    expect(serverStarts()).toBe(1);
  });

  it('its servers end when it is killed, and --redis reads its last command', async () => {
    await call('docker', 'host1', 'network', 'create', 'acknowledged');
    process.kill(-lab.pid, 'SIGKILL');
    await until(() => !isLocked(join(home, 'redis', 'server.lock')));
    const address = `http://127.0.0.1:${new URL(lab.natsUrl).port}`;
    await until(() =>
      fetch(address).then(
        () => false,
        ({ cause }) => cause.code === 'ECONNREFUSED',
      ),
    );
    expect((await call('at', lab.run, 'end', '--redis', '--', 'docker', 'network', 'ls')).stdout).toContain(
      'acknowledged',
    );
  });

  itApart('a command in another PID namespace joins its Redis, and leaves its run alone', () => {
    const apart = (...words: string[]) =>
      spawnSync('unshare', [...APART, ...command, ...words], { env, encoding: 'utf8' });
    expect(apart('run', file, '--mode', 'processes').status).toBe(0);
    expect(apart('rm', lab.run).stderr).toContain('the live lab is recording');
    expect(serverStarts()).toBe(1);
  });
});
