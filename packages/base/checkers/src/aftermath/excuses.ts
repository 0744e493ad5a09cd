// Decides whether a change of the data after the clients' work is the scenario's own doing.
//
// Two consecutive reads of a replica enclose the change. Without any fault, a command between them has made it, or the
// data has expired. After a fault it may be a late rollback, so the reads must enclose the command closely.

import { firstReadOf } from '../anomaly.js';
import { DATA_TYPES } from '../data-types/all.js';
import type { Span } from '../evidence.js';
import { type ClientHistory, type ClientOperation, DECLINED } from '../history.js';
import { canonical, itemsOf } from '../models.js';
import { type Circumstances, type TypedCommand, disturbs, meet, removesVolume, wordsOf } from './circumstances.js';
import type { Change, KeyHistory } from './key-history.js';

/** Reads that lie further apart do not show that a command between them made the change. */
const ENCLOSURE_MAX_NS = 5e9;

export class Excuses {
  /** The moments at which faults began and ended, and the times of all that acts like one. */
  private readonly disturbances: readonly Span[];
  private readonly faults: readonly Span[];

  constructor(
    private readonly history: ClientHistory,
    private readonly circumstances: Circumstances,
  ) {
    const { faults, crashes, commands } = circumstances;
    const beganAt = history.operations.find(({ phase }) => phase !== 'first')?.start ?? 0;
    this.faults = [...faults, ...commands.filter(({ isInjected }) => isInjected)].filter(
      ({ until }) => until >= beganAt,
    );
    const edges = faults
      .filter(({ until }) => until >= beganAt)
      .flatMap(({ from, until }) => [Math.max(from, beganAt), until]);
    this.disturbances = [
      ...[...edges, ...crashes, ...outagesOf(history)].map((at) => ({ from: at, until: at })),
      ...commands.filter(({ line }) => disturbs(line)),
    ].filter(({ until }) => until >= beganAt);
  }

  isDisturbed(span: Span): boolean {
    return this.disturbances.some((each) => meet(each, span));
  }

  /** Whether nothing disturbed the span, and no fault was in force during it. */
  isCalm(span: Span): boolean {
    return !this.isDisturbed(span) && !this.faults.some((fault) => meet(fault, span));
  }

  /** A clause such as `step 6 changed the data`; undefined if the system has to answer for the change. */
  ofChange(key: KeyHistory, { before, after }: Change): string | undefined {
    const span = { from: before.start, until: after.end };
    const commands = this.circumstances.commands.filter((command) => meet(command, span));
    const removal = commands.find(({ line, isInjected }) => !isInjected && removesVolume(line));
    // Data that has come back in part was meant to survive the removal, as by a backup.
    if (removal !== undefined && key.latestBefore(Infinity).every(isEmpty)) return `${removal.label} removed a volume`;
    if (!this.isDisturbed({ from: 0, until: after.end })) {
      if (commands.length > 0) return changedBy(commands);
      return hasExpired(key, after) ? 'the data expired without any fault' : undefined;
    }
    if (this.isDisturbed(span) || span.until - span.from > ENCLOSURE_MAX_NS) return undefined;
    const mayBeRollback = !isEmpty(after) && !this.hasForeignData(key, after);
    const authors = mayBeRollback ? commands.filter(({ line }) => this.namesData(line, after.key)) : commands;
    return authors.length > 0 ? changedBy(authors) : undefined;
  }

  /** Whether a command has ended the servers. They answered reads after the work from `from` to `until`. */
  isTornDown({ from, until }: Span): boolean {
    const { faults, commands } = this.circumstances;
    const command = commands.find((each) => !each.isInjected && each.until > until);
    if (command === undefined) return false;
    const calmSince = command.from - until <= ENCLOSURE_MAX_NS && disturbs(command.line) ? until : from;
    return ![...faults, ...commands.filter(({ isInjected }) => isInjected)].some((each) => each.from > calmSince);
  }

  /** Of a read that the check rejects: whether it has more than the clients wrote, rather than less. */
  private hasForeignData(key: KeyHistory, read: ClientOperation): boolean {
    const { lags, spansKeys } = DATA_TYPES[this.history.data];
    if (lags !== undefined) return !spansKeys && !key.lags(read);
    const known = [firstReadOf(key.work)?.result, ...key.work.map(({ value }) => value)];
    return !known.map(canonical).includes(canonical(read.result));
  }

  private namesData(line: string, key = ''): boolean {
    const { name } = this.circumstances.source;
    return name !== undefined && wordsOf(line).includes(name.replace('$key', key));
  }
}

/** When a target that had answered a read did not answer the next one. */
function outagesOf({ operations }: ClientHistory): number[] {
  const answering = new Set<string | undefined>();
  const outages: number[] = [];
  for (const { type, target, outcome, reason, start, phase } of operations) {
    if (type !== 'read' || reason === DECLINED || phase === 'calibration') continue;
    if (outcome !== 'ok' && answering.has(target)) outages.push(start);
    if (outcome === 'ok') answering.add(target);
    else answering.delete(target);
  }
  return outages;
}

function changedBy(commands: readonly TypedCommand[]): string {
  return `${commands[0]!.label}${commands.length > 1 ? ' or a later one' : ''} changed the data`;
}

export const isEmpty = ({ result }: ClientOperation): boolean => result === 0 || itemsOf(result).length === 0;

/** A key expires as a whole, or its values do, the oldest first. Either reaches every replica. */
function hasExpired(key: KeyHistory, read: ClientOperation): boolean {
  const writes = key.work.filter(({ type, outcome }) => type !== 'read' && outcome === 'ok');
  const lacksOldest = ({ result }: ClientOperation): boolean => {
    const kept = new Set(itemsOf(result));
    const oldestKept = writes.find(({ value }) => kept.has(canonical(value)));
    const lost = writes.filter(({ value }) => !kept.has(canonical(value)));
    return Array.isArray(result) && lost.length > 0 && lost.every(({ start }) => start <= (oldestKept?.end ?? 0));
  };
  return [read, ...key.latestBefore(Infinity)].every((each) => isEmpty(each) || lacksOldest(each));
}
