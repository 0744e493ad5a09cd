// The standard streams of simulated programs, which carry text.

/** Takes output. Returns false if there is no reader any more. */
export type TextSink = (text: string) => void | boolean;

/** The other end of a pipe, as its writer sees it. */
export interface Outlet {
  readonly full: boolean;
  /** Called once, when the outlet has room again. */
  onRoom: (() => void) | undefined;
}

/** Text that arrives piece by piece. */
export interface TextSource {
  /** For an endless source, the virtual time that reading one piece takes. Without it no time would pass. */
  readonly paceNs?: number;
  /** For a growing source, the number of bytes buffered now. */
  readonly heldBytes?: number;
  /** Returns a whole line without its newline, 'wait' if more may come, or undefined at the end. */
  takeLine(): { readonly line: string } | 'wait' | undefined;
  /** Returns all text once the writer has ended, and 'wait' before that. */
  takeAll(): { readonly text: string } | 'wait';
  /** Returns the available text. With `length` it returns only that much, and keeps the rest. */
  takeSome(length?: (text: string) => number): string | 'wait' | undefined;
  onReadable: (() => void) | undefined;
  /** Closes the reading end. */
  abandon(): void;
}

/** The text "wait" would be mistaken for the result 'wait' of `takeSome`, so a source returns it in two parts. */
export const distinctFromWait = (text: string): string => (text === 'wait' ? text.slice(0, -1) : text);
