// The history that a workload's clients printed: reading it, and its summary for people.

import {
  type Anomaly,
  type ClientHistory,
  type ClientOperation,
  DECLINED,
  type GroupRecord,
  groupRecordOf,
} from '@netreel/checkers';
import { type LoadRecord, describeFailures, summarise } from '@netreel/load';
import { MICROSECOND, NEVER, formatTime } from '@netreel/sim';
import { generalReasonsOf } from './reasons.js';

/** What `load --clients` printed; undefined for any other output. */
export function readClientHistory(output: string): ClientHistory | undefined {
  return output.startsWith('{"data":') && output.endsWith('}\n') ? (JSON.parse(output) as ClientHistory) : undefined;
}

/** Undefined for any other output than that of a group's clients. */
export function readGroupRecord(output: string): GroupRecord | undefined {
  const history = readClientHistory(output);
  return history && groupRecordOf(history);
}

/** The clients' operations as requests. Each round that a client spent waiting in vain is one more failure. */
export function loadOf({ operations, roundNs, timeoutNs, group }: ClientHistory): LoadRecord {
  const reasons = new Map<string, number>();
  const worked = group ? bestOfRounds(operations) : operations.filter(({ phase }) => phase === undefined);
  const generalOf = generalReasonsOf(worked.filter((each) => !isAnswered(each)).map(({ reason = '' }) => reason));
  const requests = worked
    .flatMap((operation) => {
      const { start, end, reason = '' } = operation;
      if (isAnswered(operation)) return [{ at: start, result: Math.floor((end - start) / MICROSECOND) }];
      const general = generalOf.get(reason)!;
      if (!reasons.has(general)) reasons.set(general, reasons.size);
      return Array.from({ length: group ? 1 : Math.max(1, Math.round((end - start) / roundNs)) }, (_, round) => ({
        at: start + round * roundNs,
        result: -1 - reasons.get(general)!,
      }));
    })
    .sort((a, b) => a.at - b.at);
  return {
    target: '',
    beganAt: requests[0]?.at ?? 0,
    intervalNs: roundNs,
    timeoutNs,
    reasons: [...reasons.keys()],
    requests: requests.map(({ result }) => result),
    sentAt: requests.map(({ at }) => at),
  };
}

/** A round of writes to a group is one request, which succeeds if any member acknowledges. */
function bestOfRounds(operations: readonly ClientOperation[]): ClientOperation[] {
  const rankOf = ({ outcome, client }: ClientOperation): number => (outcome === 'ok' ? 0 : client);
  const rounds = new Map<number, ClientOperation>();
  for (const operation of operations) {
    const { roundAt, start, end } = operation;
    if (roundAt === undefined || (rounds.has(roundAt) && rankOf(rounds.get(roundAt)!) <= rankOf(operation))) continue;
    rounds.set(roundAt, { ...operation, start: roundAt, end: roundAt + end - start });
  }
  return [...rounds.values()];
}

const isAnswered = ({ outcome, reason }: ClientOperation): boolean => outcome === 'ok' || reason === DECLINED;

/** A line for each type of operation, and one with the reasons of failures. */
export function describeClientHistory(history: ClientHistory): string {
  const worked = history.operations.filter(({ phase }) => phase === undefined);
  const types = [...new Set(worked.map(({ type }) => type))].sort();
  const width = Math.max(...types.map((type) => type.length));
  const lines = types.map((type) => {
    const outcomes = worked
      .filter((each) => each.type === type)
      .map(({ outcome, reason }) => (reason === DECLINED ? DECLINED : outcome));
    const counts = ['ok', DECLINED, 'failed', 'unknown'].flatMap((outcome) => {
      const count = outcomes.filter((each) => each === outcome).length;
      return count > 0 || outcome === 'ok' ? [`${count} ${outcome}`] : [];
    });
    return `${type.padEnd(width)}  ${counts.join(', ')}`;
  });
  const summary = summarise(loadOf({ ...history, roundNs: Number.MAX_SAFE_INTEGER }));
  const commonest = Object.fromEntries(
    Object.entries(summary.failed)
      .sort(([, a], [, b]) => b - a)
      .slice(0, 3),
  );
  if (summary.answered < summary.sent) lines.push(`not ok: ${describeFailures({ ...summary, failed: commonest })}`);
  return lines.map((line) => `${line}\n`).join('');
}

/** The anomaly's operations and faults as aligned lines, in the order of time. `timeOf` writes a moment. */
export function anomalyLines({ operations, faults = [] }: Anomaly, timeOf = inMicroseconds): string[] {
  const textWidth = Math.max(...operations.map(({ text, target }) => withTarget(text, target).length));
  const rows = [
    ...faults.map(({ text, from, until }) => ({
      from,
      until: until >= NEVER ? '' : timeOf(until),
      who: 'fault',
      text,
    })),
    ...operations.map(({ client, start, end, outcome, text, target, reason, isWrong }) => ({
      from: start,
      until: outcome === 'unknown' ? '?' : timeOf(end),
      who: client === 0 ? 'checker' : `client ${client}`,
      text: `${withTarget(text, target).padEnd(textWidth)}  ${
        isWrong ? '← impossible' : outcome === 'ok' ? '' : `${outcome}${reason === '' ? '' : `: ${reason}`}`
      }`,
    })),
  ]
    .sort((a, b) => a.from - b.from)
    .map(({ from, until, who, text }) => [timeOf(from), until, who, text] as const);
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]!.length));
  return rows.map(([from, until, who, text]) =>
    `${from.padStart(widthOf(0))} – ${until.padEnd(widthOf(1))}  ${who.padEnd(widthOf(2))}  ${text}`.trimEnd(),
  );
}

const withTarget = (text: string, target: string): string => (target === '' ? text : `${text} @${target}`);
const inMicroseconds = (at: number): string => formatTime(at - (at % MICROSECOND));
