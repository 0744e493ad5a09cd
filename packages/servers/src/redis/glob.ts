// Patterns of keys and channels: `*`, `?`, `[a-z]`, `[^a]` and `\`, over bytes. Classes have no names here, other than
// in the shell's patterns.

import type { Effort } from '@netreel/patterns';

const STAR = 42;
const QUESTION = 63;
const BACKSLASH = 92;
const OPENING = 91;
const CLOSING = 93;
const CARET = 94;
const DASH = 45;

/** Whether all of `text` is what the pattern says; no when `effort` is spent. */
export function matches(pattern: string, text: string, effort: Effort): boolean {
  let [at, place, starAt, starPlace, steps] = [0, 0, -1, 0, 0];
  while (place < text.length) {
    steps++;
    const code = pattern.charCodeAt(at);
    if (code === STAR) {
      starAt = ++at;
      starPlace = place;
      continue;
    }
    const end = at < pattern.length ? taken(pattern, at, text.charCodeAt(place)) : -1;
    if (end >= 0) {
      at = end;
      place++;
    } else if (starAt >= 0) {
      at = starAt;
      place = ++starPlace;
    } else {
      return false;
    }
    if (steps > 4096 && !effort.spend(steps)) return false;
    if (steps > 4096) steps = 0;
  }
  while (pattern.charCodeAt(at) === STAR) at++;
  return effort.spend(steps) && at >= pattern.length;
}

/** Where the pattern goes on when its piece at `at` takes the byte; -1 when it does not. */
function taken(pattern: string, at: number, byte: number): number {
  const code = pattern.charCodeAt(at);
  if (code === QUESTION) return at + 1;
  if (code === BACKSLASH && at + 1 < pattern.length) return pattern.charCodeAt(at + 1) === byte ? at + 2 : -1;
  if (code !== OPENING) return code === byte ? at + 1 : -1;
  let place = at + 1;
  const isNegated = pattern.charCodeAt(place) === CARET;
  if (isNegated) place++;
  let found = false;
  for (; place < pattern.length && pattern.charCodeAt(place) !== CLOSING; place++) {
    if (pattern.charCodeAt(place) === BACKSLASH && place + 1 < pattern.length) {
      if (pattern.charCodeAt(++place) === byte) found = true;
    } else if (pattern.charCodeAt(place + 1) === DASH && place + 2 < pattern.length) {
      const [first, last] = [pattern.charCodeAt(place), pattern.charCodeAt(place + 2)];
      if (byte >= Math.min(first, last) && byte <= Math.max(first, last)) found = true;
      place += 2;
    } else if (pattern.charCodeAt(place) === byte) {
      found = true;
    }
  }
  return found !== isNegated ? Math.min(place + 1, pattern.length) : -1;
}
