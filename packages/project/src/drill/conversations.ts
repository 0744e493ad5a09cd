// Which service talks to which, and which has stopped doing so.

import type { Connection, Observation } from '@netreel/explore';
import { SECOND, type SimTime } from '@netreel/sim';
import type { Control } from './control.js';
import { type Timing, requestsEndOf } from './script.js';

export type Pair = Pick<Connection, 'client' | 'server'>;

export interface Silence extends Pair {
  /** For how long they have not talked, at the end of the run. */
  readonly silentNs: number;
  /** Their longest pause without a fault. */
  readonly usualNs: number;
}

/** A silence counts if it is this many times the longest usual pause, and half of the time after the fault. */
const SILENCE_FACTOR = 3;

/** The connections that were made or used in a run, or were open at its end. */
export const connectionsOf = ({ flows, connections }: Observation): Connection[] =>
  [...flows, ...connections].filter(({ client, server, port }) => port !== 0 && client !== server);

export const hasClients = (seen: Observation, service: string): boolean =>
  connectionsOf(seen).some(({ server }) => server === service);

export const isPair = (one: Pair, other: Pair): boolean => one.client === other.client && one.server === other.server;

/** Each pair of services once. */
export function pairsOf(connections: readonly Pair[]): Pair[] {
  const known = connections.filter(({ client, server }) => server !== '' && server !== client);
  return [...new Map(known.map(({ client, server }) => [`${client} ${server}`, { client, server }])).values()];
}

/** When the client tried to connect or data passed, in rising order. */
export function contactsOf({ flows }: Observation, pair: Pair): SimTime[] {
  return flows.filter((flow) => isPair(flow, pair)).flatMap(({ attempts, exchanges }) => [...attempts, ...exchanges])
    .sort((a, b) => a - b);
}

/** The longest time between `from` and `until` without any of these moments. */
export function longestGapNs(moments: readonly SimTime[], from: SimTime, until: SimTime): number {
  const all = [from, ...moments.filter((at) => at > from && at < until), until];
  return all.reduce((most, at, index) => Math.max(most, at - (all[index - 1] ?? at)), 0);
}

/** The pairs that talk regularly without a fault, and no more in this run. */
export function silencesOf(control: Control, seen: Observation, timing: Timing): Silence[] {
  const usual = control.seen;
  const endAt = requestsEndOf(seen, timing);
  const silentNsOf = (pair: Pair): number => endAt - (contactsOf(seen, pair).at(-1) ?? seen.faultAt);
  const isRecent = (pair: Pair): boolean => silentNsOf(pair) < timing.afterNs / 2;
  const regular = pairsOf(usual.flows);
  return regular.flatMap((pair) => {
    const { client, server } = pair;
    // Workloads end up to a second before their nominal end.
    const usualNs = longestGapNs(contactsOf(usual, pair), usual.faultAt, requestsEndOf(usual, control.timing) - SECOND);
    const silentNs = silentNsOf(pair);
    if (isRecent(pair) || Math.min(silentNs, 2 * timing.afterNs) < SILENCE_FACTOR * usualNs) return [];
    // Peers may have swapped roles, a client may have failed over, and a standby may have taken the client's work.
    const ports = usual.flows.filter((flow) => isPair(flow, pair)).map(({ port }) => port);
    const successors = seen.flows.filter((flow) => ports.includes(flow.port) && flow.exchanges.length > 0
      && (flow.client === client || flow.server === server) && !regular.some((each) => isPair(each, flow)));
    const hasSuccessor = [{ client: server, server: client }, ...successors].some(isRecent);
    return hasSuccessor ? [] : [{ ...pair, silentNs, usualNs }];
  });
}
