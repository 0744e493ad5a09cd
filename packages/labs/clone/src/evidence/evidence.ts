// Joins what a cluster declares with what its kernels, engines and logs have observed.

import { isIP } from 'node:net';
import { formatTarget, isLoopback, listOf } from '@netreel/reach';
import type { Evidence, Hint, KnownConnection, Trouble } from '@netreel/sim';
import { labelOf } from '../cluster.js';
import type { HostFacts } from '../host/host-reader.js';
import { BothEnds, type Facts } from './both-ends.js';
import { declaredBy } from './declared.js';
import { type Candidate, type Directory, type Party, isActive } from './directory.js';
import { hintsOf } from './hints.js';
import type { Log } from './logs.js';
import { Observations } from './observed.js';
import { symptomOf } from './troubles.js';
import { upstreamsOf } from './upstreams.js';

export interface Sources {
  readonly hosts?: readonly Pick<HostFacts, 'traffic'>[];
  readonly logs?: readonly Log[] | undefined;
  /** A lab that is no clone knows every address, and its own failed flows. */
  readonly isLab?: boolean;
  /** Renames for `--anonymous`. */
  readonly nameOf?: (real: string) => string;
  /** Docker's error texts are left out, since they have names that nothing renames. */
  readonly isAnonymous?: boolean;
}

/** Of one sender. */
const OBSERVED_MAX = 20;

export function evidenceOf(directory: Directory, sources: Sources = {}): Evidence {
  const { hosts = [], logs, isLab = false, nameOf = (name: string) => name } = sources;
  const symptoms = new Map(directory.parties.map((party) => [party, symptomOf(directory, party)]));
  const senders = directory.parties.filter((party) => isActive(party) || symptoms.get(party));
  const facts = new Map(
    senders.map((party): [Party, Facts] => [
      party,
      {
        symptom: symptoms.get(party),
        traffic: hosts.flatMap((host) => host.traffic?.get(party.id) ?? []),
        logs: logs?.filter(({ owner }) => owner === party.id) ?? [],
      },
    ]),
  );
  const ends = new BothEnds(directory, facts, nameOf);
  const connections: KnownConnection[] = [];
  const troubles: Trouble[] = [];
  const hints: Hint[] = [];
  const [skipped, unread, crowded]: [string[], string[], string[]] = [[], [], []];
  for (const client of senders) {
    const from = nameOf(labelOf(client));
    const { logs: ownLogs, traffic } = facts.get(client)!;
    const seen = new Observations(directory, client, symptoms.get(client), traffic, ownLogs);
    const parts = [declaredBy(directory, client, seen.isSuspect), upstreamsOf(directory, client, senders)];
    const declared = parts.flatMap(({ candidates }) => candidates);
    const counted = seen.ofKernel();
    const logged = seen.ofLogs([...declared, ...counted]);
    const observed = joined(directory, client, [...seen.ofHealthCheck(), ...logged, ...counted]);
    const keys = parts.flatMap((part) => part.skipped);
    const known = joined(directory, client, [...declared, ...observed.slice(0, OBSERVED_MAX)]);
    for (const each of (isLab ? known : ends.of(client, known)).slice(0, known.length + OBSERVED_MAX)) {
      const { host, failure, signs, success, key } = each;
      // A name server of the site may know a bare name.
      const isElsewhere = !isIP(host) && !directory.serverOf(client, host) && seen.answersOf(each).length > 0;
      const { hint, ...rest } = each;
      const connection = connectionOf(from, rest, nameOf);
      if (hint) hints.push({ ...hint, from, target: connection.target });
      if (failure || signs || success || isLab || !(isElsewhere || directory.isOutside(client, host))) {
        connections.push(connection);
      } else keys.push(key ?? 'health-cmd');
    }
    hints.push(...hintsOf(directory, client, senders, traffic, nameOf));
    const symptom = symptoms.get(client) ?? seen.failingSymptom() ?? ends.failingAnswers(client);
    const error = symptom?.kind === 'crashed' && !sources.isAnonymous ? client.startError : undefined;
    if (symptom) troubles.push({ name: from, ...symptom, ...(error && { error }) });
    skipped.push(...keys.map((key) => `${nameOf(key)} of ${from}`));
    if (logs && (ownLogs.length === 0 || ownLogs.some(({ errors }) => !errors))) unread.push(from);
    if (observed.slice(OBSERVED_MAX).some(({ failure }) => failure)) crowded.push(from);
  }
  const note = (text: string, names: string[]): string[] => (names.length > 0 ? [`${text} ${listOf(names, 4)}`] : []);
  const unchecked = [
    ...note('not checked, as the target is outside the clone, or its port is not known:', skipped),
    ...note('no log could be read of', unread),
    ...note(`only ${OBSERVED_MAX} failing targets were checked of`, crowded),
    ...(hosts.some(({ traffic }) => !traffic) ? ["the kernel's counters of failed connections were not read"] : []),
    ...(logs || isLab ? [] : ['no log was read; --with-logs finds the connections that fail in them']),
  ];
  return { connections, troubles, unchecked, ...(hints.length > 0 && { hints }) };
}

/** One for each target. What was observed of an address also holds for a name of it that comes earlier. */
function joined(directory: Directory, client: Party, candidates: readonly Candidate[]): Candidate[] {
  const all: Candidate[] = [];
  for (const next of candidates) {
    const isSeenAddress = next.key === undefined && isIP(next.host) > 0 && !isLoopback(next.host);
    const server = isSeenAddress ? directory.serverOf(client, next.host) : undefined;
    const isItsName = (host: string): boolean =>
      server?.endpoints.length === 1 && !isIP(host) && !isLoopback(host) && directory.serverOf(client, host) === server;
    const place = all.findIndex(
      ({ host, port, isUdp }) =>
        port === next.port && !isUdp === !next.isUdp && (host === next.host || isItsName(host)),
    );
    const first = all[place];
    if (first === undefined) all.push(next);
    else {
      all[place] = {
        ...first,
        failure: first.failure ?? next.failure,
        isOpen: first.isOpen ?? next.isOpen,
        hint: first.hint ?? next.hint,
        isUnconfirmed: first.isUnconfirmed && next.isUnconfirmed,
        serves: (first.serves ?? next.serves) && [...new Set([...(first.serves ?? []), ...(next.serves ?? [])])],
      };
    }
  }
  return all;
}

function connectionOf(from: string, candidate: Candidate, nameOf: (real: string) => string): KnownConnection {
  const { host, port = 0, isUdp, key, serves, ...rest } = candidate;
  const target = formatTarget({ protocol: port === 0 ? 'ping' : isUdp ? 'udp' : 'tcp', host: nameOf(host), port });
  return {
    from,
    target,
    ...rest,
    key: key && nameOf(key),
    serves: serves?.map(nameOf),
    ...(rest.sharedNetwork && { sharedNetwork: nameOf(rest.sharedNetwork) }),
  };
}
