// The thread's stack as V8 has it.

import vm from 'node:vm';

/** Makes a function that returns the whole stack, innermost frame first. It has a context of its own, where no test
 * runner or program limits or rewrites stacks. With an infinite limit Node.js aborts while the inspector is active. */
export const stackReader = (): (() => readonly string[]) =>
  vm.runInNewContext(
    `Error.stackTraceLimit = 1e6;
  Error.prepareStackTrace = (_, frames) => frames.map((frame) => 'at ' + frame);
  () => new Error().stack`,
    {},
    'node:internal/stack',
  ) as () => readonly string[];
