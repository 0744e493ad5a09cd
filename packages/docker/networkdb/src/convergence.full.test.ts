import { MILLISECOND, SECOND } from '@netreel/sim';
import { GossipBench } from '../test/gossip-bench.js';
import { derivedRows } from './tunnel/rows.js';
import { SYNC_EVERY_NS } from './members/exchange.js';
import { evolveGossip } from './evolve.js';
import { TABLE_NAMES, emptyGossipTables, isOn, livePeers, liveRecords, type GossipTables } from './tables.js';

const NETWORKS = ['n1', 'n2'];

/** Each host's own truth: which networks it is on, and with which endpoints. */
type Truth = Map<string, Set<string>>[];

/** Half a minute of joins, leaves, creates, renames and withdrawals at random, over a bad line. */
function churn(bench: GossipBench, count: number): Truth {
  const truth: Truth = Array.from({ length: count }, () => new Map<string, Set<string>>());
  const luck = bench.chance();
  let made = 0;
  for (let step = 0; step < 150; step++) {
    const node = luck.below(count);
    const network = NETWORKS[luck.below(NETWORKS.length)]!;
    const own = truth[node]!.get(network);
    const action = luck.below(10);
    if (own === undefined) {
      bench.join(node, network);
      truth[node]!.set(network, new Set());
    } else if (action === 0) {
      bench.gossip(node).leaveNetwork(network);
      truth[node]!.delete(network);
    } else if (action < 6) {
      const endpoint = `e${made++}`;
      bench.announce(node, endpoint, 100 + made, network);
      own.add(endpoint);
    } else if (own.size > 0) {
      const endpoint = [...own][luck.below(own.size)]!;
      if (action === 6) {
        const published = bench.gossip(node).published(network, endpoint)!;
        bench.gossip(node).publish(network, endpoint, { ...published, names: [`${endpoint}x`] });
      } else {
        bench.gossip(node).withdraw(network, endpoint);
        own.delete(endpoint);
      }
    }
    bench.run(luck.below(400) * MILLISECOND);
  }
  return truth;
}

/** What the tables say, however their rows lie in memory. */
function announced({ networks, ...others }: GossipTables): unknown {
  return { ...others, networks: [...networks].map(([network, row]) =>
    [network, { ...row, entries: TABLE_NAMES.map((table) => [...row.entries[table]]) }]) };
}

/** How long a new endpoint took until all hosts of a quiet network knew of it, in milliseconds; the middle of nine. */
function medianMs(count: number): number {
  const taken = Array.from({ length: 9 }, (_, seed) => {
    const bench = new GossipBench(count, seed + 1);
    for (let node = 0; node < count; node++) bench.join(node);
    bench.run(40 * SECOND);
    bench.announce(0, 'new', 10);
    const since = bench.now;
    const knows = (node: number): boolean => bench.gossip(node).recordsOf('ov').length > 0;
    while (bench.hosts.some((_host, node) => node > 0 && !knows(node))) bench.run(10 * MILLISECOND);
    return (bench.now - since) / MILLISECOND;
  });
  return taken.sort((a, b) => a - b)[4]!;
}

it.each([[2, 30, 200], [3, 30, 200], [10, 200, 600], [25, 400, 1000]])(
  'among %i hosts news takes as long as with Docker: 0.2 s for few, about 0.8 s for 25', (count, least, most) => {
    const taken = medianMs(count);
    expect([taken >= least, taken <= most, taken]).toEqual([true, true, taken]);
  });

describe.each([[3, 1], [4, 2], [5, 3], [5, 4], [5, 5], [4, 6]])('%i hosts over a bad line, seed %i', (count, seed) => {
  const bench = new GossipBench(count, seed);
  Object.assign(bench.line, { lostPercent: 20, repeatedPercent: 20, delayMaxMs: 5000 });
  bench.setCalm(false);
  const truth = churn(bench, count);
  Object.assign(bench.line, { lostPercent: 0, repeatedPercent: 0, delayMaxMs: 1 });
  bench.run(20 * SYNC_EVERY_NS);

  it('agree with each other and with the truth after some syncs', () => {
    for (const network of NETWORKS) {
      const everything = truth.flatMap((networks) => [...(networks.get(network) ?? [])]).sort();
      truth.forEach((networks, node) => {
        const { tables } = bench.hosts[node]!;
        expect(isOn(tables, network, node)).toBe(networks.has(network));
        if (!networks.has(network)) return;
        expect(livePeers(tables, network).map((row) => row.endpoint)).toEqual(everything);
        const first = truth.findIndex((other) => other.has(network));
        expect(livePeers(tables, network)).toEqual(livePeers(bench.hosts[first]!.tables, network));
        expect(liveRecords(tables, network)).toEqual(liveRecords(bench.hosts[first]!.tables, network));
      });
    }
  });

  it('derive tunnel rows that lead to the endpoints\' hosts', () => {
    for (const network of NETWORKS) {
      truth.forEach((networks, node) => {
        const rows = derivedRows(bench.hosts[node]!.tables, network, node);
        const elsewhere = networks.has(network)
          ? truth.flatMap((other, host) => (host === node ? [] : [...(other.get(network) ?? [])])) : [];
        expect(rows.neighbours).toHaveLength(elsewhere.length);
        expect(rows.forwarding).toHaveLength(elsewhere.length);
      });
    }
  });

  it('fold to what they were live', () => {
    for (const { tables, events } of bench.hosts) {
      const folded = emptyGossipTables();
      for (const event of events) evolveGossip(folded, structuredClone(event));
      expect(announced(folded)).toEqual(announced(tables));
    }
  });

  it('leave the same history in a second run', () => {
    const again = new GossipBench(count, seed);
    Object.assign(again.line, { lostPercent: 20, repeatedPercent: 20, delayMaxMs: 5000 });
    again.setCalm(false);
    churn(again, count);
    for (let node = 0; node < count; node++) {
      const { events } = again.hosts[node]!;
      expect(bench.hosts[node]!.events.slice(0, events.length)).toEqual(events);
    }
  });
});
