// Finds the moment at which the answer of a trace became what it is, by tracing at earlier moments.

import { type Resident, type Target, type TraceAnswer, traceState } from '@netreel/reach';
import { MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import { type LabFold, faultIdOf } from '@netreel/views';
import { SAME_FAULT_NS } from '../past/index/fault-spans.js';
import type { EventLine } from '../past/index/line-writer.js';
import type { Rewinder } from '../past/rewinder.js';

/** A trace, with the tables and the parties of its moment. */
export interface Present {
  readonly answer: TraceAnswer;
  readonly target: Target;
  readonly fold: LabFold;
  readonly sender: Resident;
  readonly residents: readonly Resident[];
}

/** The latest commands and faults are each tried, until the copies have had so many senders in all. */
const SENDERS_TRIED_IN_TURN = 200;
/** An event has had its effects on the tables after this time. */
export const SETTLED_NS = SECOND;

export class ChangeSearch {
  /** The rule that was the cause before the change. */
  earlierFault: string | undefined;
  /** Of all events, the earliest first. */
  private readonly moments: readonly SimTime[];

  constructor(
    private readonly rewinder: Rewinder,
    private readonly present: Present,
    private readonly lines: readonly EventLine[],
  ) {
    this.moments = momentsOf(lines);
  }

  /**
   * Goes back over the likely moments to one before which the answer differed, and then searches what follows it.
   * Another failure that has only hidden the present one for a while is no change.
   */
  async latest(): Promise<SimTime | undefined> {
    const { moments, rewinder, present } = this;
    const inTurn = momentsOf(this.lines.filter(isOrder)).slice(
      -Math.ceil(SENDERS_TRIED_IN_TURN / present.residents.length),
    );
    const likely = new Set([moments[0], ...this.serverStarts(), ...inTurn]);
    const places = [...moments.keys()].filter((place) => likely.has(moments[place]));
    let same = moments.length;
    let other: { readonly place: number; readonly fault: string | undefined } | undefined;
    for await (const fold of rewinder.backwards(places.map((place) => moments[place]! - 1))) {
      const place = places.pop()!;
      const earlier = await this.stateAt(moments[place]! - 1, fold);
      const isReturn = other === undefined || earlier?.cause?.text === present.answer.cause?.text;
      if (this.isSame(earlier) && isReturn) {
        [same, other] = [place, undefined];
        continue;
      }
      other ??= { place, fault: earlier?.cause?.fault };
      if (!isFailure(earlier) || !isFailure(present.answer)) break;
    }
    if (other === undefined) return undefined;
    this.earlierFault = other.fault;
    await rewinder.keep(moments[other.place]! - 1);
    return moments[await this.bisect(other.place, same)];
  }

  /**
   * The beginning of the fault by which the connection has failed until the change at `at`, and still fails. If it
   * works since then, the end of the fault by which it had failed.
   */
  async decidingFault(at: SimTime): Promise<EventLine | undefined> {
    const lines = this.lines.filter((line) => line.fault !== undefined && line.at <= at + SAME_FAULT_NS);
    const last = lines.at(-1);
    if (last === undefined) return undefined;
    const isOpen = !isFailure(this.present.answer);
    const rule = await this.faultAt(isOpen ? last.at - SAME_FAULT_NS : at + SAME_FAULT_NS);
    const own = lines.filter((line) => line.fault === rule);
    const line = own.find((each) => each.at > own.at(-1)!.at - SAME_FAULT_NS);
    if (line === undefined) return undefined;
    const isAfter = faultIdOf((await this.faultAt(line.at + SAME_FAULT_NS)) ?? '') === faultIdOf(rule!);
    return (isOpen ? !isAfter && line.at > last.at - SAME_FAULT_NS : isAfter) ? line : undefined;
  }

  /** The rule that is the cause now, if any fault begins or ends at the moment. */
  async presentFault(moment: SimTime): Promise<string | undefined> {
    if (!this.lines.some(({ at, kind }) => at === moment && kind === 'fault')) return undefined;
    return (await this.stateAt(this.present.answer.at))?.cause?.fault;
  }

  /** When the answer changed, to a millisecond, if that was more than `afterNs` after the last event before it. */
  async delayedChange(eventAt: SimTime, afterNs: SimTime): Promise<SimTime | undefined> {
    let other = eventAt + afterNs;
    let same = (this.moments.find((at) => at > eventAt) ?? this.present.answer.at + 1) - 1;
    if (other >= same || (await this.isSameAt(other))) return undefined;
    await this.rewinder.keep(other);
    while (same - other > MILLISECOND) {
      const middle = other + Math.floor((same - other) / 2);
      if (await this.isSameAt(middle)) same = middle;
      else other = middle;
    }
    return same;
  }

  /** The latest start among the containers at which the paths end. */
  private serverStarts(): SimTime[] {
    const { answer, residents } = this.present;
    const servers = new Set(answer.path.map(({ server }) => server));
    const starts = residents
      .filter(({ name }) => servers.has(name))
      .flatMap(({ container }) => container?.startedAt ?? []);
    return starts.sort((a, b) => a - b).slice(-1);
  }

  /** The answer differed before the moment at `other`, and was the present one before that at `same`. */
  private async bisect(other: number, same: number): Promise<number> {
    // A likely moment is mostly that of the change itself.
    for (let next = other + 1; next < same; next = Math.ceil((other + same) / 2)) {
      if (await this.isSameBefore(next)) same = next;
      else {
        other = next;
        if (same - other > 2) await this.rewinder.keep(this.moments[other]!);
      }
    }
    return other;
  }

  private isSameBefore(place: number): Promise<boolean> {
    return this.isSameAt(this.moments[place]! - 1);
  }

  private async stateAt(at: SimTime, fold?: LabFold): Promise<ReturnType<typeof traceState>> {
    return traceState(fold ?? (await this.rewinder.tablesAt(at)), at, this.present.answer.from, this.present.target);
  }

  /** The rule that is the cause at a moment, or at the nearest one that the trace covers. */
  private async faultAt(at: SimTime): Promise<string | undefined> {
    return (await this.stateAt(Math.max(0, Math.min(at, this.present.answer.at))))?.cause?.fault;
  }

  private async isSameAt(at: SimTime): Promise<boolean> {
    const earlier = await this.stateAt(at);
    if (this.isSame(earlier)) return true;
    this.earlierFault = earlier?.cause?.fault;
    return false;
  }

  private isSame(earlier: ReturnType<typeof traceState>): boolean {
    const { answer } = this.present;
    return isByChance(earlier)
      ? earlier!.state === 'unknown' || answer.state === 'open'
      : earlier?.state === answer.state && earlier.cause?.id === answer.cause?.id;
  }
}

const isFailure = (traced: Pick<TraceAnswer, 'state'> | undefined): boolean =>
  traced?.state === 'closed' || traced?.state === 'partial';

/** A link's random loss strikes one trace and spares the next, with no event between them. */
export const isByChance = (
  traced: { readonly cause?: { readonly id: string } | null | undefined } | undefined,
): boolean => traced?.cause?.id === 'link-loss';

const momentsOf = (lines: readonly EventLine[]): SimTime[] => [...new Set(lines.map(({ at }) => at))];

export const isOrder = ({ kind, isCommandStart }: EventLine): boolean => kind === 'fault' || isCommandStart === true;
