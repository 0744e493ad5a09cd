// Simpler forms of one written step: shorter, rounder, of fewer hosts. Which of them still are steps is for the reader
// of scenarios to say.

import { type Json, MILLISECOND, SECOND, parseDuration, writeDuration } from '@netreel/sim';
import type { WrittenStep } from './happening.js';

/** Grains that people think in, coarse ones first. */
const ROUND_NS = [60 * SECOND, 30 * SECOND, 10 * SECOND, 5 * SECOND, SECOND, 500 * MILLISECOND, 100 * MILLISECOND];
/** A disk that keeps all has no part in the failure. */
const UNSYNCED = ['kept', 'lost', 'torn', 'random'];
const SHARES = ['100%', '50%', '10%'];

/** Simplest first. A command line stays as it is. */
export function simplerForms(step: WrittenStep): WrittenStep[] {
  // Any change to a variation draws another run altogether.
  if (step['variation'] !== undefined) return [];
  // At a round time a step is no longer aimed.
  const { aim, title: _title, ...unaimed } = step;
  return Object.entries(step).flatMap(([key, value]) => {
    if (value === undefined || key === 'undo' || key === 'aim') return [];
    // From an earlier time on, the count would end at another call.
    if (key === 'at' && aim !== undefined && 'after-file-calls' in (step['fault'] as WrittenStep)) return [];
    if (key === 'at') return rounder(String(value)).map((at) => ({ ...(aim === undefined ? step : unaimed), at }));
    return simplerValues(key, value).map((form) => ({ ...step, [key]: form }));
  });
}

function simplerValues(key: string, value: Json): Json[] {
  if (key === 'unsynced') return UNSYNCED.slice(0, UNSYNCED.indexOf(String(value)));
  // A rounder one might lie outside the user's bounds.
  if (key === 'date' || key === 'clock' || key === 'strobe') return [];
  if (typeof value === 'string') return key === 'for' || key === 'wait' ? shorter(value) : simplerText(value);
  if (Array.isArray(value)) return fewer(value as readonly Json[]);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([inner, each]) =>
    (each === undefined ? [] : simplerValues(inner, each).map((form) => ({ ...value, [inner]: form }))));
}

/** A list without one of its members, or with a simpler one. */
function fewer(list: readonly Json[]): Json[] {
  const without = list.length < 2 ? [] : list.map((_, place) => list.filter((__, each) => each !== place));
  const inside = list.flatMap((member, place) => (Array.isArray(member) ? fewer(member as readonly Json[]) : [])
    .map((form) => list.map((each, at) => (at === place ? form : each))));
  return [...without, ...inside];
}

/** Texts that are no share and no duration, such as commands and names, have no simpler form. */
function simplerText(text: string): Json[] {
  if (/^\d+(\.\d+)?%$/.test(text)) return SHARES.includes(text) ? SHARES.slice(0, SHARES.indexOf(text)) : SHARES;
  return rounder(text);
}

/** The nearest round durations, before and behind. */
function rounder(text: string): string[] {
  const ns = parseDuration(text);
  if (ns === undefined || ns === 0) return [];
  const forms = new Set<string>();
  for (const grain of ROUND_NS) {
    if (ns % grain === 0) break;
    if (grain > ns) continue;
    const before = Math.floor(ns / grain) * grain;
    forms.add(writeDuration(before)).add(writeDuration(before + grain));
  }
  return [...forms];
}

/** A tenth, a half, or rounded: never longer, so that there is an end to it. */
function shorter(text: string): string[] {
  const ns = parseDuration(text);
  if (ns === undefined || ns === 0) return [];
  const parts = [10, 2].map((part) => Math.ceil(ns / part / SECOND) * SECOND).filter((part) => part < ns);
  const round = rounder(text).filter((form) => parseDuration(form)! < ns);
  return [...new Set([...parts.map(writeDuration), ...round])];
}
