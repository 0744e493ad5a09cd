// which: where a program would be started from.

import type { Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';

export function* which(sys: Sys, argv: readonly string[]): Operation<number> {
  let exitCode = 0;
  for (const name of argv.slice(1)) {
    const file = sys.locate(name);
    if (file !== undefined) sys.stdout(`${file}\n`);
    else exitCode = 1;
  }
  return exitCode;
}
