// The times in which a program kept logging one error. The log dates them, and `trace` says what they mean.

import { Directory, type Party, WHAT_FAILED, addressesOf, evidenceOf, labelOf } from '@netreel/clone';
import { FAILURES, type Target, formatTarget, listOf, readTarget } from '@netreel/reach';
import type { LabFold } from '@netreel/views';
import type { Moment } from '../record/moments.js';
import { logsAt } from '../record/seen/logs-at.js';
import type { LogEntry, Seen, Span } from '../record/seen/seen.js';
import { SAME_TIME_MS, type State } from '../record/stretch.js';
import { ask, serversWords } from './ask.js';
import { type Period, START_MS, endMsOf } from './periods.js';
import { endsOf } from './watched.js';

interface Series {
  readonly owner: string;
  readonly entries: LogEntry[];
  readonly fromMs: number;
  toMs: number;
}

/** A program logs a failure after its time-out, and the recorder keeps a lasting one only every few seconds. */
const LAG_MS = 10_000;
/** Each takes a copy of the lab. */
export const SERIES_MAX = 200;

export class LoggedOutages {
  readonly isCut: boolean;
  /** By the state in which each spent the most time. */
  private readonly due = new Map<number, Series[]>();
  private readonly found: Period[] = [];

  constructor(
    private readonly states: readonly State[],
    private readonly seen: Seen,
    private readonly endMs: number,
  ) {
    const all = seriesIn(seen, states[0]!.atMs).sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
    this.isCut = all.length > SERIES_MAX;
    for (const series of all.slice(0, SERIES_MAX)) {
      const shares = states.map(({ atMs }, place) => this.lastMsIn(place, series) - Math.max(atMs, series.fromMs));
      const place = shares.indexOf(Math.max(...shares));
      this.due.set(place, [...(this.due.get(place) ?? []), series]);
    }
  }

  visit(moment: Moment, fold: LabFold): void {
    if (moment.lateNs > 0) return;
    for (const series of this.due.get(moment.place) ?? []) this.found.push(...this.judge(series, moment, fold));
  }

  /**
   * Those that the `traced` outages do not tell. Errors that last as long as such an outage mark it as observed, and
   * those that go on after it belong to its change.
   */
  beyond(traced: readonly Period[]): Period[] {
    const told = traced.filter(({ kind }) => kind === 'broken');
    const rank = ({ label }: Period): number => Number(label === '');
    return [...this.found]
      .sort((a, b) => rank(a) - rank(b))
      .flatMap((period) => {
        const { atMs } = period.start;
        const near = told.filter(
          (each) =>
            (each.client === period.client || each.server === period.client)
            && each.start.atMs < atMs + SAME_TIME_MS
            && atMs < endMsOf(each) + LAG_MS,
        );
        const isSame = ({ client, server }: Period): boolean =>
          client === period.client && (period.server ?? server) === server;
        const same = near.filter((each) => isSame(each) && endMsOf(period) <= endMsOf(each) + LAG_MS);
        const isShown = (each: Period): boolean =>
          each.server === period.server && endMsOf(period) >= endMsOf(each) - START_MS;
        for (const each of same.filter(isShown)) each.seenMs = Math.max(each.seenMs ?? 0, period.seenMs!);
        if (same.length > 0) return [];
        const place = period.start.place ?? near.find(({ start }) => atMs - start.atMs < START_MS)?.start.place;
        told.push({ ...period, start: { ...period.start, place } });
        return told.at(-1)!;
      });
  }

  private lastMsIn(place: number, { toMs }: Span): number {
    return Math.min(toMs, this.states[place + 1]?.atMs ?? Infinity);
  }

