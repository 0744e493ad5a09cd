// Trouble outside of a run: its store is full, forgets, or is another one all of a sudden; its processes are paused or
// replaced. The run waits, says so in one line, goes on, and its history is the undisturbed one.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { join } from 'node:path';
import type { LabProcesses } from '@netreel/lab';
import { controlCodec } from '@netreel/protocol';
import { findServer, natsBus, startServer } from '@netreel/runtime';
import { Cluster, type Disturbance, type Golden, NO_COPIES, type Processed, describeWithServers, golden, runProcesses,
  tellRedis } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { Relay } from '../../support/relay.js';

const TEXT = `name: trouble
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -d --name box --network ov busybox sleep 1000
  - host2: docker exec box wget -qO- http://web
  - host2: docker exec box ping -c 2 web
  - host1: docker restart web
  - host2: docker exec box ping -c 1 web
  - host2: docker rm -f box
`;
/** The step after whose end trouble begins, and that after which there is enough of it to lose. */
const EARLY = 2;
const LATE = 5;

/** A run also tells when it stands still for a moment: on a busy machine it does so wherever something is disturbed. */
const isOfNote = (notice: string): boolean => !/^the run (waits|goes on)/.test(notice);
const signal = (lab: LabProcesses, name: string, what: NodeJS.Signals): void => {
  process.kill(lab.byName.get(name)!.pid!, what);
};

