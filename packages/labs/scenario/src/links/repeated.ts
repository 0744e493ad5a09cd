// Finds entries of `underlay.links` that read like parallel links, and are one.

import type { ScenarioSource } from '../source/position.js';
import { type LinkShape, directionsOf, namesOf } from './shape.js';

/** An entry that changes only some keys of an earlier one, or one of its directions, is meant to override it. */
export function repeatedLinkCaveats(
  source: ScenarioSource,
  entries: readonly LinkShape[],
  hasSwitches: boolean,
): string[] {
  const lineOf = (place: number): number => source.lineOf(['underlay', 'links', place]);
  const places = new Map<string, number>();
  return entries.flatMap((entry, place) => {
    const ends = directionsOf(entry).sort().join();
    const before = places.get(ends);
    places.set(ends, place);
    if (before === undefined) return [];
    const earlier = entries[before]!;
    const hasSameKeys = Object.keys(earlier).sort().join() === Object.keys(entry).sort().join();
    if (!hasSameKeys || (!hasSwitches && (entry.bandwidth ?? entry.trace) === undefined)) return [];
    // So is an exception to the entries that one line of a loop has made.
    const line = lineOf(before);
    if (line !== lineOf(place) && entries.some((_, other) => other !== before && lineOf(other) === line)) return [];
    const names = namesOf(entry).filter(Boolean).join(' and ');
    return [
      `two entries for ${names} are one link, with the later one's values; `
        + 'remove one, or lead each parallel link through a switch of its own',
    ];
  });
}
