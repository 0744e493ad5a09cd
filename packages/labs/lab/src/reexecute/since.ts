// Names the event after which a trace has had its present answer.

import type { ApiRequest } from '@netreel/docker-api';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { ReportRedaction } from '@netreel/share';
import { MILLISECOND, type SimTime, isRecord } from '@netreel/sim';
import { type LabFold, Names, type Placed, QUIET_KINDS, RECORD_KINDS, callWords, tellRecord } from '@netreel/views';
import { SAME_FAULT_NS } from '../past/index/fault-spans.js';
import { LineSearch } from '../past/index/line-search.js';
import type { EventLine } from '../past/index/line-writer.js';
import type { RunIndex } from '../past/index/run-index.js';
import { changeAt, replayedOf } from '../past/replayed.js';
import { Rewinder } from '../past/rewinder.js';
import type { Seeker } from '../past/seek.js';
import { decodeStored } from '../past/stored-order.js';
import { tableChanges } from '../past/table-changes.js';
import { rootOf } from './cause-chain.js';
import { ChangeSearch, type Present, SETTLED_NS, isByChance, isOrder } from './change-search.js';
import { RestoreError } from './restorer.js';

export interface Since {
  readonly at: SimTime;
  /** The event after which the answer is what it is now, or the sender's start. */
  readonly event: string;
  /** The command or fault that led to the event, if that is another. */
  readonly because: string | null;
}

const KINDS: ReadonlySet<string> = new Set(['command', 'fault', 'container', 'service', 'network', 'swarm']);
const EVENTS_MAX = 10_000;
const RECORDS_MAX = 100;
/** A longer chain of frames is a transfer. Its segments are caused by other flows too, with which it shares queues. */
const CAUSING_FRAMES_MAX = 200;

/** Null for a connection that has worked since the sender's start, or that only a link's random loss troubles. */
export async function findSince(seeker: Seeker, index: RunIndex, present: Present): Promise<Since | null> {
  const { answer, sender, fold } = present;
  if (isByChance(answer)) return null;
  const startedAt = sender.container?.startedAt ?? 0;
  const query = { at: answer.at, before: EVENTS_MAX, after: 0, kinds: KINDS, text: '' };
  const { lines: all } = await new LineSearch(index).around(query);
  const lines = all.filter(({ at }) => at > startedAt);
  const rewinder = new Rewinder(seeker, index.state.segments.at(-1)!.numbers);
  const search = new ChangeSearch(rewinder, present, lines);
  const at = await search.latest();
  if (at === undefined && answer.state === 'open') return null;
  const replayed = await replayedOf(seeker);
  const began = replayed?.changes[0];
  if (at === undefined) {
    if (began !== undefined && startedAt <= began.at && began.at <= answer.at)
      return { at: began.at, event: began.text, because: null };
    return {
      at: startedAt,
      event: `${sender.container === undefined ? 'the lab' : sender.name} started`,
      because: null,
    };
  }
  const fault = (await search.presentFault(at)) ?? search.earlierFault;
  const line = lineAt(lines, at, fault);
  const isGenerated = replayed !== undefined && at < replayed.until && answer.at >= replayed.from;
  // The commands of a replay stand for one recorded change, so only a long delay tells another one.
  const later = await search.delayedChange(at, isGenerated ? SETTLED_NS : MILLISECOND);
  const change = isGenerated ? changeAt(replayed, line.kind === 'fault' && fault ? at : (later ?? at)) : undefined;
  if (change !== undefined && change === began)
    return answer.state === 'open' ? null : { at: began.at, event: began.text, because: null };
  const sinceOfRun = async (): Promise<Since> => {
    const own = await search.decidingFault(later ?? at);
    if (own !== undefined && !(later === undefined && isOrder(line) && line.kind !== 'fault'))
      return { at: own.at, event: own.text, because: null };
    const delayed = later === undefined ? [] : await recordsUpTo(index, later);
    const isOwn = later === undefined || (later - at <= SETTLED_NS && (await leadsTo(seeker, line, delayed)));
    if (!isOwn) return sinceTimeOut(fold, delayed[0], later);
    const upTo = Math.min(at + SETTLED_NS, (lines.find((each) => each.at > at)?.at ?? answer.at + 1) - 1);
    return sinceOf(rewinder, line, upTo, isGenerated);
  };
  const since = change
    ? { at: line.kind === 'fault' && fault ? at : (later ?? at), event: change.text, because: null }
    : await sinceOfRun();
  const commands = [...all.filter(isOrder).map(({ text }) => text), since.event, since.because ?? ''];
  const { event, because } = new ReportRedaction({ lab: seeker.lab, beside: commands }).mask(since);
  return { at: since.at, event: firstLine(event), because: because && firstLine(because) };
}

const firstLine = (text: string): string => text.trimEnd().replace(/\n.+/s, ' …');

/** The first line of a moment. Of the rules that begin or end together, as a partition's do, it is that of `fault`. */
function lineAt(lines: readonly EventLine[], at: SimTime, fault: string | undefined): EventLine {
  const first = lines.find((line) => line.at === at)!;
  if (first.kind !== 'fault' || fault === undefined) return first;
  const own = lines.filter((line) => line.fault === fault);
  return own.find((line) => line.at === at) ?? own.find((line) => Math.abs(line.at - at) < SAME_FAULT_NS) ?? first;
}

