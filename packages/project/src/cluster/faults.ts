// The faults of a swarm's nodes, and of the cluster as a whole.

import { SECOND } from '@netreel/sim';
import { connectionsOf } from '../drill/conversations.js';
import { HOST_FAULTS } from '../drill/faults.js';
import { type DrillFault, type DrillFaults, type Subject, type Variant, type Written, hostsOf, lasting, longestGraceNs }
  from '../drill/subject.js';
import { GOSSIP_DELAY_NS, NODE_DOWN_NS, longestReplacementNs, votersOf } from './tasks.js';

const PORTS = { managers: 2377, gossip: 7946 } as const;
/** By then the managers have moved the tasks of an absent node, and gossip has declared it dead. */
const LONG_NS = 45 * SECOND;
/** That of many clouds and VPNs. */
const SMALLER_MTU = 1400;

const nodesOf = ({ control }: Subject): string[] => control.seen.swarm!.nodes.map(({ host }) => host);
const leaderOf = ({ control: { seen } }: Subject): string => seen.swarm!.leader ?? votersOf(seen)[0]!;
const longNs = ({ plan }: Subject): number => Math.max(LONG_NS, plan.lastingNs);

const withOneNode = (subject: Subject): string | undefined =>
  (nodesOf(subject).length === 1 ? 'the swarm has one node' : undefined);

export const NODE_FAULTS: DrillFaults = {
  'partition': {
    ...shortAndLong((subject, name) => [`${name} is cut off from the other nodes`,
      { partition: [[name], nodesOf(subject).filter((host) => host !== name)] }]),
    hits: 'processes',
    needless: withOneNode,
  },
  'restarts': HOST_FAULTS.restarts,
  'power-loss': shortAndLong((_, name) => [`the power of ${name} is off`, { 'power-loss': [name] }]),
  'lost': { hits: 'hosts', plain: (subject) => lostForGood(subject, subject.target.name), needless: withOneNode },
  'drain': {
    hits: 'hosts',
    plain: drained,
    needless: (subject) => (subject.target.containers.length === 0 ? 'it runs no task' : withOneNode(subject)),
  },
};

export const CLUSTER_FAULTS: DrillFaults = {
  leader: { hits: 'hosts', plain: (subject) => lostForGood(subject, leaderOf(subject)), needless: withOneNode },
  quorum: {
    hits: 'hosts',
    plain: (subject) => {
      const managers = votersOf(subject.control.seen);
      return lasting(subject, 'the managers cannot reach each other',
        { partition: managers.map((host) => [host]), port: PORTS.managers }, longNs(subject));
    },
    more: (subject) => {
      const managers = votersOf(subject.control.seen);
      const off = managers.slice(0, Math.ceil(managers.length / 2));
      return [{ ...lasting(subject, `the power of the managers ${off.join(', ')} is off`, { 'power-loss': off },
        longNs(subject)), name: 'off' }];
    },
    needless: ({ control }) => (votersOf(control.seen).length === 1 ? 'the swarm has one manager' : undefined),
  },
  vxlan: betweenTwo((subject, pair) => blocked(subject, pair, subject.control.seen.swarm!.dataPathPort)),
  gossip: betweenTwo((subject, pair) => blocked(subject, pair, PORTS.gossip, longNs(subject))),
  mtu: betweenTwo((subject, pair) => lasting(subject, `the MTU between ${pair.join(' and ')} is ${SMALLER_MTU}`,
    { mtu: SMALLER_MTU, from: pair, to: pair })),
  idle: HOST_FAULTS.idle,
};

function shortAndLong(faultOf: (subject: Subject, node: string) => [words: string, fault: Written]): DrillFault {
  return {
    hits: 'hosts',
    plain: (subject) => lasting(subject, ...faultOf(subject, subject.target.name)),
    more: (subject) => (subject.plan.lastingNs >= LONG_NS ? []
      : [{ ...lasting(subject, ...faultOf(subject, subject.target.name), LONG_NS), name: 'long' }]),
  };
}

function lostForGood(subject: Subject, host: string): Variant {
  const isLeader = host === leaderOf(subject);
  // A new leader has to be elected, and then gives every node twice the time to report.
  const downNs = (isLeader ? 3 : 1) * NODE_DOWN_NS;
  return { name: '', action: `${host}${isLeader ? ', the leader,' : ''} is lost for good`, lastingNs: 0, goneHost: host,
    reactionNs: { usual: downNs + longestReplacementNs(subject), longest: downNs },
    steps: [{ afterNs: 0, step: { fault: { 'power-loss': [host], 'id': 'drill' } } }] };
}

function drained(subject: Subject): Variant {
  const { target } = subject;
  return { name: '', action: `${target.name} is drained`, lastingNs: 0, goneHost: target.name,
    graceNs: GOSSIP_DELAY_NS + longestGraceNs(target),
    steps: [{ afterNs: 0, step: { [leaderOf(subject)]: `docker node update --availability drain ${target.name}` } }] };
}

function betweenTwo(variantOf: (subject: Subject, pair: readonly string[]) => Variant): DrillFault {
  return { hits: 'processes', plain: (subject) => variantOf(subject, busiestPair(subject)), needless: withOneNode };
}

const blocked = (subject: Subject, pair: readonly string[], port: number, lastingNs?: number): Variant =>
  lasting(subject, `port ${port} is blocked between ${pair.join(' and ')}`,
    { partition: pair.map((host) => [host]), port }, lastingNs);

/** The two nodes between which the most services talk. The routing mesh sends from every node. */
function busiestPair(subject: Subject): readonly string[] {
  const { target, control: { seen } } = subject;
  const nodes = nodesOf(subject);
  const hostsOfService = (name: string): string[] =>
    hostsOf({ ...target, containers: target.containers.filter(({ service }) => service === name) });
  const published = seen.swarm!.services.filter(({ ports }) => ports.some(({ mode }) => mode === 'ingress'));
  const paths = [
    ...connectionsOf(seen).map(({ client, server }) => ({ from: hostsOfService(client), to: hostsOfService(server) })),
    ...published.map(({ name }) => ({ from: nodes, to: hostsOfService(name) })),
  ];
  const count = (a: string, b: string): number =>
    paths.filter(({ from, to }) => from.includes(a) && to.includes(b)).length;
  const pairs = nodes.flatMap((a, index) =>
    nodes.slice(index + 1).map((b) => ({ hosts: [a, b], weight: count(a, b) + count(b, a) })));
  return pairs.sort((a, b) => b.weight - a.weight)[0]?.hosts ?? nodes;
}
