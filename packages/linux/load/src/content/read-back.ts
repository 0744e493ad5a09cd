// After its requests, a workload looks for each of its writes on the pages that may show it.

import type { ReadBackRecord, ReadPage, Reading } from '@netreel/checkers';
import type { Sys } from '@netreel/process';
import { MILLISECOND, MINUTE, type Operation } from '@netreel/sim';
import { countFields } from './fields.js';
import { isFile, linksOfWrite } from './files.js';
import { type PageReader, type Part, type Sample, countIn, refusalOf } from './page-reader.js';
import { addressesOn, itemWith } from './pages.js';
import { fieldTraitsOf, traitsOf } from './traits.js';
import type { Write } from './writes.js';

/** No multiple of the usual periods, so that a round rarely meets a job. */
const FIRST_PAUSE_NS = 1130 * MILLISECOND;
const PAUSE_MAX_NS = 5 * MINUTE;
/** The writes whose own pages are read, and the kinds of their links that are tried for files. */
const LIMITS = { items: 120, links: 12 } as const;

type Control = Pick<ReadPage, 'echoes' | 'isFromCookies'>;

export class ReadBack {
  /** These are by the source of a page's address. */
  private readonly readings = new Map<string, Map<Write, Reading>>();
  private readonly controls = new Map<string, Control>();
  private readonly listContents = new Map<string, number>();
  /** The index of each list of traits, by its JSON. */
  private readonly contents = new Map<string, number>();

  constructor(
    private readonly sys: Sys,
    private readonly reader: PageReader,
    private readonly writes: readonly Write[],
    private readonly countsFields = false,
  ) {}

