// The outages of watched URLs. The requests say when they were, and the outages on a request's way say why.

import { isLoopback, servesName } from '@netreel/reach';
import { withoutPrefix } from '../host/machine.js';
import { type Outcome, outcomeText } from '../record/seen/outcome.js';
import type { WatchedUrl } from '../record/seen/seen.js';
import { SAME_TIME_MS, type State } from '../record/stretch.js';
import { type Edge, type Period, START_MS, endMsOf, lengthMs } from './periods.js';
import type { Track } from './tracks.js';

/** A request may wait this long for its answer, and a proxy or a task takes as long to follow a change. */
const NEAR_MS = 5_000;
/** A success that lasts less is a pause in one outage, as when only some tasks fail. */
const STEADY_MS = 10_000;
const GATEWAY_STATUSES = [502, 503, 504];

/** From a first failure to the success that lasted, or to the end of the watch. */
interface Downtime {
  readonly outcomes: Outcome[];
  readonly fromMs: number;
  toMs: number;
  readonly wasUp: boolean;
  isMended: boolean;
}

/** What a request passes. */
interface Way {
  /** The labels of the connections that it needs. */
  readonly needed: ReadonlySet<string>;
  /** The labels of the containers and services that may have a part in its answer. */
  readonly parties: ReadonlySet<string | undefined>;
  /** The labels of a proxy's connections for other sites. */
  readonly foreign: ReadonlySet<string>;
  readonly ends: readonly string[];
}

export interface Traced {
  readonly states: readonly State[];
  readonly tracks: readonly Track[];
  readonly periods: readonly Period[];
  readonly endMs: number;
}

/** All periods. One that explains the outage of a URL, and lies within it, becomes a part of that outage. */
export function withUrls(urls: readonly WatchedUrl[], traced: Traced): Period[] {
  const absorbed = new Set<Period>();
  const outages = urls.flatMap((url) => {
    const way = wayOf(url, traced);
    return downtimesOf(url, traced.endMs).flatMap((down) => {
      const reasons = reasonsFor(down, way, traced.periods);
      const outage = outageOf(url, down, way, reasons, traced.states);
      const within = reasons.filter(
        (each) => each.start.atMs > down.fromMs - NEAR_MS && endMsOf(each) <= down.toMs + NEAR_MS,
      );
      for (const each of within) absorbed.add(each);
      const alike = within.filter((each) => beginsWith(down, each) && endsWith(down, each));
      return [outage, ...alike.map(({ label }) => ({ ...outage, label }))];
    });
  });
  return [...outages, ...traced.periods.filter((each) => !absorbed.has(each))];
}

const beginsWith = ({ fromMs }: Downtime, { start }: Period): boolean =>
  start.atMs > fromMs - NEAR_MS && start.atMs < fromMs + SAME_TIME_MS;

const endsWith = ({ toMs }: Downtime, period: Period): boolean =>
  endMsOf(period) === toMs || Math.abs(endMsOf(period) - toMs) < NEAR_MS;

function downtimesOf({ spans }: WatchedUrl, endMs: number): Downtime[] {
  return spans.flatMap((span) => {
    const all: Downtime[] = [];
    for (const [place, outcome] of span.outcomes.entries()) {
      const { atMs, isUp } = outcome;
      const last = all.at(-1);
      const toMs = span.toMs < endMs ? span.toMs : Infinity;
      if (isUp) {
        if (last?.isMended === false) Object.assign(last, { toMs: atMs, isMended: true }).outcomes.push(outcome);
      } else if (last && atMs - last.toMs < STEADY_MS) {
        Object.assign(last, { toMs, isMended: false }).outcomes.push(outcome);
      } else all.push({ outcomes: [outcome], fromMs: atMs, toMs, wasUp: place > 0, isMended: false });
    }
    return all;
  });
}

function wayOf({ host, port, scheme, spans }: WatchedUrl, { tracks, states }: Traced): Way {
  const addresses = new Set([
    host,
    ...spans.flatMap(({ outcomes }) => outcomes.flatMap(({ address = [] }) => address)),
  ]);
  const hosts = [states[0]!, states.at(-1)!]
    .flatMap(({ cluster }) => cluster.hosts)
    .filter(({ address, machine }) =>
      [address, ...(machine?.links ?? []).flatMap((link) => link.addresses)].some((each) =>
        addresses.has(withoutPrefix(each)),
      ),
    );
  const all = tracks.map(({ watched }) => watched);
  const doors = all.filter(
    ({ door, target }) => door !== undefined && target.port === port && target.protocol === 'tcp',
  );
  const own = doors.filter(({ door, target }) => addresses.has(target.host) || hosts.some(({ name }) => name === door));
  // Any other address may be a balancer's or a NAT's, or that of a site elsewhere.
  const entries = own.length > 0 ? own : doors;
  const routes = tracks.filter(({ sites }) => servesName({ serves: sites }, host)).map(({ watched }) => watched);
  const others =
    routes.length === 0 ? [] : tracks.filter(({ sites, watched }) => sites.length && !routes.includes(watched));
  const foreign = new Set(others.map(({ watched }) => watched.label));
  // A proxy outside Docker, or on its host's network, passes requests on to the ports of the loopback.
  const inner = entries.some(({ listener }) => listener) ? all.filter(({ from, door }) => from === door) : [];
  const parties = new Set([
    ...[...entries, ...inner].flatMap(({ server = [] }) => server),
    ...routes.map(({ from }) => from),
  ]);
  const onward = scheme === 'tcp' ? [] : all.filter(({ kind, label }) => kind !== 'guessed' && !foreign.has(label));
  for (const party of parties) for (const { from, server } of onward) if (from === party && server) parties.add(server);
  // A firewall can keep the internet out, and let the recorder's own machine in.
  const sure = [...addresses].some(isLoopback) ? own.filter(({ from, door }) => from === door) : own;
  return {
    needed: new Set([...sure, ...routes].map(({ label }) => label)),
    parties,
    foreign,
    ends: [...entries, ...inner, ...onward.filter(({ from }) => parties.has(from))].flatMap(({ ends }) => ends),
  };
}

