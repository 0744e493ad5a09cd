// Tells a slip of the scenario's author from a fault of the server, by the operations that no fault has disturbed.
// It knows no error messages: it compares what was acknowledged with what came back.

import { type Anomaly, byKey, describeValue, firstReadOf } from './anomaly.js';
import { DATA_TYPES, changesOf } from './data-types/all.js';
import { type ClientHistory, type ClientOperation, DECLINED, type Exchange, type Span } from './history.js';
import { type HistoryQuestion, judgeClientHistory } from './judge.js';
import { canonical, itemsOf } from './models.js';
import { type Doubt, type Verdict, failed, undecided } from './verdict.js';

const DOES_NOT_WORK = 'the scenario does not work even alone';
const DOUBTFUL = 'doubtful acknowledgement';

const doubtOfLimit = (fault: string): Doubt => ({
  reason: `the read may have a limit that the values of the ${fault} exceed`,
  remedy: `remove the limit, or the ${fault}`,
  isTolerated: false,
});
const ODD_ANSWERS: Doubt = {
  reason: 'those answers may be errors',
  remedy: 'say by the key `ok` what a success looks like',
  isTolerated: false,
};

/** So many operations show that a pattern is no chance. */
const SAMPLE_MIN = 3;
/** These kinds already blame the scenario. */
const OWN_KINDS = ['unreadable answer', 'nothing succeeded'];

interface Conditions {
  /** Whether no fault was in force at any time in the span. */
  readonly isCalm: (span: Span) => boolean;
  /** How long a change may take to show. */
  readonly recoverNs: number;
}

/** What takes the place of the checker's `result`; undefined if the scenario's operations are not at fault. */
export function findSlip(
  history: ClientHistory,
  question: HistoryQuestion,
  result: Verdict,
  conditions: Conditions,
): Verdict | undefined {
  const { isCalm } = conditions;
  const { calibration, exchanges = [] } = history;
  const anomaly = result.verdict === 'undecided' && result.isTolerated ? undefined : result.anomaly;
  if (calibration !== undefined && isCalm({ from: 0, until: calibration.endedAt })) {
    const problem = calibration.problem ?? contradictionOfModel(history, question);
    if (problem !== undefined) return failed(slipOf(DOES_NOT_WORK, problem, calibration.exchanges));
  }
  if (anomaly?.kind === 'no first read') {
    const answered = exchanges.filter(({ answer }) => answer);
    const hint = answered.length > 0 ? '. "absent" says what a key without a value answers' : '';
    return failed(slipOf(anomaly.kind, anomaly.detail + hint, answered));
  }
  if (anomaly !== undefined && OWN_KINDS.includes(anomaly.kind))
    return failed(slipOf(anomaly.kind, anomaly.detail, exchanges));
  // A read with a limit may suffice for the workload's own values, and not for those that a fault adds.
  const fault = history.hasSurged ? 'surge' : history.wasReshaped && 'reshape';
  const paged = anomaly && fault && pagedRead(history);
  if (paged) return undecided(slipOf('undecided', `after a ${fault}, ${paged}`, []), doubtOfLimit(fault));
  const calm = history.operations.filter(({ end }) => isCalm({ from: 0, until: end }));
  const problem = anomaly === undefined ? unreadTransactions(history, calm) : misreading(history, calm, conditions);
  if (problem !== undefined) return failed(slipOf(DOES_NOT_WORK, problem, exchanges));
  if (result.verdict !== 'failed') return undefined;
  const doubtful = doubtfulAcknowledgement(history, question, calm);
  if (doubtful !== undefined) return undecided(doubtful, ODD_ANSWERS);
  const hinted = withHintOfPages(result.anomaly, history, conditions);
  return hinted && failed(hinted);
}

/** After a fault, reads that lack even the latest changes may be paged, or the server may have stopped storing. */
function withHintOfPages(anomaly: Anomaly, history: ClientHistory, { isCalm }: Conditions): Anomaly | undefined {
  const paged = anomaly.lost && isCalm({ from: anomaly.lost.until, until: Infinity }) && pagedRead(history);
  return paged ? { ...anomaly, detail: `${anomaly.detail}. Check the read first: ${paged}` } : undefined;
}