  /** Reads in rounds with growing pauses, since a write may show late, or a second time. */
  *run(forNs: number): Operation<ReadBackRecord> {
    const { sys, writes } = this;
    const endsAt = sys.now() + forNs;
    const rounds: [number, number][] = [];
    for (let pauseNs = FIRST_PAUSE_NS; sys.now() < endsAt; pauseNs = Math.min(4 * pauseNs, PAUSE_MAX_NS)) {
      yield* sys.sleep(Math.min(pauseNs, endsAt - sys.now()));
      const from = sys.trueNow();
      // A session that has ended may get an empty list, or the status 404, with no other sign.
      this.reader.beginRound(rounds.length > 0 && this.lacksWrites());
      yield* this.round();
      rounds.push([from, sys.trueNow()]);
    }
    return {
      rounds,
      pages: [...this.readings.keys()].map((source) => this.recordOf(source)),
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

  /** Each page that has shown a write to the end, with the oldest such write. */
  samples(): Sample[] {
    return this.sources(false).flatMap((source) => {
      const stays = (write: Write): boolean =>
        this.isShown(write, source) && !this.readings.get(source)!.get(write)!.hasLeft;
      const write = this.writesOf(source).find(stays);
      return write ? [{ write, page: write.pages.get(source)!, isList: this.isList(source) }] : [];
    });
  }

  /** Lists lead to the writes' own pages, and both lead to files. */
  private *round(): Operation<void> {
    for (const source of this.sources(false).filter((each) => this.isList(each))) yield* this.readList(source);
    const itemSources = (mayBeFile: boolean): string[] => this.sources(mayBeFile).filter((each) => !this.isList(each));
    // The loop also takes the links that it finds, which a later round would report as late.
    const pages = new Set(itemSources(false));
    for (const source of pages) {
      if (!(yield* this.readItems(source, false))) return;
      for (const found of itemSources(false)) pages.add(found);
    }
    for (const source of itemSources(true).slice(0, LIMITS.links)) if (!(yield* this.readItems(source, true))) return;
    for (const source of this.sources(false)) if (!this.controls.has(source)) yield* this.control(source);
  }

  private *readList(source: string): Operation<void> {
    const writes = this.writesOf(source);
    for (const write of writes) yield* this.read(source, write, true);
    const parts = yield* this.reader.read(writes[0]!, writes[0]!.pages.get(source)!, true);
    if (typeof parts === 'string') return;
    this.listContents.set(source, this.indexOf(traitsOf(parts[0].answer, parts[0].content)));
  }

  /** False if the application does not answer. */
  private *readItems(source: string, mayBeFile: boolean): Operation<boolean> {
    const all = this.writesOf(source).slice(0, LIMITS.items);
    const acknowledged = all.filter(({ acknowledgedAt }) => acknowledgedAt !== undefined);
    const known = (): Reading[] => [...(this.readings.get(source)?.values() ?? [])];
    // A link that has led to a page is not followed again, as it may act.
    if (mayBeFile && known().length > 0 && known().every(({ status, count }) => status === 200 && count === 0))
      return true;
    // The oldest and the newest write tell whether such pages exist, and whether they change.
    for (const writes of [[...acknowledged.slice(0, 1), ...acknowledged.slice(-1)], all]) {
      const shown = known().filter(({ status, count }) => (mayBeFile ? count > 0 : status < 300 && status > 0));
      if (writes === all && shown.length === 0) break;
      const isUniform = new Set(shown.map(({ content, count }) => `${content} ${count}`)).size === 1;
      for (const write of writes) {
        if (writes === all && isUniform && shown.some((each) => each.write === write.number)) continue;
        if (!(yield* this.read(source, write, false))) return false;
      }
    }
    return true;
  }

  /** False without an answer. */
  private *read(source: string, write: Write, isList: boolean): Operation<boolean> {
    const parts = yield* this.reader.read(write, write.pages.get(source)!, isList);
    const seen =
      typeof parts === 'string'
        ? { status: 0, count: 0, content: this.indexOf([]), failure: parts }
        : this.look(source, write, parts, isList);
    const reading = { write: write.number, at: this.sys.trueNow(), ...seen };
    const readings = this.readings.get(source) ?? new Map<Write, Reading>();
    const known = readings.get(write);
    if (known === undefined || isNews(reading, known)) readings.set(write, reading);
    else if (reading.count === 0 && known.count > 0) readings.set(write, { ...known, hasLeft: true });
    this.readings.set(source, readings);
    return typeof parts !== 'string';
  }

  private look(source: string, write: Write, parts: readonly Part[], isList: boolean): Omit<Reading, 'write' | 'at'> {
    const { mayBeFile } = write.pages.get(source)!;
    const counts = parts.map((part) =>
      mayBeFile ? Number(isFile(part.answer, write.uploads)) : countIn(part, write.text),
    );
    const count = Math.max(...counts);
    const part = parts[counts.indexOf(count)]!;
    const { answer, content } = part;
    const failure = count === 0 ? refusalOf(part) : undefined;
    if (failure !== undefined) return { status: 0, count, content: this.indexOf([]), failure };
    const { status } = answer.head;
    if (mayBeFile) {
      return { status, count, content: this.indexOf(write.uploads.includes(answer.text) ? ['uploaded'] : []) };
    }
    if (count > 0) this.addLinks(source, write, part, isList);
    const traits = isList ? fieldTraitsOf(itemWith(content.json, write.text)) : traitsOf(answer, content);
    const hasFields = this.countsFields && count > 0 && write.fields.length > 0;
    const fields = hasFields && { fields: countFields(answer.text, write.fields) };
    return { status, count, content: this.indexOf(traits), ...fields };
  }

  private addLinks(source: string, write: Write, { answer, content }: Part, isList: boolean): void {
    if (!source.includes('link')) write.add(`${source} link`, addressesOn(answer, content, write.text));
    if (write.uploads.length === 0) return;
    // The write's own page may be reached in several ways, and has the same files in each.
    for (const [name, address] of linksOfWrite(answer, content, write.text, isList)) {
      write.addPage(`${isList ? 'listed file' : 'file'} ${name}`, address, true);
    }
  }

  /** The negative control: what the page shows of a write that the server has never got. */
  private *control(source: string): Operation<void> {
    const write = this.writesOf(source)
      .filter((each) => this.isShown(each, source))
      .at(-1);
    if (write === undefined) return;
    const page = write.pages.get(source)!;
    const echoes = yield* this.reader.echoes(write, page);
    if (echoes === undefined) return;
    const isFromCookies = yield* this.reader.isFromCookies(write, page, this.isList(source));
    this.controls.set(source, { ...(echoes > 0 && { echoes }), ...(isFromCookies && { isFromCookies }) });
  }

  private recordOf(source: string): ReadPage {
    const readings = this.readings.get(source)!;
    const { address, request, mayBeFile } = [...readings.keys()][0]!.pages.get(source)!;
    const content = this.listContents.get(source);
    return {
      source,
      isList: this.isList(source),
      path: address.path.split('?')[0]!,
      ...(request.method !== 'GET' && { method: request.method }),
      ...(mayBeFile && { isFile: true }),
      ...(content !== undefined && { content }),
      ...this.controls.get(source),
      readings: [...readings.values()],
    };
  }

  private lacksWrites(): boolean {
    const sources = this.sources(false);
    return this.writes.some(
      (write) => write.acknowledgedAt !== undefined && !sources.some((source) => this.isShown(write, source)),
    );
  }

  private isShown(write: Write, source: string): boolean {
    return (this.readings.get(source)?.get(write)?.count ?? 0) > (this.controls.get(source)?.echoes ?? 0);
  }

  private sources(mayBeFile: boolean): string[] {
    const all = this.writes.flatMap(({ pages }) => [...pages].filter(([, page]) => page.mayBeFile === mayBeFile));
    return [...new Set(all.map(([source]) => source))];
  }

  private writesOf(source: string): Write[] {
    return this.writes.filter(({ pages }) => pages.has(source));
  }

  /** Whether several writes have this page in common. */
  private isList(source: string): boolean {
    const writes = this.writesOf(source);
    return writes.length > 1 && new Set(writes.map(({ pages }) => pages.get(source)!.key)).size === 1;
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
