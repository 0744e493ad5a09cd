// The standard streams of simulated programs, which carry text.

/** Takes output. It answers false when nobody reads any more. */
export type TextSink = (text: string) => void | boolean;

/** The other end of a pipe, as its writer sees it. */
export interface Outlet {
  readonly full: boolean;
  /** Called once when it is full no more. */
  onRoom: (() => void) | undefined;
}

/** Text that arrives piece by piece. */
export interface TextSource {
  /** Of a source without end: how long reading a piece of it takes, or no time would ever pass. */
  readonly paceNs?: number;
  /** Of one that grows: how much is there now. */
  readonly heldBytes?: number;
  /** What is there: a whole line (without its newline), 'wait' while there may come more, undefined at the end. */
  takeLine(): { readonly line: string } | 'wait' | undefined;
  /** All that is there, once the other side has ended; 'wait' before. */
  takeAll(): string | 'wait';
  /** What is there; with `length` only so much of it, and the rest stays. */
  takeSome(length?: (text: string) => number): string | 'wait' | undefined;
  onReadable: (() => void) | undefined;
  /** Nobody will read here any more. */
  abandon(): void;
}
