// Finds the calls that a failed check has made, and says what became of them.

import { HOST_NETNS } from '@netreel/host';
import { NEVER, type SimTime } from '@netreel/sim';
import { parseAddress } from '@netreel/wire';
import { formatEndpoint } from '../explain/header.js';
import { withoutLeader } from '../explain/leader.js';
import { firstOf } from '../first-of.js';
import { isSelected } from '../matrix.js';
import type { Target } from '../trace/target.js';
import { type Attempt, Chain, type Seen, WAIT_MIN_NS, isArp } from './chain.js';
import { type End, type Ends, serviceNameOf } from './ends.js';
import { type Finding, about, finding } from './findings.js';
import type { Client, OfCommand, OfLostWrites, OfRequest } from './inquiry.js';

export function ofRequest({ client: named, target, from, until, isLate }: OfRequest, seen: Seen): Finding | undefined {
  const client = endOf(named, seen.ends);
  if (client === undefined) return undefined;
  const chain = new Chain(seen);
  const all = chain.attemptsOf(client, from, until).filter((each) => !target || mayBeFor(target, each, seen));
  const isNamed = ({ call }: Attempt): boolean => call?.server.aliases.includes(target?.host ?? '') === true;
  const first = all.some(isNamed) ? all.find((each) => each.flow ?? isNamed(each)) : all[0];
  // A request may take several turns on its connection, as for a login or TLS.
  const turns = all.filter((each) => each === first || (each.call && each.call.connection === first!.call?.connection));
  const lateNs = isLate ? (until - from) / 2 : NEVER;
  return firstOf(turns, (each) => chain.troubleOf(client, each, lateNs)) ?? stateOfParties(chain, [...chain.parties]);
}

/** `entered`: the containers that the command has started, or has executed something in. */
export function ofCommand(inquiry: OfCommand, entered: readonly End[], seen: Seen): Finding | undefined {
  const { host, isShell, containers = [], mentioned = [], others = [], from, until } = inquiry;
  const { ends } = seen;
  const leaderless = inquiry.needsLeader ? withoutLeader(ends.scene) : undefined;
  if (leaderless !== undefined) return finding('no-leader', [], leaderless);
  const named = (names: readonly string[]): End[] => {
    const all = [...ends.scene.containers, ...ends.scene.stoppedContainers()];
    return all.flatMap((each) => (isSelected(each, names) && ends.withContainer(each.container!)) || []);
  };
  const shell = isShell ? endOf({ host: host!, container: '' }, ends) : undefined;
  const shared = others.map((each) => endOf(each, ends));
  const clients = [...(shell ? [shell] : []), ...entered, ...named(containers)].filter((end) => !shared.includes(end));
  const chain = new Chain(seen);
  const attempts = clients
    .flatMap((client) => chain.attemptsOf(client, from, until).map((attempt) => ({ client, attempt })))
    .sort((a, b) => b.attempt.at - a.attempt.at);
  const answering = new Set<string>();
  const found = firstOf(attempts, ({ client, attempt }) => {
    const { call, flow } = attempt;
    // A later answer of the same server shows that the command has got over a trouble.
    const name = call
      ? formatEndpoint(call.connection.asked.target, call.connection.asked.targetPort)
      : flow.lookup!.name;
    if (answering.has(name) || (call && isArp(call) && answering.size > 0)) return undefined;
    const isAnswered = call?.ending === 'answered' && call.endedAt! <= until;
    if (isAnswered && call.connection.asked.protocol === 'tcp')
      for (const each of [name, ...call.server.aliases]) answering.add(each);
    const hasGivenUp = inquiry.isLate && attempt === attempts[0]!.attempt && !isAnswered && call?.ending !== 'closed';
    return chain.troubleOf(client, attempt, hasGivenUp ? Math.max((until - from) / 4, WAIT_MIN_NS) : NEVER);
  });
  return found ?? stateOfParties(chain, [...chain.parties, ...clients, ...named(mentioned)]);
}

/** When the containers of a service first wrote and synced a file, from the first lost write on. */
export type FirstWrites = ReadonlyMap<string, { readonly writtenAt?: SimTime; readonly syncedAt?: SimTime }>;

/** `boots`: when each node last got its power back. */
export function ofLostWrites(
  { client: named, from, until, since }: OfLostWrites,
  writes: FirstWrites,
  boots: ReadonlyMap<number, SimTime>,
  seen: Seen,
): Finding | undefined {
  const client = endOf(named, seen.ends);
  if (client === undefined) return undefined;
  const chain = new Chain(seen);
  for (const attempt of chain.attemptsOf(client, from, until)) chain.troubleOf(client, attempt, NEVER);
  // A server that calls another one may keep its data there.
  const stores = [...chain.parties].filter(
    (end) => end.container !== undefined && !seen.calls.all.some((call) => call.client === end && !isArp(call)),
  );
  return firstOf(stores, (store) => {
    const { startedAt = 0 } = store.container!;
    const { writtenAt = NEVER, syncedAt = NEVER } = writes.get(serviceNameOf(store.container!)) ?? {};
    const bootedAt = boots.get(store.place!.node) ?? 0;
    if (startedAt <= since || startedAt > from) return undefined;
    const lack =
      writtenAt >= startedAt
        ? 'had written nothing to a file'
        : bootedAt > since && syncedAt >= bootedAt
          ? 'had synced no file before its host lost power'
          : undefined;
    const text = `${store.name} started anew at ${about(startedAt)}, and since ${about(since)} ${lack}`;
    return lack && finding('restarted', [store], text);
  });
}

function stateOfParties(chain: Chain, parties: readonly End[]): Finding | undefined {
  const containers = parties.filter(({ container }) => container !== undefined);
  return firstOf(containers, (end) => chain.stateOf(end));
}

function endOf({ host, container }: Client, ends: Ends): End | undefined {
  const { fold, containers } = ends.scene;
  const node = fold.lab.nodes.findIndex(({ name }) => name === host);
  if (container === '') return node < 0 ? undefined : ends.at({ node, netns: HOST_NETNS });
  const resident = containers.find((each) => each.node === node && isSelected(each, [container]));
  return resident && ends.at(resident);
}

/** Several workloads may send from one place. */
function mayBeFor({ host, port }: Target, { call, flow }: Attempt, { ends: { scene } }: Seen): boolean {
  if (call === undefined) return flow.lookup!.name === host.toLowerCase();
  const { protocol, target, targetPort } = call.connection.asked;
  const node = scene.fold.lab.nodes.findIndex(({ name }) => name === host);
  const isOtherHost = node >= 0 && (scene.holders(target, node)[0]?.node ?? node) !== node;
  return (protocol === 'neighbour' || targetPort === port) && !isOtherHost && (parseAddress(host) ?? target) === target;
}
