// Python programs in simulated containers.

import type { Program } from '@netreel/process';
import { interpreter } from './code/interpreter.js';
import { run } from './run.js';
import { Seat } from './thread/seat.js';
import type { Tools } from './tools.js';

/** Whether any program has run in this process. */
export const hasThreads = (): boolean => Seat.count > 0;

/** Undefined where the package `pyodide` is not installed. */
export function pythonProgram(tools: Tools): Program | undefined {
  const python = interpreter();
  return python === undefined ? undefined : (sys, argv) => run(sys, argv, python, tools);
}
