// One run over five machines, with three NATS servers, replicated Redis, TLS and accounts, while its parts fail.
// SOAK_ROUNDS=N makes it a soak: N runs, each with the failures in another order, and on a Redis Cluster too.

import { join } from 'node:path';
import { golden } from '../../support/cluster.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { Deployment, type Started, canDeploy, pausing } from './deployment.js';
import { type Machines, canMakeMachines, makeMachines } from './machines.js';
import { CLUSTER, type KillMaster, SENTINEL } from './redis-topologies.js';

const FILE = join(__dirname, 'two-hosts.yaml');
const MACHINE_OF = { conductor: 1, overlay: 2, host1: 4, host2: 5 };
const { SOAK_ROUNDS } = process.env;
const topologies = Object.entries({ Sentinel: SENTINEL, ...(SOAK_ROUNDS === undefined ? {} : { Cluster: CLUSTER }) });

/** Breaks something while the run is paused, and returns the repair, which happens while the run tries to go on. */
type Failure = () => Promise<() => Promise<unknown>>;

/** The permutation of `items` with that number. */
function permutation<T>(items: readonly T[], number: number): T[] {
  if (items.length === 0) return [];
  const first = items[number % items.length]!;
  return [
    first,
    ...permutation(
      items.filter((item) => item !== first),
      Math.floor(number / items.length),
    ),
  ];
}

const describeHere = canDeploy && canMakeMachines ? describe : describe.skip;

describeHere.each(topologies)('five machines with Redis %s (needs root, for namespaces)', (_name, topology) => {
  afterAll(() => deployment.end());
  const deployment = new Deployment(temporaryFolder());
  let machines: Machines;
  let killMaster: KillMaster;
  const buses: Started[] = [];
  const startBus = async (number: number): Promise<void> => {
    buses[number] = await deployment.nats('nats-cluster.conf', [], machines.at(number));
  };

  beforeAll(async () => {
    const servers = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
    await deployment
      .start([
        join(ROOT, 'netreel'),
        'cluster',
        'accounts',
        'host1',
        'host2',
        'overlay,router',
        '--redis',
        topology.url,
        '--nats',
        `tls://${servers.join(',')}`,
        '--out',
        deployment.folder,
      ])
      .exits(0);
    await deployment.start([join(ROOT, 'deploy/servers/make-certificates.sh'), deployment.folder, ...servers]).exits(0);
    machines = await makeMachines(deployment, 5);
    for (const number of [1, 2, 3]) await startBus(number);
    killMaster = await topology.start(deployment, machines);
  });

  it.each([...Array(Number(SOAK_ROUNDS ?? 1)).keys()])('writes the embedded history: round %d', async (round) => {
    const run = `round${round}`;
    const start = (account: keyof typeof MACHINE_OF, more = {}): Started =>
      deployment.service(account, run, more, machines.at(MACHINE_OF[account]));
    await deployment.netreel('operator', ['cluster', 'prepare', run, FILE], {}, machines.at(4)).exits(0);
    const agents = { overlay: start('overlay'), host1: start('host1'), host2: start('host2') };
    const conductor = start('conductor', pausing(1, 2, 3, 4, 6));
    const failures: readonly Failure[] = [
      async () => {
        await agents.host1.kill();
        return async () => {
          agents.host1 = start('host1');
        };
      },
      async () => {
        await machines.cut(5, true);
        conductor.stderr = conductor.stdout = '';
        return () => conductor.says('host2 on m5').then(() => machines.cut(5, false));
      },
      async () => {
        // Every client loses its server, and the one that is left is new to it.
        await buses[1]!.kill();
        await startBus(1);
        for (const number of [2, 3]) await buses[number]!.kill();
        return async () => undefined;
      },
      () => killMaster(`netreel:{${run}/host2}:commits`),
    ];
    for (const [index, fail] of permutation(failures, round).entries()) {
      let repair: Awaited<ReturnType<Failure>>;
      await conductor.atStep(index + 1, async () => {
        repair = await fail();
      });
      await repair!();
    }
    await conductor.says('paused after step 6.');
    await conductor.kill();
    for (const number of [2, 3]) await startBus(number);
    const { stdout } = await start('conductor').exits(0);
    expect(stdout).toContain(`"history":"${(await golden(FILE)).history}"`);
    for (const agent of Object.values(agents)) await agent.exits(0);
    await deployment.netreel('reader', ['verify', run], {}, machines.at(5)).says('every one equal');
  });
});