/** A typed line speaks for itself. A script or a call of the API is told by what it has changed until `upTo`. */
async function sinceOf(rewinder: Rewinder, line: EventLine, upTo: SimTime, isGenerated: boolean): Promise<Since> {
  const { seeker } = rewinder;
  const { at, kind, text } = line;
  const call = kind === 'command' ? await endedCall(seeker, line) : undefined;
  let root: Placed | undefined;
  try {
    root = kind === 'fault' ? undefined : await rootOf(seeker, line, call === undefined ? CAUSING_FRAMES_MAX : 0);
  } catch (error) {
    if (!(error instanceof RestoreError)) throw error;
    return { at, event: text, because: 'frames that are stored as digests, and cannot be restored' };
  }
  // A command that has ended with a conversation is told by its own line.
  const own = isOrigin(root) || call === undefined ? undefined : await startOf(seeker, line.node, call);
  root = own ?? root;
  if (root === undefined || !isOrigin(root)) return { at, event: text, because: null };
  const order = await orderOf(rewinder, root);
  const isTyped = !order.isCall && !order.text.trimEnd().includes('\n') && !isGenerated;
  const changes = isTyped ? [] : await tableChanges(seeker, at, upTo);
  const event = changes.find(({ node }) => node === line.node)?.text ?? (kind === 'container' ? text : undefined);
  if (isGenerated) return { at, event: event ?? `${seeker.lab.nodes[line.node]!.name} changed`, because: null };
  if (event !== undefined) return { at, event, because: order.text };
  if (own !== undefined) return { at, event: `the end of ${order.text}`, because: null };
  if (at - root.record.at <= SETTLED_NS) return { at, event: order.text, because: null };
  // Packets of other programs can join a long chain, as when they share a queue or an ARP request.
  const isDirect = isOrigin(await rootOf(seeker, line, 0));
  return { at, event: text, because: isDirect ? order.text : null };
}

const isOrigin = (placed: Placed | undefined): boolean =>
  placed?.record.kind === 'input' || placed?.record.body.type === 'ShellLineBegan';

/** Undefined unless the line is the end of a host's command. */
async function endedCall(seeker: Seeker, { node, sequence }: EventLine): Promise<number | undefined> {
  const record = await seeker.record(node, sequence);
  return typeof record === 'object' && isRecord(hostEvents, record.body, 'HostCommandEnded')
    ? record.body.call
    : undefined;
}

async function startOf({ journal, run, lab }: Seeker, node: number, call: number): Promise<Placed | undefined> {
  const { name } = lab.nodes[node]!;
  for await (const stored of journal.read(run, name)) {
    const { records } = decodeStored(run, name, stored);
    const record = records.find(({ body }) => isRecord(hostInputs, body, 'HostCommanded') && body.call === call);
    if (record !== undefined) return { node, record };
  }
  return undefined;
}

async function orderOf(rewinder: Rewinder, { node, record }: Placed): Promise<{ text: string; isCall: boolean }> {
  const names = new Names(await rewinder.tablesAt(Math.max(0, record.at - 1), [node]), node);
  const text = tellRecord(record, names);
  if (!isRecord(hostInputs, record.body, 'ApiCalled')) return { text, isCall: false };
  const { line } = record.body;
  const request = record.body.request as Pick<ApiRequest, 'method' | 'path'>;
  const isCall = line === `${request.method} ${request.path}`;
  return { text: isCall ? callWords(request, names) : text.replace(/ \([A-Z]+ \/\S*\)$/, ''), isCall };
}

/** The changes of any table in the millisecond up to `at`, the earliest first. */
async function recordsUpTo(index: RunIndex, at: SimTime): Promise<EventLine[]> {
  const kinds = new Set(RECORD_KINDS.filter((kind) => !QUIET_KINDS.includes(kind)));
  const { lines } = await new LineSearch(index).around({ at, before: RECORDS_MAX, after: 0, kinds, text: '' });
  return lines.filter((each) => each.at >= at - MILLISECOND);
}

/** Whether the command or fault behind an event has also led to the first or the last of these changes. */
async function leadsTo(seeker: Seeker, line: EventLine, changes: readonly EventLine[]): Promise<boolean> {
  const originOf = async (place: EventLine | undefined): Promise<string | undefined> => {
    const root = place && (await rootOf(seeker, place, CAUSING_FRAMES_MAX));
    return root && isOrigin(root) ? `${root.node} ${root.record.sequence}` : undefined;
  };
  try {
    const origin = await originOf(line);
    return origin !== undefined && [await originOf(changes[0]), await originOf(changes.at(-1))].includes(origin);
  } catch (error) {
    if (error instanceof RestoreError) return false;
    throw error;
  }
}

/** Some state expires without a record. */
function sinceTimeOut({ lab }: LabFold, line: EventLine | undefined, at: SimTime): Since {
  const event = line ? `${lab.nodes[line.node]!.name}: ${line.text}` : 'a time limit ran out';
  return { at: line?.at ?? at, event: `${event}, with no command at that time`, because: null };
}
