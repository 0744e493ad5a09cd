// What a sweep's search for a limit has found, in one line.

import { type Limit, assignments } from '@netreel/requests';

export function limitLine({ variable, variables, highest, failed, isComplete, isUndecided }: Limit): string {
  const head = `highest ${variable}${Object.keys(variables).length === 0 ? '' : ` at ${assignments(variables)}`}`;
  if (!isComplete) return `? ${head}: unknown, since a run had no result`;
  if (highest === null && isUndecided) return `? ${head}: unknown, since ${failed!} is already undecided`;
  if (highest === null) return `✗ ${head}: none, since ${failed!} already fails`;
  if (failed === null) return `? ${head}: ${highest} or more; widen the range, or give a measure a bound`;
  return `= ${head}: ${highest} (${failed} ${isUndecided ? 'is undecided' : 'fails'})`;
}