describeWithServers('a run', () => {
  const folder = temporaryFolder();
  const file = join(folder, 'trouble.yaml');
  let expected: Golden;
  let cluster: Cluster;

  beforeAll(async () => {
    writeFileSync(file, TEXT);
    expected = await golden(file);
    // A limit on the size of files is as good as a full disk, and can be lifted while the server runs.
    const wrapper = join(folder, 'redis-on-a-small-disk');
    const program = findServer('redis')!;
    const libraries = program.environment['LD_LIBRARY_PATH'];
    const setting = libraries === undefined ? '' : `export LD_LIBRARY_PATH=${libraries}`;
    writeFileSync(wrapper, `#!/bin/sh\ntrap '' XFSZ\n${setting}\nexec ${program.file} "$@"\n`, { mode: 0o755 });
    process.env['NETREEL_REDIS_SERVER'] = wrapper;
    cluster = await Cluster.start(folder, 'everysec').finally(() => { delete process.env['NETREEL_REDIS_SERVER']; });
  });
  afterAll(() => cluster.stop());

  /** What a run tells of, for those who wait until it does. */
  function hearing(): { readonly onNotice: (notice: string) => void; readonly heard: (what: RegExp) => Promise<void> } {
    const told: string[] = [];
    return { onNotice: (notice) => told.push(notice),
      heard: (what) => until(() => told.some((notice) => what.test(notice))) };
  }

  /** Runs with actions after steps, by index. The run stands still during each. */
  async function disturbed(actions: Readonly<Record<number, (lab: LabProcesses) => unknown>>, more: Disturbance = {}):
    Promise<Processed> {
    const processed = await runProcesses(file, folder, cluster,
      { ...more, onStep: (index, lab) => actions[index]?.(lab) });
    const { run, ending, commits, results } = processed;
    expect([ending, run.history, commits]).toEqual(['done', expected.history, expected.commits]);
    expect(results).toHaveLength(expected.steps);
    return processed;
  }

  it('waits while its Redis has no memory or no disk, and appends again what Redis forgot', async () => {
    const { onNotice, heard } = hearing();
    const memory = (bytes: number): Promise<string> =>
      tellRedis(cluster.server('redis'), `CONFIG SET maxmemory ${bytes}`);
    const disk = (size: string): Promise<unknown> =>
      once(spawn('prlimit', ['--pid', String(cluster.server('redis').pid), `--fsize=${size}:`]), 'exit');
    const actions = { 1: () => memory(1), [EARLY + 1]: () => disk('2000'), [LATE + 1]: () => cluster.loseTail(6_000) };
    const [{ notices }] = await Promise.all([disturbed(actions, { onNotice }),
      heard(/^the run waits: Redis at .*: its memory is full/).then(() => memory(0)),
      heard(/^the run waits: Redis at .*: it cannot write to its disk/).then(() => disk('unlimited'))]);
    expect([notices.filter(isOfNote), notices.at(-1)]).toEqual([[], 'the run goes on']);
  });

  it('whose Redis and hosts forgot is lived again from its orders, and says so', async () => {
    const { notices } = await disturbed({ [LATE]: async (lab) => {
      // Nobody can give again what only the dead remember.
      const kept = cluster.loseTail(20_000);
      for (const name of ['host1', 'host2', 'overlay']) signal(lab, name, 'SIGKILL');
      await kept;
    } }, { sleepersMs: NO_COPIES });
    expect(notices.join('\n')).toMatch(/lost .* the run is re-executed from its inputs/);
  });

  it('goes on with a replica that lagged behind', async () => {
    const { port } = cluster.server('redis');
    await tellRedis({ port }, 'CONFIG SET repl-diskless-sync-delay 0');
    const started = await startServer('redis', { dataDir: join(folder, 'replica'),
      extraArguments: ['--replicaof', '127.0.0.1', String(port)] });
    if (!started.ok) throw new Error(started.message);
    const replica = started.server;
    const relay = await Relay.start(port);
    await until(async () => (await tellRedis(replica, 'INFO replication')).includes('master_link_status:up'));
    await disturbed({
      // The replica misses two steps, and then becomes the master.
      [EARLY]: async () => {
        await tellRedis({ port }, 'SET replicated yes');
        await until(async () => (await tellRedis(replica, 'GET replicated')).includes('yes'));
        await tellRedis(replica, 'REPLICAOF NO ONE');
      },
      [EARLY + 2]: () => relay.switchTo(replica.port),
    }, { redisUrl: `redis://127.0.0.1:${relay.port}` });
    relay.close();
    await replica.stop();
  });

  it('does not heed a process that was replaced while it slept', async () => {
    let successorExit: Promise<unknown[]> | undefined;
    const { onNotice, heard } = hearing();
    const { notices } = await disturbed({
      [EARLY]: (lab) => {
        signal(lab, 'host1', 'SIGSTOP');
        successorExit = once(spawn(process.execPath, [join(ROOT, 'dist', 'host-agent.js')], {
          env: { ...process.env, ...lab.byName.get('host1')!.settings(), NETREEL_SLEEPERS: '' },
          stdio: ['pipe', 'ignore', 'ignore'] }), 'exit');
      },
      // This step needed the successor. The old process finds the same grants in its socket, and tries to append.
      [EARLY + 1]: (lab) => {
        signal(lab, 'host1', 'SIGCONT');
        return heard(/taken over host1/);
      },
    }, { onNotice });
    expect(notices.filter(isOfNote)).toEqual(['netreel host-agent: another process has taken over host1']);
    expect(await successorExit).toEqual([0, null]);
  });

  it('waits for a host that sleeps, and for a conductor that died it does not begin anew', async () => {
    const bus = await natsBus(cluster.url('nats'));
    const { notices } = await disturbed({ [LATE]: async (lab) => {
      signal(lab, 'host2', 'SIGSTOP');
      signal(lab, 'conductor', 'SIGKILL');
      // The host wakes once the new conductor has had to ask again.
      let asked = 0;
      bus.subscribe('netreel.*.control.host2', (_subject, bytes) => {
        const decoded = controlCodec.decodeRecord(bytes);
        if (decoded.ok && decoded.record.type === 'Locate' && ++asked === 2) signal(lab, 'host2', 'SIGCONT');
      });
      await bus.reached();
    } }).finally(() => bus.close());
    expect(notices.filter(isOfNote)).toEqual([expect.stringMatching(/^conductor died \(SIGKILL\)/)]);
  });
});
