// Cuts the window of a failing trial from both ends. The rows that stay keep their moments in the lab.

import type { TimeSpan } from '@netreel/host';
import { type Shrinking, type Trial, inOrderOfTime, shortestSpan } from '@netreel/schedules';
import { type Window, type Windows, isExcerpt, windowIn } from './windows.js';

export function* withShortestWindow(trial: Trial, windows: Windows): Shrinking<Trial> {
  const first = windowIn(trial.meanwhile);
  if (first === undefined) return trial;
  const others = trial.meanwhile.filter((step) => !isExcerpt(step));
  const having = (window: Window): Trial => ({
    ...trial,
    meanwhile: inOrderOfTime([...others, ...windows.stepsOf(window)]),
  });
  if ((yield [{ ...trial, meanwhile: others }]) === 0) return { ...trial, meanwhile: others };
  const windowOf = (span: TimeSpan): Window => ({ ...first, ...span, at: first.at + span.fromNs - first.fromNs });
  return having(windowOf(yield* shortestSpan(first, windows.grainNs, (span) => having(windowOf(span)))));
}
