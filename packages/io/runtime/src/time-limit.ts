// Ends work whose time depends on someone else's text, such as a pattern that backtracks.

import { Script, createContext } from 'node:vm';

const CALL = new Script('work()');
let context: { work?: () => unknown } | undefined;

/** Throws if `work` takes longer. */
export function withinSeconds<Result>(seconds: number, work: () => Result): Result {
  context ??= createContext();
  context.work = work;
  return CALL.runInContext(context, { timeout: seconds * 1000 }) as Result;
}
