// The lines of `docker events`, plain or as JSON, as single events.

import { MILLISECOND } from '@netreel/sim';
import { z } from 'zod';
import { readDate } from '../date.js';
import type { Text } from '../table.js';
import { forEachLine } from '../input.js';
import { type Account, USED, unread } from './account.js';
import type { Attributes } from './container-runs.js';

const BEGINNING = /(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) ([a-z]+) ([a-z_-]+)(?=[: ])/g;
/** What follows the action. The command of an exec may have parentheses, so there a whole id is looked for first. */
const RESTS = [/^:(.*?) ([0-9a-f]{64}) \((.*)\)$/s, /^(?::(.*?))? ([^\s(]+)(?: \((.*)\))?$/s];
/** Only these attributes are kept. */
const ATTRIBUTE = /^(?:name|exitCode|signal|execDuration|state\.new|com\.docker\.(?:compose|swarm)\.[\w.-]+)$/;
const LINES_MAX = 1_000;

const eventShape = z.object({
  Type: z.string(),
  Action: z.string(),
  Actor: z.object({ ID: z.string(), Attributes: z.record(z.string(), z.string()).nullish() }),
  time: z.number(),
  timeNano: z.number().optional(),
});

export interface DockerEvent {
  readonly ms: number;
  readonly type: string;
  readonly action: string;
  /** What follows the action's colon: a command, or a state of health. */
  readonly detail: string;
  readonly id: string;
  readonly attributes: () => Attributes;
}

/** The plain form prints the line breaks of commands and labels as they are, and jq adds its own. */
export function forEachEvent(text: Text, account: Account, take: (event: DockerEvent, line: number) => void): void {
  let open: { readonly line: number; readonly lines: string[] } | undefined;
  /** Of a plain event, the most lines that give one. */
  const close = (whole?: DockerEvent): void => {
    if (open === undefined) return;
    const { line, lines } = open;
    let [event, count] = [whole, lines.length];
    while (event === undefined && count > 0) if (!(event = plainEvent(lines.slice(0, count).join('\n')))) count--;
    open = undefined;
    // However many lines an event has, it counts as one.
    if (event !== undefined) account.count('line', USED, line);
    const rest = lines.slice(count).filter((each) => each.trim() !== '').length;
    account.count('line', unread('it is no whole event'), line + count, rest);
    if (event !== undefined) take(event, line);
  };
  forEachLine(text, (pasted, line) => {
    const written = pasted.replaceAll('\u00a0', ' ');
    const isJson = open === undefined ? /^\s*\{/.test(written) : /^\s*\{.*"Actor" *: *\{/.test(written);
    // A writer that was cut off leaves a part of its line before the next one's first.
    const beginnings = isJson ? [] : [...written.matchAll(BEGINNING)];
    if (isJson || beginnings.length > 0) close();
    if (beginnings.length > 1) account.count('line', unread('it is cut off'), line);
    if (open === undefined && /^\s*[[\]]?\s*$/.test(written)) return;
    const { lines } = (open ??= { line, lines: [] });
    lines.push(written.slice(beginnings.at(-1)?.index));
    const [first = '', last = written.trimEnd()] = [lines[0]];
    if (first.trim() === '{') {
      if (last.replace(/,$/, '') === first.replace('{', '}').trimEnd()) close(jsonEvent(lines.join('\n')));
    } else if (isJson) close(jsonEvent(written));
    else if (lines.length === 1 && beginnings.length === 0) close();
    else if (last.endsWith(')')) {
      const event = plainEvent(lines.join('\n'), true);
      if (event !== undefined) close(event);
    }
    if (lines.length === LINES_MAX) close();
  });
  close();
}

const kept = (entries: readonly (readonly [string, string])[]): Attributes =>
  Object.fromEntries(entries.filter(([name]) => ATTRIBUTE.test(name)));

function jsonEvent(text: string): DockerEvent | undefined {
  try {
    const { Type: type, Action, Actor, time, timeNano } = eventShape.parse(JSON.parse(text.replace(/,\s*$/, '')));
    const ms = timeNano === undefined ? time * 1000 : timeNano / MILLISECOND;
    const [action = '', detail = ''] = Action.split(': ');
    return { ms, type, action, detail, id: Actor.ID, attributes: () => kept(Object.entries(Actor.Attributes ?? {})) };
  } catch {
    return undefined;
  }
}

/** With `mustBeClosed`, undefined if the last parenthesis may belong to a label or a command. */
function plainEvent(text: string, mustBeClosed = false): DockerEvent | undefined {
  const [begun] = text.matchAll(BEGINNING);
  const [beginning = '', date = '', type = '', action = ''] = begun ?? [];
  const rest = text.slice(beginning.length).trimEnd();
  const [, detail = '', id, list = ''] = RESTS[0]!.exec(rest) ?? RESTS[1]!.exec(rest) ?? [];
  const ms = readDate(date, 'Z');
  if (ms === undefined || id === undefined || (type === 'container' && !/(?:^|, )name=/.test(list))) return undefined;
  if (mustBeClosed && list.split('(').length !== list.split(')').length) return undefined;
  return { ms, type, action, detail: detail.trim(), id, attributes: () => kept(pairsIn(list)) };
}

/** The engine sorts the keys. A label's text may look like a pair, so those that stand in order come last. */
function pairsIn(list: string): (readonly [string, string])[] {
  const pairs = [...list.matchAll(/(?:^|, )([\w.-]+)=([^,]*)/g)].map(([, key, value]) => [key!, value!] as const);
  const isInOrder = ([key]: readonly string[], place: number): boolean =>
    (pairs[place - 1]?.[0] ?? '') < key! && key! < (pairs[place + 1]?.[0] ?? '~');
  return [...pairs, ...pairs.filter(isInOrder)];
}
