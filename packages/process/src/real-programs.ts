// Programs of the user's machine, as a simulated process starts one in its own place: what they do comes from outside.

import type { Signal, TerminalView } from './contract.js';

export interface WantedProgram {
  readonly argv: readonly string[];
  /** `NAME=VALUE`. */
  readonly env: readonly string[];
  readonly cwd: string;
  readonly uid: number;
  readonly gid: number;
  /** Undefined for pipes. */
  readonly terminal: TerminalView | undefined;
}

/** What it did, in the order in which it did it. */
export type RealNews = { readonly stream: 'stdout' | 'stderr'; readonly text: string } | { readonly status: number };

export interface RealProgram {
  onReadable: (() => void) | undefined;
  readable(): boolean;
  take(): RealNews | undefined;
  /** What it wrote so far has been passed on: more may follow. */
  passedOn(): void;
  write(text: string): void;
  endInput(): void;
  signal(signal: Signal): void;
  /** Whoever started it has ended: so does it. */
  close(): void;
}
