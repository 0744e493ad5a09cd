// The far side of a `LabProcess`. It reads and writes synchronously, so that it can fork between any two requests.

import { closeSync } from 'node:fs';
import { debuglog } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { saveCodeCache } from '@netreel/errors';
import { canFork, prepareFork } from '@netreel/guests';
import { setBusyProgramListener } from '@netreel/lab';
import { forkCalls, forkProcess } from '@netreel/native';
import { type HandedFiles, takeFiles } from '@netreel/share';
import { readFrame, writeFrame } from './frames.js';

/** The methods that run in the process. Their arguments and results must survive a structured clone. */
export type Methods<T> = { [Name in keyof T]: (...values: never[]) => unknown };

export interface CopyOptions {
  /** The kernel ends the copy after so much CPU time. */
  readonly cpuSeconds?: number;
  /** With false, the copy lacks the thread that ends an endless Node.js program. */
  readonly restartsThreads?: boolean;
}

export type Request =
  | { readonly method: PropertyKey; readonly values: never[] }
  | { readonly files: HandedFiles }
  | { readonly forkTo: string; readonly options: CopyOptions }
  | { readonly reap: number };

export const SPAWNED_SOCKET = 3;

/** This process's connection to its `LabProcess`. */
let socket: number | undefined;

export function serveSpawned<T extends Methods<T>>(methods: T): void {
  attach(SPAWNED_SOCKET);
  const serve = (): void => {
    if (!serveRequest(methods)) process.exit(0);
    // Node.js frees the handles that a run has closed only when its event loop turns.
    setImmediate(serve);
  };
  serve();
}

/** Returns the id of a copy that is connected to `path`, or undefined if this process cannot be copied. */
export function forkServer<T extends Methods<T>>(path: string, methods: T, options: CopyOptions): number | undefined {
  const system = forkCalls.require();
  prepareFork();
  if (!canFork()) return undefined;
  const connection = system.connect(path);
  const pid = forkProcess(system, options);
  if (pid === 0) {
    try {
      attach(connection);
      if (options.cpuSeconds !== undefined) system.limitCpu(options.cpuSeconds);
      while (serveRequest(methods));
    } catch (error) {
      debuglog('netreel')('the copy of a lab has failed: %s', error);
    } finally {
      // Node's shutdown would wait for threads that a copy lacks.
      system.exit(0);
    }
  }
  closeSync(connection);
  return pid > 0 ? pid : undefined;
}

function attach(connection: number): void {
  forkCalls.require().endWithParent();
  if (socket !== undefined) closeSync(socket);
  socket = connection;
  setBusyProgramListener((busyProgram) => writeFrame(connection, serialize({ busyProgram })));
}

/** False at the end of the connection. */
function serveRequest<T extends Methods<T>>(methods: T): boolean {
  const frame = readFrame(socket!);
  if (frame !== undefined) writeFrame(socket!, serialize({ answer: answerTo(deserialize(frame) as Request, methods) }));
  return frame !== undefined;
}

function answerTo<T extends Methods<T>>(request: Request, methods: T): unknown {
  if ('method' in request) {
    const answer = methods[request.method as keyof T](...request.values);
    saveCodeCache();
    return answer;
  }
  if ('files' in request) return takeFiles(request.files);
  if ('reap' in request) return forkCalls.require().waitFor(request.reap);
  return forkServer(request.forkTo, methods, request.options);
}
