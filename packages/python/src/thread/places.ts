// The block of memory by which a thread of a Python program and the simulator take turns: one of them runs, the other
// one waits.

/** Places in `numbers`, the block as whole numbers. */
export const PLACES = {
  /** Whose turn it is. */
  turn: 0,
  /** What the thread asks for: a number of `CALLS`, or one of these. */
  call: 1,
  /** What it gives with it. */
  first: 2,
  answer: 12,
  /** A signal that it has to heed before it goes on, and the function that does it. */
  signal: 13,
  handler: 14,
  /** Set when it has to end instead. */
  over: 15,
  /** By which number the system knows the thread. */
  task: 16,
} as const;

/** Places in `reals`, the same block as floating-point numbers. */
export const REAL_PLACES = {
  /** Nanoseconds since the lab began, and when that was: in seconds since 1970. */
  now: 10,
  epoch: 11,
  wallTime: 12,
} as const;

export const BLOCK_BYTES = 128;

export const SIMULATOR = 0;
export const THREAD = 1;

/** In the place of a call's number. */
export const ENDED = -1;
export const BROKEN = -2;
