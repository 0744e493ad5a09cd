// `python` as a program of the simulation.

import type { Operation } from '@netreel/sim';
import type { Sys } from '@netreel/process';
import type { Interpreter } from './code/interpreter.js';
import { PythonProcess } from './process/python-process.js';
import type { Tools } from './tools.js';

export function* run(sys: Sys, argv: readonly string[], python: Interpreter, tools: Tools): Operation<number> {
  const queuedNs = sys.queueInterpreter();
  if (queuedNs > 0) yield* sys.sleep(queuedNs);
  const process = new PythonProcess(sys, python, argv, tools);
  const release = (): void => process.release();
  tools.natives.add(release);
  try {
    for (;;) {
      process.turn();
      if (process.status !== undefined) return process.status;
      process.mark();
      if (process.mustPass) yield* process.takeExhausted() ? sys.yieldProcessor() : sys.sleep(0);
      else yield* sys.waitReadable([process], process.nextAt);
    }
  } finally {
    tools.natives.delete(release);
    process.close();
  }
}
