// Cuts the window of a failing trial from both ends. The rows that stay keep their moments in the lab.

import { type Shrinking, type Trial, inOrderOfTime } from '@netreel/schedules';
import { type Window, type Windows, isExcerpt, windowIn } from './windows.js';

/** Cutting one end can let the other be cut further. */
const ROUNDS_MAX = 4;

export function* withShortestWindow(trial: Trial, windows: Windows): Shrinking<Trial> {
  const first = windowIn(trial.meanwhile);
  if (first === undefined) return trial;
  const others = trial.meanwhile.filter((step) => !isExcerpt(step));
  const having = (window: Window): Trial => ({
    ...trial,
    meanwhile: inOrderOfTime([...others, ...windows.stepsOf(window)]),
  });
  if ((yield [{ ...trial, meanwhile: others }]) === 0) return { ...trial, meanwhile: others };
  const cuts = [
    (window: Window, ns: number): Window => ({ ...window, untilNs: window.untilNs - ns }),
    (window: Window, ns: number): Window => ({ ...window, at: window.at + ns, fromNs: window.fromNs + ns }),
  ];
  let best = first;
  for (let round = 0, before: Window | undefined; round < ROUNDS_MAX && best !== before; round++) {
    before = best;
    for (const cut of cuts) {
      // Cuts of falling powers of two are a bisection, which also passes over a length that happens not to fail.
      const grains = (): number => (best.untilNs - best.fromNs) / windows.grainNs;
      for (let size = 2 ** Math.floor(Math.log2(grains())); size >= 1; size /= 2) {
        const shorter = cut(best, size * windows.grainNs);
        if (size < grains() && (yield [having(shorter)]) === 0) best = shorter;
      }
    }
  }
  return having(best);
}