  private judge(series: Series, { place, at }: Moment, fold: LabFold): Period[] {
    const { owner, entries, fromMs, toMs } = series;
    const nowMs = this.lastMsIn(place, series);
    const directory = new Directory(this.states[place]!.cluster, nowMs);
    const party = directory.parties.find(({ id }) => id === owner);
    if (party === undefined) return [];
    const client = labelOf(party);
    const logs = logsAt({ ...this.seen, logs: new Map([[owner, entries]]) }, directory, nowMs);
    const evidence = evidenceOf(directory, { logs });
    const period = (
      kind: Period['kind'],
      from: Party,
      target: Target | undefined,
      text: string,
      gap?: string,
    ): Period => {
      const { host = '' } = target ?? {};
      const server = directory.serverOf(from, host);
      const ends = [host, ...endsOf(directory, from), ...endsOf(directory, server)];
      return {
        kind,
        label: target ? `${from.name} → ${formatTarget(target)}` : '',
        client: labelOf(from),
        server: server && labelOf(server),
        seenMs: toMs,
        ...(target && { subjects: [{ from: labelOf(from), target: formatTarget(target) }] }),
        isEcho: !target && entries.every(({ complaint }) => complaint?.kind === 'status'),
        start: { atMs: fromMs, ends, place: fromMs - this.states[0]!.atMs < SAME_TIME_MS ? 0 : undefined },
        end: this.endMs - toMs < LAG_MS ? undefined : { atMs: toMs, ends, sight: 'lost' },
        causes: [{ atMs: fromMs, text, gap, isReproduced: kind === 'broken' }],
      };
    };
    const known = evidence.connections.find(
      ({ from, failure, signs }) => from === client && (failure ?? signs?.some(({ kind }) => kind === 'error')),
    );
    const target = readTarget(known?.target ?? '');
    if (known === undefined || typeof target === 'string') {
      const caller = this.callerIn(series, party, directory);
      if (caller) return [period('unknown', caller.client, caller.target, caller.text)];
      const trouble = evidence.troubles.find(({ name, kind }) => name === client && kind === 'failing');
      return trouble ? [period('unknown', party, undefined, `${party.name} ${trouble.text}`)] : [];
    }
    const [found] = ask(fold, at, [{ from: client, target }], evidence);
    const logged = known.signs?.[0]?.text ?? `${party.name} logs that it ${FAILURES[known.failure!]}`;
    if (found?.gap && found.state === 'unknown')
      return [period('unknown', party, target, logged, serversWords(found.gap))];
    const text = found?.cause ? serversWords(found.cause) : logged;
    return [period(found?.state === 'closed' ? 'broken' : 'unknown', party, target, text)];
  }

  /** The client whose address an error names, as when a database refuses it. Either end may log that error. */
  private callerIn({ entries, fromMs }: Series, writer: Party, directory: Directory) {
    const { kind = 'status', callers = [], isMild } = entries.at(-1)!.complaint ?? {};
    const address = callers.find((each) => directory.serverOf(writer, each));
    if (address === undefined || isMild || kind === 'status') return undefined;
    const [client, port] = [directory.serverOf(writer, address)!, directory.mainPort(writer)];
    if (client === writer ? kind !== 'denied' : port === undefined) return undefined;
    const former = this.states
      .filter(({ atMs }, place, all) => atMs <= fromMs && fromMs - START_MS < (all[place + 1]?.atMs ?? Infinity))
      .flatMap(({ cluster }) => cluster.containers.filter((each) => labelOf(each) === labelOf(client)))
      .map(addressesOf)
      .find((each) => each.length > 0 && !each.includes(address));
    const whose = former ? `new address of ${client.name}, which had ${listOf(former)}` : `address of ${client.name}`;
    return {
      client,
      target: client === writer ? undefined : ({ protocol: 'tcp', host: writer.name, port: port! } as const),
      text: `${writer.name} logs ${WHAT_FAILED[kind]} that names ${address}, the ${whose}`,
    };
  }
}

function seriesIn({ logs }: Seen, sinceMs: number): Series[] {
  const all: Series[] = [];
  for (const [owner, entries] of logs) {
    const open = new Map<string, Series>();
    for (const entry of entries) {
      const { atMs, error, complaint } = entry;
      const said = error ?? complaint;
      if (said === undefined || atMs < sinceMs) continue;
      const key = `${said.host} ${said.port}`;
      if (atMs - (open.get(key)?.toMs ?? 0) > START_MS) {
        open.set(key, { owner, entries: [], fromMs: atMs, toMs: atMs });
        all.push(open.get(key)!);
      }
      Object.assign(open.get(key)!, { toMs: atMs }).entries.push(entry);
    }
  }
  return all.filter(({ fromMs, toMs }) => toMs - fromMs > SAME_TIME_MS);
}
