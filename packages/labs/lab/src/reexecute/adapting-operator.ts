// Gives a live lab's recorded inputs to a build that may answer later, or with other ids. Where it answers alike, each
// input comes unchanged at its recorded moment.

import type { ApiRequest } from '@netreel/docker-api';
import { type FaultRule, hostEvents, hostInputs } from '@netreel/host';
import {
  type AnyRecord,
  type Commit,
  type HistoryRecord,
  NEVER,
  SECOND,
  type SimTime,
  isRecord,
  isRecordIn,
  recordOf,
} from '@netreel/sim';
import type { Operator, Order } from '@netreel/world';
import { type Identities, Renaming, identitiesIn } from './renaming.js';

/** The last answer to a call. */
export interface RecordedAnswer {
  readonly key: string;
  /** The end of its window: a client could react from then on. */
  readonly knownAt: SimTime;
  readonly identities: Identities;
}

/** An answer that is later than this is taken for one that never comes. */
const PATIENCE_NS = 10 * SECOND;

const keyOf = (node: number, body: AnyRecord): string | undefined =>
  isRecord(hostEvents, body, 'ApiAnswered') || isRecord(hostEvents, body, 'HostCommandEnded')
    ? `${node} ${body.call}`
    : undefined;

const identitiesOf = (body: AnyRecord): Identities =>
  identitiesIn(isRecord(hostEvents, body, 'ApiAnswered') ? body.body : null);

export function answersIn({ records, until }: Commit, node: number): RecordedAnswer[] {
  return records.flatMap(({ body }) => {
    const key = keyOf(node, body);
    return key === undefined ? [] : [{ key, knownAt: until, identities: identitiesOf(body) }];
  });
}

export class AdaptingOperator implements Operator {
  /** How much later than recorded the inputs come by now. */
  delayNs = 0;
  readonly renaming = new Renaming();
  private readonly inputs: readonly Order[];
  private readonly answers: readonly RecordedAnswer[];
  private readonly unanswered: Map<string, RecordedAnswer>;
  private given = 0;
  /** So many of `answers` have come, or were given up. */
  private settled = 0;
  private lived: SimTime = 0;
  private isOver = false;

  /** `endsAt`: where the last recorded window began. */
  constructor(
    inputs: readonly Order[],
    answers: readonly RecordedAnswer[],
    private readonly endsAt: SimTime,
    private readonly patienceNs = PATIENCE_NS,
  ) {
    this.inputs = [...inputs].sort((a, b) => a.at - b.at || a.node - b.node);
    this.answers = [...answers].sort((a, b) => a.knownAt - b.knownAt);
    this.unanswered = new Map(answers.map((answer) => [answer.key, answer]));
  }

  nextAt(): SimTime {
    const input = this.inputs[this.given];
    return input === undefined || this.awaited() !== undefined ? NEVER : Math.max(input.at + this.delayNs, this.lived);
  }

  wakeAt(): SimTime {
    const awaited = this.awaited();
    if (awaited !== undefined) return awaited.knownAt + this.delayNs + this.patienceNs;
    return this.given < this.inputs.length ? NEVER : this.endsAt + this.delayNs;
  }

  wake(now: SimTime): void {
    this.windowEnded(now);
    if (this.awaited() === undefined) this.isOver = true;
    else this.settled++;
  }

  take(until: SimTime): readonly Order[] {
    const orders: Order[] = [];
    for (let at = this.nextAt(); at < until; at = this.nextAt()) {
      const input = this.inputs[this.given++]!;
      this.delayNs = at - input.at;
      orders.push({ node: input.node, at, body: this.adapted(input.body) });
    }
    return orders;
  }

  observe(node: number, { body }: HistoryRecord): void {
    const recorded = this.unanswered.get(keyOf(node, body) ?? '');
    if (recorded === undefined) return;
    this.unanswered.delete(recorded.key);
    this.renaming.learn(recorded.identities, identitiesOf(body));
  }

  windowEnded(until: SimTime): void {
    this.lived = Math.max(this.lived, until);
  }

  done(): boolean {
    return this.isOver;
  }

  /** The first answer that had come before the next input, or before the end, and has not come this time. */
  private awaited(): RecordedAnswer | undefined {
    const { answers, unanswered } = this;
    while (this.settled < answers.length && !unanswered.has(answers[this.settled]!.key)) this.settled++;
    const answer = answers[this.settled];
    return answer !== undefined && answer.knownAt <= (this.inputs[this.given]?.at ?? NEVER) ? answer : undefined;
  }

  private adapted(body: AnyRecord): AnyRecord {
    if (!isRecordIn(hostInputs, body)) return body;
    if (body.type === 'FaultOrdered') {
      const rule = body.rule as unknown as FaultRule;
      return rule.until < NEVER
        ? recordOf(hostInputs, { ...body, rule: { ...rule, until: rule.until + this.delayNs } })
        : body;
    }
    if (!('line' in body)) return body;
    const line = this.renaming.text(body.line);
    if (body.type !== 'ApiCalled') return recordOf(hostInputs, { ...body, line });
    const request = this.renaming.request(body.request as unknown as ApiRequest);
    return recordOf(hostInputs, { ...body, line, request });
  }
}
