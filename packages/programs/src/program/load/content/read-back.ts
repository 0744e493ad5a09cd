// After its requests, a workload looks for each of its writes on the pages that may show it.

import type { ReadBackRecord, Reading } from '@netreel/checkers';
import { type Sys, calendarAt } from '@netreel/process';
import { MILLISECOND, MINUTE, type Operation, SECOND } from '@netreel/sim';
import type { HttpAddress } from '../../http/address.js';
import { Deadline } from '../deadline.js';
import type { Fetched } from '../http/fetch.js';
import { filledRequest } from '../http/fill.js';
import type { RequestPlan } from '../http/plan.js';
import { PAGE_LENGTH_MAX, type Session } from '../http/session.js';
import type { Sessions } from '../http/sessions.js';
import { addressesOn, countText, itemWith, nextPageOf } from './pages.js';
import { type Content, contentOf, fieldTraitsOf, traitsOf } from './traits.js';
import type { Write } from './writes.js';

type Part = { readonly answer: Fetched; readonly content: Content };

const READ_NS = 10 * SECOND;
/** No multiple of the usual periods, so that a round rarely meets a job. */
const FIRST_PAUSE_NS = 1130 * MILLISECOND;
const PAUSE_MAX_NS = 5 * MINUTE;
/** The pages of one list, and the writes whose own pages are read. */
const LIMITS = { parts: 20, items: 120 } as const;

export class ReadBack {
  /** By the source of the address. */
  private readonly readings = new Map<string, Map<Write, Reading>>();
  /** The index of each list of traits, by its JSON. */
  private readonly contents = new Map<string, number>();
  /** The answers of the current round, by address. No part stands for no answer. */
  private readonly answers = new Map<string, readonly Part[]>();

  constructor(
    private readonly sys: Sys,
    private readonly sessions: Sessions,
    private readonly name: string,
    private readonly writes: readonly Write[],
    private readonly hasLogin: boolean,
  ) {}

  /** Reads in rounds with growing pauses, since a write may show late, or a second time. */
  *run(forNs: number): Operation<ReadBackRecord> {
    const { sys, writes } = this;
    const endsAt = sys.now() + forNs;
    const rounds: [number, number][] = [];
    for (let pauseNs = FIRST_PAUSE_NS; sys.now() < endsAt; pauseNs = Math.min(4 * pauseNs, PAUSE_MAX_NS)) {
      yield* sys.sleep(Math.min(pauseNs, endsAt - sys.now()));
      const from = sys.trueNow();
      yield* this.round();
      rounds.push([from, sys.trueNow()]);
    }
    const pages = [...this.readings].map(([source, readings]) => ({
      source,
      isList: this.isList(source),
      path: [...readings.keys()][0]!.pages.get(source)!.path.split('?')[0]!,
      readings: [...readings.values()],
    }));
    return {
      rounds,
      pages,
      writes: writes.map(({ number, text, sentAt, acknowledgedAt, answer }) => ({
        number,
        text,
        sentAt,
        ...(acknowledgedAt !== undefined && { acknowledgedAt }),
        ...(answer && { answer: { at: answer.at, status: answer.status, content: this.indexOf(answer.traits) } }),
      })),
      contents: [...this.contents.keys()].map((json) => JSON.parse(json) as string[]),
    };
  }

  private *round(): Operation<void> {
    const sources = (): string[] => [...new Set(this.writes.flatMap(({ pages }) => [...pages.keys()]))];
    this.answers.clear();
    // Lists lead to further pages.
    for (const source of sources().filter((each) => this.isList(each))) {
      for (const write of this.writesOf(source)) yield* this.read(source, write, true);
    }
    for (const source of sources().filter((each) => !this.isList(each))) {
      if (!(yield* this.readItems(source))) return;
    }
  }

  /** False if the application does not answer. */
  private *readItems(source: string): Operation<boolean> {
    const all = this.writesOf(source).slice(0, LIMITS.items);
    const acknowledged = all.filter(({ acknowledgedAt }) => acknowledgedAt !== undefined);
    const known = (): Reading[] => [...(this.readings.get(source)?.values() ?? [])];
    // The oldest and the newest write tell whether such pages exist, and whether they change.
    for (const writes of [[...acknowledged.slice(0, 1), ...acknowledged.slice(-1)], all]) {
      const shown = known().filter(({ status }) => status < 300 && status > 0);
      if (writes === all && shown.length === 0) break;
      const isUniform = new Set(shown.map(({ content, count }) => `${content} ${count}`)).size === 1;
      for (const write of writes) {
        if (writes === all && isUniform && shown.some((each) => each.write === write.number)) continue;
        if ((yield* this.read(source, write, false)) === 0) return false;
      }
    }
    return true;
  }

