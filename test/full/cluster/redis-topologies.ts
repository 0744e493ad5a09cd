// Redis that survives the loss of a master, on machines 1 to 3. Failure detection is fast only while a master is meant
// to be down: on a busy machine it would otherwise fail over by itself.

import { until } from '../../support/until.js';
import type { Deployment } from './deployment.js';
import type { Machines } from './machines.js';

/** Kills the master that holds `key`. The returned function waits for the failover, then restarts the old master. */
export type KillMaster = (key: string) => Promise<() => Promise<void>>;

export interface Topology {
  readonly url: string;
  start(deployment: Deployment, machines: Machines): Promise<KillMaster>;
}

const [FAST_MS, SLOW_MS] = ['1500', '600000'];

interface Server {
  readonly address: string;
  ask(...words: string[]): Promise<string>;
  kill(): Promise<void>;
  restart(): Promise<void>;
}

async function startServer(
  deployment: Deployment,
  machines: Machines,
  number: number,
  port: number,
  lines: readonly string[],
): Promise<Server> {
  const config =
    port === 26379
      ? deployment.redisConfig('sentinel', lines)
      : deployment.redisConfig('redis', [`tls-port ${port}`, 'repl-diskless-sync-delay 0', ...lines]);
  const machine = machines.at(number);
  let started = await deployment.redis(config, machine);
  return {
    address: `10.0.0.${number}:${port}`,
    ask: (...words) => deployment.redisCli('admin', ['-h', '127.0.0.1', '-p', String(port), ...words], machine),
    kill: () => started.kill(),
    restart: async () => {
      started = await deployment.redis(config, machine);
    },
  };
}

const askAll = (servers: readonly Server[], ...words: string[]): Promise<string[]> =>
  Promise.all(servers.map((server) => server.ask(...words)));

const untilCount = (count: number, text: RegExp, servers: readonly Server[], ...words: string[]): Promise<void> =>
  until(async () => (await askAll(servers, ...words)).filter((reply) => text.test(reply)).length === count);

/** Half of `servers` are masters. */
const replicated = (servers: readonly Server[]): Promise<void> =>
  untilCount(servers.length / 2, /master_link_status:up/, servers, 'INFO', 'replication');

export const SENTINEL: Topology = {
  url: 'rediss+sentinel://10.0.0.1,10.0.0.2,10.0.0.3/netreel',
  async start(deployment, machines) {
    const servers = [
      await startServer(deployment, machines, 1, 6379, []),
      await startServer(deployment, machines, 2, 6379, ['replicaof 10.0.0.1 6379']),
    ];
    await replicated(servers);
    const sentinels = await Promise.all(
      [1, 2, 3].map((number) =>
        startServer(deployment, machines, number, 26379, [`sentinel down-after-milliseconds netreel ${SLOW_MS}`]),
      ),
    );
    const detect = (ms: string) => askAll(sentinels, 'SENTINEL', 'SET', 'netreel', 'down-after-milliseconds', ms);
    return async () => {
      await replicated(servers);
      await untilCount(3, /slaves=1,sentinels=3/, sentinels, 'INFO', 'sentinel');
      const [replica, master] = servers.reverse();
      await master!.kill();
      await detect(FAST_MS);
      return async () => {
        await untilCount(3, new RegExp(`address=${replica!.address}`), sentinels, 'INFO', 'sentinel');
        await detect(SLOW_MS);
        await master!.restart();
      };
    };
  },
};

export const CLUSTER: Topology = {
  url: 'rediss://10.0.0.1,10.0.0.2,10.0.0.3',
  async start(deployment, machines) {
    // A replica stands for election only once it has received something; the master's pings see to that.
    const lines = [
      'cluster-enabled yes',
      `cluster-node-timeout ${SLOW_MS}`,
      'repl-ping-replica-period 1',
      'cluster-replica-validity-factor 0',
    ];
    const servers = await Promise.all(
      [6379, 6380].flatMap((port) => [1, 2, 3].map((number) => startServer(deployment, machines, number, port, lines))),
    );
    expect(
      await servers[0]!.ask(
        '--cluster',
        'create',
        ...servers.map(({ address }) => address),
        '--cluster-replicas',
        '1',
        '--cluster-yes',
      ),
    ).toContain('All 16384 slots covered');
    await untilCount(6, /cluster_state:ok/, servers, 'CLUSTER', 'INFO');
    return async (key) => {
      await replicated(servers);
      const master = servers[(await askAll(servers, 'EXISTS', key)).indexOf('1\n')]!;
      const others = servers.filter((server) => server !== master);
      await master.kill();
      await askAll(others, 'CONFIG', 'SET', 'cluster-node-timeout', FAST_MS);
      return async () => {
        await untilCount(1, /^\d\n$/, others, 'EXISTS', key);
        await askAll(others, 'CONFIG', 'SET', 'cluster-node-timeout', SLOW_MS);
        await master.restart();
      };
    };
  },
};
