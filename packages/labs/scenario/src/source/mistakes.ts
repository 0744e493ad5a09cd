// All that is wrong with a file, told at once: one line a mistake, in the order of the file.

import { EXIT, UserError } from '@netreel/errors';

/** More are too many to read. */
const SHOWN_MAX = 20;
/** One screen of 80 by 24: long lines wrap, and would scroll the first mistake away. */
const SHOWN_CHARACTERS_MAX = 1_920;

/** A name that nothing before it has: no mistake of its own, if what would have had the name could not be read. */
export class UnknownName extends UserError {}

export class Mistakes {
  private readonly found: UserError[] = [];

  /** What `read` answers; undefined after a mistake, which is kept. */
  attempt<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.found.push(error);
      return undefined;
    }
  }

  add(fault: UserError): void {
    this.found.push(fault);
  }

  /** Throws them, if there are any. */
  raise(): void {
    const sure = this.found.filter((fault) => !(fault instanceof UnknownName));
    // What was written out several times is wrong in one place.
    const lines = [...new Set((sure.length > 0 ? sure : this.found).flatMap(({ message }) => message.split('\n')))]
      .map((line) => ({ line, place: /^(.*?):(\d+):(\d+): /.exec(line) }))
      .sort(({ place: a }, { place: b }) =>
        a === null || b === null || a[1] !== b[1] ? 0 : Number(a[2]) - Number(b[2]) || Number(a[3]) - Number(b[3]),
      )
      .map(({ line }) => line);
    if (lines.length === 0) return;
    const shown = lines.slice(0, SHOWN_MAX);
    while (shown.length > 1 && shown.join('\n').length > SHOWN_CHARACTERS_MAX) shown.pop();
    const rest = lines.length - shown.length;
    throw new UserError(EXIT.wrong, [...shown, ...(rest > 0 ? [`… and ${rest} more`] : [])].join('\n'));
  }
}
