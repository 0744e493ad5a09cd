// What chance picks for a scenario: `2 of hosts`, `1 of a, b, c`, `5s to 20s`, `1 to 10`. From the seed alone, so that
// the scenario that runs is the same each time.

import { MILLISECOND, type RandomStream, SECOND, writeDuration } from '@netreel/sim';
import { plainSpelling, rangeEnds, readDuration } from '@netreel/text';

export type Drawn = { readonly value: unknown } | { readonly problem: string };

const EXPECTED = 'expected for example 2 of hosts, 1 of [a, b, c], 5s to 20s or 1 to 10';

export function draw(wish: unknown, stream: RandomStream, hosts: readonly string[]): Drawn {
  const text = plainSpelling(String(wish));
  const choice = /^(\d+) of (.+)$/i.exec(text);
  if (choice !== null) return picked(Number(choice[1]), choice[2]!, stream, hosts);
  const [low, high] = rangeEnds(text) ?? [];
  if (low === undefined || high === undefined) {
    return { problem: `nothing can be drawn from ${JSON.stringify(text)}; ${EXPECTED}` };
  }
  const isCount = /^\d+$/.test(low) && /^\d+$/.test(high);
  // `5 to 20s`: the unit is that of both.
  const unit = /^[\d.]+$/.test(low) ? /[a-z]+$/i.exec(high)?.[0] ?? '' : '';
  const from = isCount ? Number(low) : readDuration(low + unit);
  const to = isCount ? Number(high) : readDuration(high);
  if (typeof from !== 'number') return from;
  if (typeof to !== 'number') return to;
  if (to < from) return { problem: `${JSON.stringify(text)} must begin with the smaller value` };
  const value = between(from, to, stream);
  return { value: isCount ? value : `${value}ns` };
}

/** `value` with a draw in the place of each `{ random: … }`. Long durations are rounded to milliseconds. */
export function withDraws(value: unknown, stream: RandomStream, hosts: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((each) => withDraws(each, stream, hosts));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value);
  const drawn = entries.length === 1 && 'random' in value ? draw(value.random, stream, hosts) : undefined;
  if (drawn === undefined || 'problem' in drawn) {
    return Object.fromEntries(entries.map(([key, each]) => [key, withDraws(each, stream, hosts)]));
  }
  const ns = Number(/^(\d+)ns$/.exec(String(drawn.value))?.[1]);
  return ns >= SECOND ? writeDuration(Math.round(ns / MILLISECOND) * MILLISECOND) : drawn.value;
}

function picked(count: number, from: string, stream: RandomStream, hosts: readonly string[]): Drawn {
  const all = from.trim() === 'hosts' ? hosts : from.replace(/^\[|\]$/g, '').split(',').map((each) => each.trim());
  if (count < 1 || count > all.length) return { problem: `cannot pick ${count} of ${all.length}` };
  const chosen = new Set(stream.shuffled(all).slice(0, count));
  // In their own order: which ones, not in which order.
  const names = all.filter((name) => chosen.has(name));
  return { value: count === 1 ? names[0] : names };
}

/** Evenly, also where 32 bits are not enough: those durations are drawn in microseconds. */
function between(from: number, to: number, stream: RandomStream): number {
  const span = to - from + 1;
  if (span <= 0x1_0000_0000) return from + stream.below(span);
  const unit = 1_000 * Math.ceil(span / 0x1_0000_0000 / 1_000);
  return from + stream.below(Math.ceil(span / unit)) * unit;
}