  /** Returns the status. */
  private *read(source: string, write: Write, isList: boolean): Operation<number> {
    const parts = yield* this.partsOf(source, write, isList);
    const counts = parts.map(({ answer }) => (answer.head.status < 300 ? countText(answer.text, write.text) : 0));
    const count = Math.max(0, ...counts);
    const part = parts[counts.indexOf(count)];
    const status = part?.answer.head.status ?? 0;
    const traits = !part
      ? []
      : isList
        ? fieldTraitsOf(itemWith(part.content.json, write.text))
        : traitsOf(part.answer, part.content);
    const content = this.indexOf(traits);
    if (count > 0 && !source.includes('link'))
      write.add(`${source} link`, addressesOn(part!.answer, part!.content, write.text));
    const readings = this.readings.get(source) ?? new Map<Write, Reading>();
    const known = readings.get(write);
    const reading = { write: write.number, at: this.sys.trueNow(), status, count, content };
    if (known === undefined || isNews(reading, known)) readings.set(write, reading);
    else if (count === 0 && known.count > 0) readings.set(write, { ...known, hasLeft: true });
    this.readings.set(source, readings);
    return status;
  }

  private *partsOf(source: string, write: Write, isList: boolean): Operation<readonly Part[]> {
    let address = write.pages.get(source);
    // Without a login, each session is another user.
    const cookies = this.hasLogin ? '' : write.session.cookies?.fieldFor(address!, calendarAt(this.sys.wallTime()));
    const key = `${address!.text} ${cookies}`;
    if (this.answers.has(key)) return this.answers.get(key)!;
    const parts: Part[] = [];
    while (address !== undefined && parts.length < LIMITS.parts) {
      const answer: Fetched | undefined = yield* this.fetch(address, write.headersFor(source), write.session);
      if (answer === undefined) break;
      const content = contentOf(answer.text);
      parts.push({ answer, content });
      address = isList ? nextPageOf(answer, content) : undefined;
    }
    this.answers.set(key, parts);
    return parts;
  }

  private *fetch(
    address: HttpAddress,
    fields: RequestPlan['headers'],
    writer: Session,
  ): Operation<Fetched | undefined> {
    const { sys } = this;
    const deadline = new Deadline(sys.now() + READ_NS);
    function* get(session: Session): Operation<Fetched | string> {
      const { headers } = filledRequest({ method: 'GET', url: '', headers: fields }, session.values);
      const reply = yield* session.send(sys, { method: 'GET', url: address.text, headers }, deadline, {
        isIdempotent: true,
        textLengthMax: PAGE_LENGTH_MAX,
      });
      if ('reason' in reply) return reply.reason;
      if (reply.head.status === 401) session.isLoggedIn = false;
      return reply;
    }
    const reply = !this.hasLogin ? yield* get(writer) : yield* this.sessions.use(sys, this.name, {}, deadline, get);
    return typeof reply === 'string' ? undefined : reply;
  }

  private writesOf(source: string): Write[] {
    return this.writes.filter(({ pages }) => pages.has(source));
  }

  /** Whether several writes have this page in common. */
  private isList(source: string): boolean {
    const writes = this.writesOf(source);
    return writes.length > 1 && new Set(writes.map(({ pages }) => pages.get(source)!.text)).size === 1;
  }

  private indexOf(traits: readonly string[]): number {
    const json = JSON.stringify(traits);
    if (!this.contents.has(json)) this.contents.set(json, this.contents.size);
    return this.contents.get(json)!;
  }
}

/** Whether a reading differs from an earlier one, and shows no less. */
function isNews({ count, status, content }: Reading, known: Reading): boolean {
  if (count !== known.count) return count > known.count;
  if (status === known.status) return content !== known.content;
  return status > 0 && (known.status === 0 || status < known.status);
}
