// What outsiders see of a lab over processes: the programs of docs/labs/observe.md, the account `reader`, the metrics,
// and the words of a lab whose Redis has lost it.

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectRedis, natsBus } from '@netreel/runtime';
import { freePort } from '../../../packages/io/runtime/src/servers.js';
import { until } from '../../support/until.js';
import { ROOT } from '../../support/command.js';
import { blocksOf } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';
import { Deployment, type Started, canDeploy } from './deployment.js';

const PAGE = 'docs/labs/observe.md';
const PACKAGES = {
  netreel: '',
  ioredis: 'packages/io/runtime/node_modules/ioredis',
  nats: 'packages/io/runtime/node_modules/nats',
  protobufjs: 'packages/io/protocol/node_modules/protobufjs',
};

(canDeploy ? describe : describe.skip)('a lab that is watched (needs Redis 7, NATS and openssl)', () => {
  const shell = terminal();
  const deployment = new Deployment(join(shell.folder, 'etc'));
  const [findServers, sendPing] = blocksOf(PAGE, 'sh');
  const program = (name: string, settings: Readonly<Record<string, string>>): Started =>
    deployment.start([process.execPath, join(shell.folder, name)], settings);

  async function expectPingIsSeen(settings: Readonly<Record<string, string>>, prefix: string): Promise<Started> {
    const watch = program('watch.cjs', settings);
    const follow = program('follow.cjs', settings);
    await watch.says('listening');
    await shell.type(`${prefix}\n${sendPing}`);
    await watch.says('host1 > host2 name web: 10.0.');
    await watch.says('host2 > host1 tunnel 4097: 98 bytes');
    await follow.says(' host1 containerCreated {');
    await watch.kill();
    return follow;
  }

  beforeAll(() => {
    for (const [name, path] of Object.entries(PACKAGES)) {
      symlinkSync(join(ROOT, path), join(shell.folder, 'node_modules', name));
    }
    for (const name of ['follow.cjs', 'watch.cjs']) {
      writeFileSync(join(shell.folder, name), blocksOf(PAGE, `js ${name}`)[0]!);
    }
  });
  afterAll(() => deployment.end());

  it('on this machine, has the addresses that the page reads and status prints', async () => {
    const printed = await shell.type(`${findServers}\necho "$NETREEL_RUN $NETREEL_REDIS $NATS_URL"`);
    const [run, redis, nats] = printed.trim().split('\n').at(-1)!.split(' ') as [string, string, string];
    const status = await shell.type('netreel status; netreel status --json');
    for (const url of [redis, nats]) {
      const { protocol, host, username, password } = new URL(url);
      expect(status).toMatch(new RegExp(`^${protocol.slice(0, -1)} +${protocol}//${host}$`, 'm'));
      expect(status).not.toContain(password || username);
    }
    await (await expectPingIsSeen({ NETREEL_RUN: run, NETREEL_REDIS: redis, NATS_URL: nats }, '')).kill();
    await shell.type('netreel down');
  });

  describe('deployed', () => {
    const ports = { redis: 0, nats: 0, conductor: 0, host1: 0 };
    const accounts = ['host1', 'host2', 'overlay', 'conductor'] as const;
    let redisConfig: string;
    let redis: Started;

    const prepare = (...words: string[]) => deployment.command(0, 'operator', ['cluster', 'prepare', ...words]);
    const metric = async (port: number, name: string): Promise<number> => {
      const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
      return Number(new RegExp(`^${name}{.*} (.*)`, 'm').exec(text)![1]);
    };
    const startParts = (run: string): Started[] =>
      accounts.map((account) =>
        deployment.service(account, run, {
          ...((account === 'host1' || account === 'conductor') && { NETREEL_METRICS: String(ports[account]) }),
          ...(account.startsWith('host') && { NETREEL_LISTEN: `unix://${join(shell.folder, account)}` }),
        }),
      );

    beforeAll(async () => {
      for (const name of ['redis', 'nats', 'conductor', 'host1'] as const) ports[name] = await freePort();
      mkdirSync(deployment.folder);
      await shell.type(`netreel cluster accounts host1 host2 overlay,router --out etc \\
        --redis redis://127.0.0.1:${ports.redis} --nats nats://127.0.0.1:${ports.nats}`);
      await shell.type(`${join(ROOT, 'deploy/servers/make-certificates.sh')} etc 127.0.0.1`);
      redisConfig = join(deployment.folder, 'volatile.conf');
      const users = readFileSync(join(deployment.folder, 'redis-users.conf'), 'utf8');
      writeFileSync(redisConfig, `${users}bind 127.0.0.1\nport ${ports.redis}\nsave ""\ndir ${deployment.folder}\n`);
      redis = await deployment.redis(redisConfig);
      await deployment.natsWithoutTls(['--addr', '127.0.0.1', '--port', String(ports.nats)]);
    });

    it('is followed by `reader`, and has metrics of its history', async () => {
      await prepare('team', '--live', '--hosts', '2', '--swarm', '--max-history', '50MB');
      const parts = startParts('team');
      await parts.at(-1)!.says('the lab is up');
      const asUser = 'set -a; . etc/lab-user.env; NETREEL_RUN=team';
      const follow = await expectPingIsSeen({ ...deployment.settingsOf('reader'), NETREEL_RUN: 'team' }, asUser);
      expect(await shell.type(`${asUser}; netreel status`)).toContain(` nats://127.0.0.1:${ports.nats}\n`);
      expect(await metric(ports.conductor, 'netreel_history_bytes')).toBeGreaterThan(10_000);
      expect(await metric(ports.conductor, 'netreel_history_limit_bytes')).toBe(50e6);
      expect(await metric(ports.host1, 'netreel_append_seconds_count')).toBeGreaterThan(0);
      const admin = await connectRedis(deployment.settingsOf('admin')['NETREEL_REDIS']!);
      await admin.config('SET', 'maxmemory', 1);
      const full = await shell.type(`${asUser}; netreel status`);
      await admin.config('SET', 'maxmemory', 0).finally(() => admin.disconnect());
      expect(full).toMatch(/of 50\S* MB.*; 0 \w+ free\nwarning +Redis reaches its maxmemory/);
      await shell.type(`${asUser}; netreel down`);
      await Promise.all([follow, ...parts].map((each) => each.exits(0)));
    });

    it('lets `reader` ask what Cluster clients ask when they connect', async () => {
      const client = await connectRedis(deployment.settingsOf('reader')['NETREEL_REDIS']!);
      const answers = Promise.all([
        client.call('COMMAND'),
        client.call('COMMAND', 'GETKEYS', 'XREAD', 'STREAMS', 'key', '0'),
      ]);
      expect(await answers.finally(() => client.disconnect())).toEqual([expect.any(Array), ['key']]);
    });

    it('refuses every write of `reader`', async () => {
      const settings = deployment.settingsOf('reader');
      const client = await connectRedis(settings['NETREEL_REDIS']!);
      const key = 'netreel:{team/host1}:commits';
      const writes = [
        ['XADD', key, '*', 'commit', 'x'],
        ['XTRIM', key, 'MAXLEN', '0'],
        ['XGROUP', 'CREATE', key, 'group', '0', 'MKSTREAM'],
        ['UNLINK', key],
        ['HSET', 'netreel:runs', 'team', '{}'],
        ['EVAL', 'return redis.call("DEL", KEYS[1])', '1', key],
      ];
      const answers = await Promise.all(writes.map(([name, ...words]) => client.call(name!, words).catch(String)));
      client.disconnect();
      expect(answers).toEqual(writes.map(() => expect.stringMatching(/NOPERM|can't run this command|ACL/)));

      for (const subject of ['netreel.team.request.me', 'netreel.team.node.host1.host2.FrameCrossed']) {
        const refusals: Error[] = [];
        const bus = await natsBus(settings['NATS_URL']!, { refused: (error) => refusals.push(error) });
        bus.publish(subject, new Uint8Array(1));
        await until(() => refusals.length > 0);
        await bus.close();
        expect(refusals[0]!.message).toContain(subject);
      }
    });

    it('ends a scenario at the limit that it was prepared with', async () => {
      const file = join(shell.folder, 'long.yaml');
      writeFileSync(file, 'hosts: 2\nsteps:\n  - host1: docker run --rm busybox ping -c 1000 host2\n');
      await prepare('long', file, '--max-history', '20kB');
      const parts = startParts('long');
      expect((await parts.pop()!.exits(1)).stdout).toContain('the run ended at its limit of 0.02 MB');
      await Promise.all(parts.map((part) => part.exits(0)));
    });

    it('is warned of a Redis that keeps nothing on disk, and says so when that comes back empty', async () => {
      expect((await prepare('lost', '--live', '--hosts', '2')).stderr).toContain('has no append-only file');
      const parts = startParts('lost');
      await parts.at(-1)!.says('the lab is up');
      await redis.kill();
      await deployment.redis(redisConfig);
      for (const part of parts) {
        const last = (await part.exits(4)).log.at(-1);
        expect(last).toMatchObject({ msg: expect.stringContaining('no longer has the run lost') });
        expect(last).not.toHaveProperty('stack');
      }
    });
  });
});
