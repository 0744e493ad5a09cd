// Traces a connection at a moment of a run, from its tables alone, and finds since when the answer holds.

import { deserialize, serialize } from 'node:v8';
import { EXIT, UserError } from '@netreel/errors';
import {
  type Target,
  type TraceAnswer,
  residentsOf,
  senderNamed,
  stoppedNames,
  traceConnection,
  traceState,
} from '@netreel/reach';
import { didYouMean } from '@netreel/scenario';
import { NEVER, type SimTime, formatTime } from '@netreel/sim';
import { LabFold, type NodeTables, revivedTables } from '@netreel/views';
import { causesOf } from './cause-chain.js';
import { LineSearch } from './index/line-search.js';
import type { EventLine } from './index/line-writer.js';
import { RunIndex } from './index/run-index.js';
import type { Seeker } from './seek.js';

export interface Trace extends TraceAnswer {
  /** Null for a connection that works. */
  readonly since: Since | null;
}

export interface Since {
  readonly at: SimTime;
  /** The event after which the answer is what it is now, or the sender's start. */
  readonly event: string;
  /** The command or fault that led to the event, if that is another. */
  readonly because: string | null;
}

const KINDS: ReadonlySet<string> = new Set(['command', 'fault', 'container', 'service', 'network', 'swarm']);
const EVENTS_MAX = 10_000;
/** The latest events are each tried, until the copies have had so many senders in all. Earlier ones are bisected. */
const SENDERS_TRIED_IN_TURN = 300;

/** NEVER stands for the moment of the last record. */
export async function traceAt(seeker: Seeker, moment: SimTime, from: string, target: Target): Promise<Trace> {
  const { fold, lastAt } = await tablesAt(seeker, moment);
  const at = moment < NEVER ? moment : lastAt;
  const sender = senderNamed(fold, from);
  if (sender === undefined) throw noSenderError(fold, from, at);
  const answer = traceConnection({ from: sender.name, target, at, tables: copierOf(fold) });
  if (answer.state === 'open') return { ...answer, since: null };
  const startedAt = sender.container?.startedAt ?? 0;
  const events = await eventsBetween(seeker, startedAt, at);
  const isSameBefore = async ({ at: eventAt }: EventLine): Promise<boolean> => {
    const earlier = traceState((await tablesAt(seeker, eventAt - 1)).fold, eventAt - 1, sender.name, target);
    return earlier?.state === answer.state && earlier.cause?.id === answer.cause?.id;
  };
  const inTurn = Math.floor(SENDERS_TRIED_IN_TURN / residentsOf(fold).length);
  const event = await firstThatFails(events, inTurn, isSameBefore);
  const start = {
    at: startedAt,
    event: `${sender.container === undefined ? 'the lab' : sender.name} started`,
    because: null,
  };
  return { ...answer, since: event === undefined ? start : await sinceOf(seeker, event) };
}

const tablesAt = (seeker: Seeker, at: SimTime) => seeker.tablesAt(at, [...seeker.lab.nodes.keys()]);

/** Gives a function that makes copies of the tables. They lose their logs, which no trace reads. */
export function copierOf({ lab, nodes }: LabFold): () => LabFold {
  for (const { kind, tables } of nodes) {
    if (kind !== 'host') continue;
    for (const row of [...tables.engine.containers.values(), ...tables.engine.execs.values()]) row.output = [];
  }
  const bytes = serialize(nodes);
  // The typed arrays of a result are views of the buffer that it was read from.
  return () => new LabFold(lab, (deserialize(Buffer.from(bytes)) as NodeTables[]).map(revivedTables));
}

function noSenderError(fold: LabFold, name: string, at: SimTime): UserError {
  const residents = residentsOf(fold);
  const text = stoppedNames(fold, residents).includes(name)
    ? `${name} is not running at ${formatTime(at)}; --at chooses a moment at which it was`
    : `no container, service or host is called ${JSON.stringify(name)}${didYouMean(
        name,
        residents.map((each) => each.name),
      )}`;
  return new UserError(EXIT.missing, text);
}

/** The latest first, and of each moment the first. */
async function eventsBetween(seeker: Seeker, from: SimTime, at: SimTime): Promise<EventLine[]> {
  const index = await RunIndex.open(seeker);
  await index.advance();
  const { lines } = await new LineSearch(index).around({ at, before: EVENTS_MAX, after: 0, kinds: KINDS, text: '' });
  return lines.filter((line, place) => line.at > from && line.at !== lines[place - 1]?.at).reverse();
}

/** Tests the first `inTurn` items one by one, and bisects the others unless the last one passes. */
async function firstThatFails<T>(
  items: readonly T[],
  inTurn: number,
  passes: (item: T) => Promise<boolean>,
): Promise<T | undefined> {
  for (const item of items.slice(0, inTurn)) if (!(await passes(item))) return item;
  let [low, high] = [inTurn, items.length - 1];
  if (low > high || (await passes(items[high]!))) return undefined;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (await passes(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return items[high];
}

async function sinceOf(seeker: Seeker, { at, node, sequence, kind, text }: EventLine): Promise<Since> {
  const chain = await causesOf(seeker.lab, seeker, { node, sequence });
  const root = chain.at(-1);
  if (kind === 'fault' || chain.length < 2 || root?.record.kind !== 'input') return { at, event: text, because: null };
  return kind === 'container' ? { at, event: text, because: root.text } : { at, event: root.text, because: null };
}