/** The less sure it is that requests need a connection, the better its times must agree. The best comes first. */
function reasonsFor(down: Downtime, { needed, parties, foreign, ends }: Way, periods: readonly Period[]): Period[] {
  const isReason = (each: Period): boolean => {
    const { kind, label, client, server, start } = each;
    if (kind !== 'broken' && (kind !== 'unknown' || client === undefined)) return false;
    if (start.atMs > down.toMs + 1000 || endMsOf(each) < down.fromMs - SAME_TIME_MS || foreign.has(label)) return false;
    // Requests have succeeded in spite of it.
    if (down.isMended && endMsOf(each) > down.toMs + 2 * NEAR_MS) return false;
    const hasSameEnd = down.isMended && endsWith(down, each);
    if (down.wasUp && start.atMs < down.fromMs - START_MS && !hasSameEnd) return false;
    if (needed.has(label)) return true;
    const isBehind = label === '' ? start.ends.some((end) => ends.includes(end)) : parties.has(client) && !each.isGuess;
    if (isBehind || parties.has(server)) return beginsWith(down, each) || endsWith(down, each);
    return (
      beginsWith(down, each) && (hasSameEnd || (endsWith(down, each) && (parties.size === 0 || parties.has(client))))
    );
  };
  const rank = ({ label, kind, isGuess }: Period): number =>
    needed.has(label) ? 0 : isGuess ? 3 : kind === 'broken' ? 1 : 2;
  return periods.filter(isReason).sort((a, b) => rank(a) - rank(b) || lengthMs(b) - lengthMs(a) || 0);
}

function outageOf(url: WatchedUrl, down: Downtime, way: Way, reasons: Period[], states: readonly State[]): Period {
  const { fromMs, toMs, wasUp, isMended, outcomes } = down;
  const { status, kind } = outcomes[0]!;
  const isOfProgram =
    kind === 'untrusted' || (status !== undefined && kind !== 'stalled' && !GATEWAY_STATUSES.includes(status));
  const edge = (atMs: number, like?: Edge): Edge => ({
    atMs,
    isOfProgram,
    place: like?.place,
    ends: like?.ends ?? way.ends,
  });
  const blamed = reasons.filter(({ start }) => start.place !== undefined && (start.place > 0 || !wasUp));
  const first = blamed.find((each) => beginsWith(down, each)) ?? blamed.find(({ start }) => start.atMs < fromMs);
  const last = reasons.find((each) => endsWith(down, each) && each.end?.place !== undefined);
  const isFromStart = !wasUp && fromMs - states[0]!.atMs < START_MS;
  const failures = outcomes.filter(({ isUp }) => !isUp);
  const turns = [...failures, ...reasons.flatMap(({ causes, end }) => [...causes, ...(end ? [end] : [])])]
    .map(({ atMs }) => atMs)
    .filter((atMs) => atMs >= fromMs && atMs < toMs)
    .sort((a, b) => a - b);
  let place = 0;
  const causes = turns.map((atMs) => {
    while ((failures[place + 1]?.atMs ?? Infinity) <= atMs) place++;
    const holds = (slackMs: number) => (each: Period) =>
      each.start.atMs - slackMs <= atMs && (atMs < endMsOf(each) || (slackMs > 0 && endsWith(down, each)));
    const reason = reasons.find(holds(0)) ?? reasons.find(holds(SAME_TIME_MS));
    return { atMs, text: `it ${outcomeText(failures[place]!)}${reasonText(reason, atMs)}` };
  });
  return {
    kind: 'broken',
    label: url.name,
    start: isFromStart ? { ...edge(fromMs), place: 0 } : edge(fromMs, first?.start),
    end: toMs === Infinity ? undefined : { ...edge(toMs, last?.end), sight: isMended ? 'success' : 'lost' },
    causes,
    pauses: outcomes.length - failures.length - Number(isMended),
  };
}

function reasonText(reason: Period | undefined, atMs: number): string {
  if (reason === undefined) return ', and nothing recorded shows why';
  const { causes, label, client } = reason;
  const { text, isRecorded } = causes.filter((each) => each.atMs <= atMs).at(-1) ?? causes[0]!;
  return client === undefined || isRecorded || label === '' ? `; ${text}` : `; ${label} fails: ${text}`;
}
