import { SECOND } from '@netreel/sim';
import { GossipBench, vtepOf } from '../../test/gossip-bench.js';
import { Broadcasts, NAMED } from '../broadcasts.js';
import { evolveGossip } from '../evolve.js';
import type { GossipHost } from '../host.js';
import { emptyGossipTables } from '../tables.js';
import { MemberList } from './member-list.js';

it.each([5, 300])('each of %i hosts that share their members lists all others, and only its own changes', (count) => {
  const members = Array.from({ length: count }, (_, node) => node).reverse();
  const [first, middle, last] = [0, 2, count - 1].map((node) => {
    const tables = emptyGossipTables();
    evolveGossip(tables, { type: 'GossipClusterEntered', incarnation: 1, members, bootstrap: [] });
    const list = new MemberList({ node } as GossipHost, tables, new Broadcasts(NAMED) as never, {} as never);
    return { tables, list };
  });
  const but = (...nodes: number[]): number[] => members.filter((node) => !nodes.includes(node)).reverse();
  expect([...middle!.list.others('alive', 'suspect')]).toEqual(but(2));
  evolveGossip(middle!.tables, { type: 'MemberStateChanged', node: 3, state: 'suspect', incarnation: 1, since: 0 });
  middle!.list.membersChanged();
  expect([...middle!.list.others('alive')]).toEqual(but(2, 3));
  expect([...middle!.list.others('alive', 'suspect')]).toEqual(but(2));
  expect([...first!.list.others('alive')]).toEqual(but(0));
  expect([...last!.list.others('alive')]).toEqual(but(count - 1));
});

it('the entries of a network are revised for a host that comes back, and not for a newcomer', () => {
  const bench = new GossipBench(2);
  bench.join(0);
  bench.run(SECOND);
  const gossip = bench.gossip(0);
  const node = 2;
  const attachment = { networks: ['ov'], nodes: [node], vteps: [vtepOf(node)], lamports: [1], joined: [1] };
  gossip.onMessage(1, { type: 'NetworkAttachmentsSent', ...attachment });
  gossip.onMessage(1, { type: 'MemberAliveSent', node, incarnation: 1 });
  expect(bench.revisions).toBe(0);
  gossip.onMessage(1, { type: 'MemberDeadSent', node, incarnation: 1, from: 1 });
  gossip.onMessage(1, { type: 'MemberAliveSent', node, incarnation: 2 });
  expect(bench.revisions).toBe(2);
});