function slipOf(kind: string, problem: string, exchanges: readonly Exchange[]): Anomaly {
  const sentences = exchanges.map(
    ({ sent, answer, reading }) =>
      `Sent \`${sent}\`, got ${answer === undefined ? 'no answer' : `\`${answer}\``}, and took it for ${reading}`,
  );
  return { kind, detail: [problem, ...sentences].join('. '), operations: [] };
}

/** The clients do not have the user's model, so their calibration is checked against it here. */
function contradictionOfModel({ unfinished: _unfinished, ...history }: ClientHistory, question: HistoryQuestion) {
  if (question.model === undefined) return undefined;
  const operations = history.operations.filter(({ phase }) => phase === 'first' || phase === 'calibration');
  return judgeClientHistory({ ...history, operations }, question)?.detail;
}

/** Isolation shows only in the reads of transactions. */
function unreadTransactions({ operations }: ClientHistory, calm: readonly ClientOperation[]): string | undefined {
  const reads = ({ statements = [] }: ClientOperation): boolean => statements.some(([type]) => type === 'read');
  const refused = calm.filter((each) => reads(each) && each.reason !== DECLINED);
  if (refused.length < SAMPLE_MIN || operations.some((each) => reads(each) && each.outcome === 'ok')) return undefined;
  return `no transaction with a read has committed; the first ended with: ${refused[0]!.reason!}`;
}

/** For a history that fails its check. `calm` has the operations before the first fault. */
function misreading(
  history: ClientHistory,
  calm: readonly ClientOperation[],
  conditions: Conditions,
): string | undefined {
  const { isOpaque, spansKeys, slipOf: own } = DATA_TYPES[history.data];
  if (isOpaque || spansKeys) return undefined;
  if (own !== undefined) return own(calm, history);
  const isAllCalm = calm.length === history.operations.length;
  return (
    strayWord(history, calm) ?? unseenChanges(history, calm, conditions) ?? (isAllCalm ? pagedRead(history) : undefined)
  );
}

/** Reads that stop at a fixed number of the oldest or the newest values, as with a limit or with pages. */
function pagedRead(history: ClientHistory): string | undefined {
  const keys = keysOf(history, history.operations);
  const most = Math.max(...keys.map(mostShownOf));
  const isPaged = ({ acknowledged, reads }: KeyOperations): boolean => {
    const shown = new Set(itemsOf(reads.at(-1)?.result));
    const kept = acknowledged.filter(({ value }) => shown.has(canonical(value)));
    const lost = acknowledged.filter(({ value }) => !shown.has(canonical(value)));
    if (kept.length < SAMPLE_MIN || kept.length < most || lost.length < SAMPLE_MIN) return false;
    // A limit shortens no answer below itself, once that many values are there.
    const isFull = ({ result }: ClientOperation): boolean => itemsOf(result).length >= most;
    if (reads.some((read) => read.start > acknowledged[most - 1]!.end && !isFull(read))) return false;
    return kept.every(({ start }) => start <= lost[0]!.end) || lost.every(({ start }) => start <= kept[0]!.end);
  };
  return keys.some(isPaged)
    ? `no read returned more than ${most} values; it must return all, without a limit or pages`
    : undefined;
}

/** The clients write only numbers, so a new word in a list or from a queue is a header, a prompt or a message. */
function strayWord({ operations }: ClientHistory, calm: readonly ClientOperation[]): string | undefined {
  const old = new Set(operations.filter(({ phase }) => phase === 'first').flatMap(({ result }) => itemsOf(result)));
  const word = calm
    .flatMap(({ type, result }) => (Array.isArray(result) ? result : type === 'dequeue' ? [result] : []))
    .find((item) => typeof item === 'string' && !old.has(canonical(item)));
  return (
    word && `an answer had ${describeValue(word)}, which is no value; the key "value" picks the values out of an answer`
  );
}

/** No read has ever shown a change, or more than one, although they were given `recover` to show. */
function unseenChanges(
  history: ClientHistory,
  calm: readonly ClientOperation[],
  { isCalm, recoverNs }: Conditions,
): string | undefined {
  const keys = keysOf(history, history.operations);
  const most = Math.max(...keys.map(mostShownOf));
  const grows = DATA_TYPES[history.data].lags !== undefined;
  if (most > (grows ? 1 : 0)) return undefined;
  const count = most === 0 ? 1 : SAMPLE_MIN;
  const hadToShow = ({ acknowledged, reads }: KeyOperations, lagNs: number): boolean =>
    acknowledged.slice(count - 1).some(({ end }, place) => {
      const read = reads.find(({ start }) => start >= end + lagNs);
      return read !== undefined && isCalm({ from: acknowledged[place]!.start, until: read.end });
    });
  if (!keysOf(history, calm).some((key) => hadToShow(key, 0)) || !keys.some((key) => hadToShow(key, recoverNs)))
    return undefined;
  return `no read has shown ${most === 0 ? 'any' : 'more than one'} of the acknowledged changes, even without a fault`;
}

interface KeyOperations {
  readonly acknowledged: readonly ClientOperation[];
  /** The operations that returned something, which includes dequeues. */
  readonly reads: readonly ClientOperation[];
}

function keysOf({ data }: ClientHistory, operations: readonly ClientOperation[]): KeyOperations[] {
  const answered = operations
    .filter(({ outcome }) => outcome === 'ok')
    .flatMap((each) => (each.result === undefined ? [...changesOf(data, each), ...readsOf(each)] : [each]));
  return byKey(answered).map((ofKey) => ({
    acknowledged: ofKey.filter(({ result }) => result === undefined),
    reads: ofKey.filter(({ result }) => result !== undefined),
  }));
}

/** The reads of a transaction, without its own appends, which it sees even if it never commits. */
function readsOf(transaction: ClientOperation): ClientOperation[] {
  const { statements = [] } = transaction;
  const own: unknown[] = statements.flatMap(([type, , value]) => (type === 'append' ? [value] : []));
  return statements.flatMap(([type, key, list]) =>
    type === 'read' && list ? [{ ...transaction, type, key, result: list.filter((each) => !own.includes(each)) }] : [],
  );
}

/** The largest number of acknowledged changes that one read shows. Increments have no values, and show as a rise. */
function mostShownOf({ acknowledged, reads }: KeyOperations): number {
  const values = new Set(acknowledged.map(({ value }) => canonical(value)));
  const first = Number(firstReadOf(reads)?.result);
  const shownBy = ({ result }: ClientOperation): number =>
    acknowledged[0]?.type === 'increment'
      ? Number(result) - first || 0
      : itemsOf(result).filter((item) => values.has(item)).length;
  return reads.reduce((most, read) => Math.max(most, shownBy(read)), 0);
}

/** The check fails only for changes that got another kind of answer than all undisturbed ones, and never came back. */
function doubtfulAcknowledgement(
  history: ClientHistory,
  question: HistoryQuestion,
  calm: readonly ClientOperation[],
): Anomaly | undefined {
  const odd = history.operations.filter(({ oddExchange }) => oddExchange !== undefined);
  if (odd.length === 0) return undefined;
  const usual = calm.filter(({ type, outcome }) => type === odd[0]!.type && outcome === 'ok');
  if (usual.length < SAMPLE_MIN || usual.some(({ oddExchange }) => oddExchange !== undefined)) return undefined;
  const returned = new Set(history.operations.flatMap(({ result }) => itemsOf(result)));
  if (odd.every(({ value }) => returned.has(canonical(value)))) return undefined;
  const operations = history.operations.map((each): ClientOperation => {
    return each.oddExchange === undefined ? each : { ...each, outcome: 'unknown', reason: DOUBTFUL };
  });
  if (judgeClientHistory({ ...history, operations }, question) !== undefined) return undefined;
  const problem =
    `the check fails only because of ${odd.length} of the answers to ${odd[0]!.type}, which differ from all `
    + 'before the first fault';
  return slipOf(DOUBTFUL, problem, [odd[0]!.oddExchange!]);
}
