// What socat copies between: the standard streams, files, programs, connections and datagrams, behind one interface.

import type { Errno, StreamSocket } from '@netreel/kernel';
import { type Child, Pipe, type Sys, TextForwarder, type TextSource, bytesOf } from '@netreel/process';
import { NEVER, type Operation } from '@netreel/sim';
import { atOnce } from '../../at-once.js';
import { errorText } from '../../usage.js';
import { receiveSome, sendAll } from '../stream/stream.js';

/** Each direction has a process of its own, so both calls take the caller's `Sys`. A string is the text of an error. */
export interface End {
  /** The next piece; an empty one at the end. */
  read(sys: Sys): Operation<Uint8Array | string>;
  write(sys: Sys, bytes: Uint8Array): Operation<string | undefined>;
  /** Nothing more will be written. */
  finish?(): void;
  close?(): void;
}

/** What `read` returns at the end. */
export const NOTHING = new Uint8Array(0);

/** Something that a process waits for until `isReady`; whoever changes that calls `wake`. */
export class Condition {
  onReadable: (() => void) | undefined = undefined;

  constructor(readonly readable: () => boolean) {}

  wake(): void {
    this.onReadable?.();
  }
}

/** strerror(3) of an errno, if there is one. */
export const failureOf = (errno: Errno | undefined): string | undefined => errno && errorText(errno);

function* readText(sys: Sys, source: TextSource): Operation<Uint8Array> {
  return bytesOf((yield* sys.readSome(source)) ?? '');
}

/** socat's own standard input and output. */
export function stdioEnd(): End {
  const output = new TextForwarder((text, writer) => writer.stdout(text));
  return {
    read: (sys) => readText(sys, sys.stdin),
    *write(sys, bytes) {
      output.write(sys, bytes);
      // It ends when the reader of a full pipe has made room.
      yield* sys.sleep(0);
      return undefined;
    },
  };
}

/** Reads `output` and writes `input`, which are one pipe for an echo. */
export function pipeEnd(input: Pipe, output: Pipe, child?: Child, kill?: () => void): End {
  const written = new TextForwarder((text) => input.write(text));
  const room = {
    get onReadable() {
      return input.onRoom;
    },
    set onReadable(wake) {
      input.onRoom = wake;
    },
    readable: () => !input.full,
  };
  return {
    read: (sys) => readText(sys, output),
    finish: () => {
      written.close();
      input.end();
    },
    close: () => {
      if (child?.exitCode === undefined) kill?.();
    },
    *write(sys, bytes) {
      while (input.full) yield* sys.waitReadable([room], NEVER);
      written.write(sys, bytes);
      return undefined;
    },
  };
}

/** A program whose input and output are the end. Undefined if there is no such program. */
export function programEnd(
  sys: Sys,
  argv: readonly string[],
  env: ReadonlyMap<string, string>,
  withErrors: boolean,
): End | undefined {
  const [input, output] = [new Pipe(), new Pipe()];
  const stdout = (text: string): boolean => output.write(text);
  const child = sys.spawn(argv, {
    env,
    stdin: input,
    stdout,
    outlet: output,
    ...(withErrors ? { stderr: stdout } : {}),
    ended: () => {
      input.abandon();
      output.end();
    },
  });
  return child && pipeEnd(input, output, child, () => sys.kill(child.pid, 'SIGTERM'));
}

/** Reads from the start, and writes from `position` on. */
export function fileEnd(sys: Sys, path: string, position: number): End {
  const endless = sys.files.endless?.(path);
  let [readAt, writeAt] = [position, position];
  return {
    *read(own) {
      if (endless !== undefined) return yield* readText(own, endless);
      const bytes = own.files.bytes(path, readAt, readAt + 8192) ?? NOTHING;
      readAt += bytes.length;
      return bytes;
    },
    write: (own, bytes) =>
      atOnce(() => {
        writeAt += bytes.length;
        return own.files.writeBytes(path, writeAt - bytes.length, bytes);
      }),
  };
}

/** A connection over TCP or a Unix socket. */
export function streamEnd(socket: StreamSocket): End {
  return {
    finish: () => {
      socket.shutdown();
    },
    close: () => socket.close(),
    *read(sys) {
      const piece = yield* receiveSome(sys, socket);
      return typeof piece === 'string' ? errorText(piece === 'timeout' ? 'ETIMEDOUT' : piece) : piece;
    },
    *write(sys, bytes) {
      return failureOf(yield* sendAll(sys, socket, bytes));
    },
  };
}
