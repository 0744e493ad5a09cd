// The fault kind `ring`, which Jepsen calls majorities-ring. Its row joins the table of faults/kinds.ts.

import { groupOfLeader } from '@netreel/world';
import { row } from './row.js';
import { names } from '../values.js';

/** Of three hosts, each is a neighbour of both others. */
const HOSTS_MIN = 4;

export const RING_FAULT = row({
  scope: 'underlay',
  family: 'network',
  description:
    'Let each of these hosts reach only its nearest neighbours in the list: all see a majority, no two the same',
  value: names,
  example: 'hosts',
  names: 'hosts',
  problem(hosts, { from, to }) {
    if (hosts.some(groupOfLeader)) return 'a ring treats all its hosts alike; name them in place of a leader';
    if (from !== undefined || to !== undefined) return 'from and to have no effect on ring';
    const twice = hosts.find((host, place) => hosts.indexOf(host) !== place);
    if (twice !== undefined) return `${twice} is in the ring twice`;
    return hosts.length >= HOSTS_MIN
      ? undefined
      : `a ring needs ${HOSTS_MIN} hosts or more, not ${hosts.length}; of three, cut two apart by partition`;
  },
  rules(hosts) {
    // With so many neighbours on each side, a host sees more than half of all.
    const reach = Math.ceil(Math.floor(hosts.length / 2) / 2);
    const distance = (a: number, b: number): number => Math.min(Math.abs(a - b), hosts.length - Math.abs(a - b));
    return hosts.map((host, place) => ({
      id: `ring-${place + 1}`,
      effect: { kind: 'loss' },
      from: [host],
      to: hosts.filter((_, other) => distance(place, other) > reach),
    }));
  },
  drawn: [
    {
      name: 'ring',
      rank: 17,
      needsVictims: HOSTS_MIN,
      weightForPrograms: 2,
      description: 'The hosts form a ring of overlapping majorities',
      draw: ({ stream, allowedHosts }) => ({ ring: stream.shuffled(allowedHosts) }),
    },
  ],
});
