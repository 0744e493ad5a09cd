// Law 5: one total order. However the nodes are spread over processes, the history is the same. Each scenario runs in
// one spread as real processes, and in other spreads with the same loop inside the test's process.

import { join } from 'node:path';
import { memoryBus, memoryJournal } from '@netreel/runtime';
import { readScenarioFile } from '@netreel/scenario';
import { SCENARIOS, TOUR, temporaryFolder } from '../../support/command.js';
import { Cluster, describeWithServers, golden, runProcesses } from '../../support/cluster.js';
import { sample } from '../../support/extent.js';
import { runInProcess } from './in-process.js';

/** From the names of a lab's hosts and of its other nodes. */
const SPREADS = {
  'one process': (hosts, others) => [[...hosts, ...others]],
  'two processes': ([first, second, ...rest], others) => [[first!, ...rest], [...others, second!]],
  'a process for each host': (hosts, others) => [...hosts.map((name) => [name]), others],
  'a process for each node': (hosts, others) => [...hosts, ...others].map((name) => [name]),
} satisfies Record<string, (hosts: string[], others: string[]) => string[][]>;

function groupsOf(file: string, spread: keyof typeof SPREADS): string[][] {
  const { nodes } = readScenarioFile(file).scenario.lab;
  const named = (...kinds: string[]) =>
    kinds.flatMap((kind) => nodes.filter((node) => node.kind === kind).map(({ name }) => name));
  return SPREADS[spread](named('host'), named('overlay', 'router'));
}

/** A scenario, its spread as real processes, and the one of the other spreads that CI runs. */
const CASES = sample([
  ['tour', TOUR, 'two processes', 'one process'],
  ['rough overlay', join(SCENARIOS, 'rough-overlay.yaml'), 'a process for each node', 'a process for each host'],
  ['swarm', join(SCENARIOS, 'swarm-leader-cut-off.yaml'), 'a process for each host', 'two processes'],
  ['swarm on two sites', join(SCENARIOS, '../../../scenarios/gallery/swarm-over-wireguard.yaml'),
    'a process for each node', 'two processes'],
  ['IPv6', join(SCENARIOS, 'ipv6.yaml'), 'a process for each host', 'two processes'],
  ['shell lines', join(SCENARIOS, 'shell-lines.yaml'), 'one process', 'two processes'],
] as const, ['tour', 'rough overlay', 'swarm']);

describe.each(CASES)('%s', (_name, file, real, keptInCi) => {
  const others = (Object.keys(SPREADS) as (keyof typeof SPREADS)[]).filter((name) => name !== real);
  it.each(sample(others, [keptInCi]))('as in %s: one history', async (spread) => {
    const groups = groupsOf(file, spread);
    const bus = memoryBus();
    const { history, commits } = await golden(file);
    expect(await runInProcess(file, 'spread', { journal: memoryJournal(), busOf: () => bus, groups }))
      .toMatchObject({ ending: 'done', history, commits, restarts: 0 });
  });
});

describeWithServers('real processes', () => {
  const folder = temporaryFolder();
  let cluster: Cluster;
  beforeAll(async () => { cluster = await Cluster.start(folder); });
  afterAll(() => cluster.stop());

  it.each(CASES.map(([name, file, real]) => [name, real, file] as const))('%s in %s', async (_name, real, file) => {
    const groups = groupsOf(file, real).map((nodes) =>
      ({ name: nodes[0]!, service: nodes[0] === 'overlay' ? 'overlay' : 'host-agent', nodes }));
    const { run, ending, results, commits } = await runProcesses(file, folder, cluster, { groups });
    const expected = await golden(file);
    expect([ending, run.history, commits]).toEqual(['done', expected.history, expected.commits]);
    expect(results.flatMap((result) => result.complaints)).toEqual([]);
  });
});
