// The commands of docs/diagnose/clone.md and docs/replay/recorder.md, with a live lab in the role of the real cluster.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@netreel/outside';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { ROOT, lastObject, netreel } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';

const cluster = warmTerminal();
const { folder, type } = warmTerminal();
const home = join(folder, '.netreel');
const HOSTS = 'ssh://host1 ssh://host2';
let sockets: string[];
let port: number;
const engines = (): Record<string, string> => ({ [HOSTS]: sockets.join(' ') });

beforeAll(async () => {
  writeFileSync(
    join(cluster.folder, 'real.yaml'),
    `hosts: 2
coordinator: false
steps:
  - host1: docker swarm init && docker network create -d overlay --attachable net
  - { host1: docker swarm join-token -q worker, save: token }
  - host2: docker swarm join --token \${token} 192.168.65.11:2377
  - host1: docker run -d --name web --network net nginx
  - host2: docker run -dit --name box --network net busybox
  - fault: { delay: 1ms, id: slow }
  - workload: { name: visits, from: box, to: 'http://web/', rate: 5/s, for: 20s }
`,
  );
  port = await freePort('tcp');
  expect(
    await cluster.type(`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout key.pem -out cert.pem \\
      -addext subjectAltName=IP:127.0.0.1 && cp cert.pem ca.pem
    netreel up real.yaml --detach --no-console --tcp ${port} --tls .
    netreel fault rm slow
    netreel export last --pcapng ${folder}/host1.pcap`),
  ).toContain('ran 7 steps');
  sockets = (await cluster.type('netreel env host1; netreel env host2')).match(/unix:\/\/[^\s']+/g)!;
});

it('clones, explores and checks as docs/diagnose/clone.md says', async () => {
  const [clone, capture, agree] = blocksOf('docs/diagnose/clone.md', 'sh');
  expect(await type(clone!, { ...engines(), '--runs 100': '--runs 1 --parallel 0 || [ $? = 1 ]' })).toMatch(
    /equal +(\d+) of \1 [^]* web\n/,
  );
  expect(await type(capture!, engines())).toMatch(/to http:\/\/n\d+:80\/ at [45]\/s: 100% answered/);
  expect(await type(agree!, engines())).toContain('the hosts agree');
  expect(readFileSync(join(folder, 'netreel.prom'), 'utf8')).toContain('netreel_agree_success 1\n');
});

it('starts a clone that was read over TLS, and forks it at its end', async () => {
  expect(
    await type(`netreel clone tcp://127.0.0.1:${port} --tls ${cluster.folder} --up
    netreel docker host1 rename web site; netreel down
    netreel fork last --at end --add 'host1: docker exec site wget -qO- localhost'`),
  ).toContain('Welcome');
});

it('runs the steps of a file in a lab over processes', async () => {
  expect(
    await type(`echo '{ hosts: 1, steps: [host1: docker volume create kept] }' > one.yaml
    netreel up one.yaml --mode processes --detach --no-console; netreel docker host1 volume ls -q; netreel down`),
  ).toMatch(/ran 1 steps\n {2}eval.*\nkept\n/);
});

it('names the cause when engines cannot be read', async () => {
  const ended = await netreel(['agree', `tcp://127.0.0.1:${port}`, `unix://${folder}/none`, '--json'], {
    home,
    environment: { DOCKER_TLS_VERIFY: '' },
  });
  expect([ended.status, lastObject(ended)['unreachable']]).toMatchObject([
    5,
    [{ error: expect.stringContaining('needs --tls') }, { error: expect.stringContaining('no such socket') }],
  ]);
});

// As root, sshd needs its folder for privilege separation.
const hasSsh = ['ssh', 'sshd', 'docker'].every(isInstalled) && (process.getuid!() !== 0 || existsSync('/run/sshd'));
if (!hasSsh) console.warn('ssh, sshd or docker is missing: ssh:// is not tested');

(hasSsh ? it : it.skip)('reads an engine over ssh', async () => {
  // The client starts its own server, which talks over a pipe.
  const where = (name: string): string => execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim();
  const key = join(folder, 'key');
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  writeFileSync(
    join(folder, 'sshd_config'),
    `HostKey ${key}\nAuthorizedKeysFile ${key}.pub\nStrictModes no\n` + `SetEnv DOCKER_HOST=${sockets[0]}\n`,
  );
  writeFileSync(
    join(folder, 'ssh_config'),
    `IdentityFile ${key}\nIdentitiesOnly yes\nStrictHostKeyChecking no\n`
      + `UserKnownHostsFile /dev/null\nProxyCommand ${where('sshd')} -i -f ${folder}/sshd_config\n`,
  );
  writeFileSync(
    join(folder, 'node_modules/.bin/ssh'),
    `#!/bin/sh\nexec ${where('ssh')} -F ${folder}/ssh_config "$@"\n`,
    { mode: 0o755 },
  );
  expect(
    await type(`netreel agree ssh://localhost ssh://localhost${sockets[1]!.slice('unix://'.length)} --json`),
  ).toContain('"agree":true,"hosts":["host1","host2"]');
});

it("the recorder's unit lets ssh create its control socket in ~/.ssh", () => {
  const unit = readFileSync(join(ROOT, 'deploy/systemd/netreel-record.service'), 'utf8');
  expect(unit).toMatch(/^ReadWritePaths=-\/root\/\.ssh$/m);
});

it("the recorder's unit watches the published ports, unless its owner's file says otherwise", () => {
  const unit = readFileSync(join(ROOT, 'deploy/systemd/netreel-record.service'), 'utf8');
  expect(unit).toMatch(/^Environment=.*"WATCH=--watch published".*^EnvironmentFile=.*^ExecStart=.* \$WATCH$/ms);
});

/** What the recorder may need beyond a Node.js that has loaded its HTTP client. */
const RECORDER_KB = 16_000;
const residentIn = (status: string): number => Number(/VmRSS:\s*(\d+)/.exec(status)![1]);
const residentKb = (pid: number): number => residentIn(readFileSync(`/proc/${pid}/status`, 'utf8'));
const idleKb = (): number =>
  residentIn(
    execFileSync('node', ['-p', 'require("node:http"), fs.readFileSync("/proc/self/status", "utf8")'], {
      encoding: 'utf8',
    }),
  );

it('replays an incident as docs/replay/recorder.md says', async () => {
  const [look, fork, record, replay] = blocksOf('docs/replay/recorder.md', 'sh');
  const recorder = spawn('sh', ['-c', `exec ./${record!.replace(HOSTS, sockets.join(' '))}`], {
    cwd: folder,
    env: { ...process.env, NETREEL_HOME: home },
  });
  const ended = once(recorder, 'exit');
  const now = (): string => new Date().toISOString().slice(11);
  const recorded = (): string =>
    readdirSync(join(home, 'recording'))
      .map((name) => readFileSync(join(home, 'recording', name), 'utf8'))
      .join();
  await once(recorder.stderr, 'data');
  const before = now();
  try {
    recorder.kill('SIGHUP');
    await cluster.type('netreel docker host1 exec web echo PLANTED; netreel docker host1 rename web broken');
    while (recorder.exitCode === null && !recorded().includes('broken')) await sleep(100);
    if (process.platform === 'linux') expect(residentKb(recorder.pid!) - idleKb()).toBeLessThan(RECORDER_KB);
  } finally {
    recorder.kill();
  }
  expect(await ended).toEqual([0, null]);
  expect(recorded()).not.toContain('PLANTED');
  await type(replay!, { '--to 14:10': '--to end', '14:00': before });
  expect(await type(look!, { '00:31:03Z': 'end', '00:31:00Z': before })).toMatch(/nginx .* broken\n/);
  const early = new Date(Date.now() - 100_000).toISOString();
  expect(await type(`netreel map last ${early} 2>&1 || :`)).toMatch(
    /outside the replay .* covers .*:\d\d to .*:\d\d\n/,
  );
  const inspect = 'netreel at last end -- docker inspect broken';
  const address = `$(${inspect} | grep -om1 '"IPAddress": "[0-9.]\\+' | cut -d'"' -f4)`;
  expect(await type(`netreel trace ${address} host1:80 2>&1 || :`)).toContain('is the address of broken;');
  expect(await type(fork!, { '00:31:00Z': before })).toMatch(/nginx .* web\n/);
});

it('waits for an engine, and starts without one that it has recorded before', async () => {
  const record = `netreel record unix://${folder}/late.sock --ring 1h --dir late`;
  expect(
    await type(`${record} 2> said &
    until grep -qs waiting said; do sleep 0.1; done; ln -s ${sockets[0]!.slice('unix://'.length)} late.sock
    until grep -qs nginx late/*.jsonl; do sleep 0.1; done; kill -9 $(cat late/recorder.pid); wait; rm late.sock
    ${record} --for 1s; cat late/*.jsonl`),
  ).toMatch(/"contact":"read"[^]*"contact":"lost".*nginx/);
});

itInRelease('drills a clone in its own shape', async () => {
  await cluster.type('netreel docker host1 service create -q --name site --replicas 2 -p 80 nginx');
  expect(
    await type(`netreel clone ${sockets.join(' ')} -o drilled.yaml; netreel init drilled.yaml
    netreel drill --service site --fault kill,leader --record none || [ $? = 1 ]`),
  ).toMatch(/site\.1 +✓ no errors[^]*the swarm depends on its only manager/);
});
