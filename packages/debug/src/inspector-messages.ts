// What the simulator's thread and that of the debuggers tell each other.

export interface ThreadSettings {
  readonly title: string;
  /** The first that is free is taken; 0 is any that is. */
  readonly ports: readonly number[];
  /** URLs of scripts that are not the user's, as regular expressions. */
  readonly skipped: readonly string[];
}

export type FromThread =
  | { readonly type: 'listening'; readonly url: string }
  | { readonly type: 'refused'; readonly code: string }
  /** A debugger has set its breakpoints. */
  | { readonly type: 'ready' }
  /** One has gone, and so many are there. */
  | { readonly type: 'left'; readonly others: number }
  | { readonly type: 'closed' };

export type ToThread =
  | { readonly type: 'printed'; readonly text: string; readonly isError: boolean }
  /** Of all errors only this one shall stop the program; undefined: as the debugger says. */
  | { readonly type: 'await-error'; readonly text: string | undefined }
  | { readonly type: 'close' };
