// Stands in a container for a real process that runs beside the lab: writes what that one writes, and ends as it ends.

import type { Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { parseJson } from '@netreel/text';

/** As if the real process had been killed. */
const LOST = 137;

/**
 * Takes a line for each piece: `1` or `2` and a JSON text for what goes to standard output or error, `x` and a number
 * for the exit status.
 */
export function* attached(sys: Sys): Operation<number> {
  // The real process decides what to do about them.
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const) sys.catchSignal(signal, () => undefined);
  for (;;) {
    const line = yield* sys.readLine();
    if (line === undefined) return LOST;
    const [, kind, rest = ''] = /^([12x]) ?(.*)$/.exec(line) ?? [];
    const piece = kind === undefined ? undefined : parseJson(rest);
    if (kind === 'x' && typeof piece === 'number') return piece & 255;
    if (typeof piece !== 'string' || kind === 'x') {
      sys.stderr('attached: stands for a real program; `netreel attach` starts it\n');
      return 2;
    }
    if (kind === '2') sys.stderr(piece);
    else sys.stdout(piece);
  }
}
