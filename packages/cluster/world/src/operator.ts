// Who acts on a lab from outside: a scenario, recorded inputs, a person. An operator is as deterministic as a node:
// what it orders next follows from what it saw, in virtual time.

import { STRUCK_SUFFIX } from '@netreel/host/records';
import type { AnyRecord, HistoryRecord, SimTime } from '@netreel/sim';

/** Something that reaches a node from outside. */
export interface Order {
  readonly node: number;
  readonly at: SimTime;
  readonly body: AnyRecord;
}

export interface Operator {
  /**
   * When it gives its next order; NEVER while it waits for an answer, and once it is done. An order begins a window, so
   * whoever gives the recorded orders again gets the same windows: moments without an order belong to {@link wakeAt}.
   */
  nextAt(): SimTime;
  /** When it wants to be woken though it has no order to give: a pause is over, patience ended. Begins no window. */
  wakeAt(): SimTime;
  /** Everything before `now` was lived, and nothing else is due by then. */
  wake(now: SimTime): void;
  /** The orders for moments before `until`, in order; each is handed out once. */
  take(until: SimTime): readonly Order[];
  /** Shows it a record that answers something, or tells of a host's files or engine ({@link isAnswer}). */
  observe(node: number, record: HistoryRecord): void;
  /** A window was lived through. */
  windowEnded(until: SimTime): void;
  done(): boolean;
  /** Before this moment only an answer changes what it does, and whether it is done. Absent if any window may. */
  quietUntil?(): SimTime;
}

/** Changes of files; of the host's own tree they are of interest to whoever types there. */
const FILES: ReadonlySet<string> = new Set(['FileStored', 'FileGrown', 'FilePatched', 'FileMoved', 'FileLinked',
  'FileRemoved']);
const ANSWERS: ReadonlySet<string> = new Set(['ApiBegun', 'ApiStreamed', 'ApiAnswered', 'HostCommandEnded',
  'InterimHistoryKept', 'FaultRemoved', 'LeaderReported', 'SideEffectSeen', 'ReconnectStormSeen', 'SetupCompleted',
  'QuietRequested', 'PowerLost', 'PowerReturned', 'ProgramSkipped']);
const LAST: ReadonlySet<string> = new Set(['ApiAnswered', 'HostCommandEnded']);

/** Whether an operator has to see the record. */
export function isAnswer(record: HistoryRecord): boolean {
  return record.kind === 'event' && isAnswerEvent(record.body);
}

/** Whether an operator has to see the event. */
export function isAnswerEvent(event: AnyRecord): boolean {
  return ANSWERS.has(event.type) || event.type === 'EngineUpgraded' || isOfHostFiles(event)
    || struckRuleOf(event) !== undefined;
}

/** The id of the rule that waited for a crash, if a host adds that crash with this event. */
export function struckRuleOf(event: AnyRecord): string | undefined {
  const id = event.type === 'FaultAdded' ? (event as unknown as { rule: { id: string } }).rule.id : '';
  return id.endsWith(STRUCK_SUFFIX) ? id.slice(0, -STRUCK_SUFFIX.length) : undefined;
}

/** Whether a file of the host itself changed, and not one of a container or a volume. */
export function isOfHostFiles(event: AnyRecord): boolean {
  return FILES.has(event.type) && (event as unknown as { tree: string }).tree === 'host';
}

/** Whether it is the last that the operator hears of its call. */
export function isLastAnswer(record: HistoryRecord): boolean {
  return LAST.has(record.body.type);
}

/** In a live lab, the calls of its scenario's steps are numbered from here on, and those of clients below. */
export const STEP_CALLS_FROM = 0x1_0000_0000_0000;

export const isAnswerToClient = ({ body }: HistoryRecord): boolean =>
  ((body as { call?: number }).call ?? STEP_CALLS_FROM) < STEP_CALLS_FROM;
