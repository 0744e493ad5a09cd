// The stack of a real program's thread, as data and as lines. It has no value from the program's memory.

import { basename } from 'node:path';
import type { Delay } from '@netreel/guests';
import { MILLISECOND, type SimTime, formatTime } from '@netreel/sim';
import type { Stack } from './core-folder.js';

export type ThreadStack = Stack
  & (Delay | { readonly cause: 'crash'; readonly at: SimTime; readonly ending: string }) & {
    readonly host: string;
    readonly container: string;
    readonly program: string;
    readonly pid: number;
    readonly tid: number;
  };

const FRAMES_SHOWN = 14;
const NAME_LENGTH_MAX = 120;
const VERBS = { stall: 'stalled', sync: 'waited for a sync' };

export function stackLines(stack: ThreadStack): string[] {
  const { container, program, tid, at, frames, hint } = stack;
  const event =
    stack.cause === 'crash'
      ? `ended with ${stack.ending} at ${formatTime(at)}`
      : `${VERBS[stack.cause]} at ${formatTime(at)} for ${Number((stack.lengthNs / MILLISECOND).toFixed(2))}ms`;
  const shown = frames
    .slice(0, FRAMES_SHOWN)
    .map(({ function: name, place }) =>
      name === undefined ? place : `${name.slice(0, NAME_LENGTH_MAX)}  ${basename(place)}`,
    );
  const rest = [...(frames.length > FRAMES_SHOWN ? ['…'] : []), ...(hint === undefined ? [] : [`(${hint})`])];
  return [
    `thread ${tid} of ${program} in ${container} ${event}`,
    ...[...shown, ...rest].map((line) => `  ${line}`),
  ].map((line) => line.replace(/\p{Cc}/gu, ' '));
}
