// Where a command's input comes from and its output goes. POSIX section 2.7.

import { Pipe, type Sys, absolutePath } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { TCP_PATH, openTcp } from './dev-tcp.js';
import type { Shell } from './execute.js';
import type { Descriptor, Streams } from './state.js';
import type { Redirection } from './syntax.js';

type Sink = Streams['stdout'];

/** What a command's redirections have opened. */
export interface OpenedFiles {
  /** The disk was full, or the file too large. */
  refused: boolean;
  readonly connections: Descriptor[];
}

/** Writing takes a step of the processor's for so many characters: what a loop writes takes time in the end. */
const LETTERS_A_STEP = 1024;
const ENDED_BY_SIGPIPE = 141;

/** Closes the connections of a command that has ended. Its status is 1 if some of its output went nowhere. */
export function statusAfter(opened: OpenedFiles, status: number): number {
  for (const connection of opened.connections) connection.close?.();
  return opened.refused && (status === 0 || status === ENDED_BY_SIGPIPE) ? 1 : status;
}

/** The streams after the redirections, from left to right; a text is what is wrong. */
export function* redirected(shell: Shell, streams: Streams, redirections: readonly Redirection[],
  opened: OpenedFiles): Operation<Streams | string> {
  let current = streams;
  for (const { descriptor, operator, target } of redirections) {
    const name = yield* shell.expander.text(target);
    const isBoth = operator.startsWith('&') || (operator === '>&' && descriptor === 1 && !/^(?:\d+|-)$/.test(name));
    const found = !isBoth && operator.endsWith('&') ? duplicate(name, current)
      : yield* open(shell, operator, name, current, opened);
    if (typeof found === 'string') return found;
    if (found.close !== undefined) opened.connections.push(found);
    current = withDescriptor(isBoth ? withDescriptor(current, 2, found) : current, descriptor, found);
  }
  return current;
}

const CLOSED: Descriptor = {};

function withDescriptor(streams: Streams, number: number, descriptor: Descriptor): Streams {
  if (number === 0) return { ...streams, stdin: 'source' in descriptor ? descriptor.source : Pipe.of('') };
  if (number <= 2) return { ...streams, [number === 1 ? 'stdout' : 'stderr']: descriptor.sink ?? (() => undefined) };
  const more = new Map(streams.more).set(number, descriptor);
  if (descriptor === CLOSED) more.delete(number);
  return { ...streams, more };
}

function duplicate(name: string, { stdin, stdout, stderr, more }: Streams): Descriptor | string {
  if (name === '-') return CLOSED;
  const found = [{ source: stdin }, { sink: stdout }, { sink: stderr }][Number(name)] ?? more?.get(Number(name));
  return found === undefined ? `${name}: bad file descriptor` : { source: found.source, sink: found.sink };
}

function* open({ sys, state }: Shell, operator: Redirection['operator'], name: string, streams: Streams,
  opened: OpenedFiles): Operation<Descriptor | string> {
  if (operator === '<<') return { source: Pipe.of(name) };
  if (state.isBash && TCP_PATH.test(name)) return yield* openTcp(sys, name);
  const sink = operator === '<' ? undefined
    : openFile(sys, name, /[<>]>/.test(operator), streams.stdout, streams.stderr, opened);
  if (typeof sink === 'string') return sink;
  if (!operator.startsWith('<')) return { sink };
  const path = absolutePath(sys.cwd, name);
  const text = sys.files.read(path);
  if (text === undefined) return `can't open ${name}: no such file`;
  return { source: sys.files.endless?.(path) ?? Pipe.of(text), sink };
}

function openFile(sys: Sys, name: string, append: boolean, stdout: Sink, stderr: Sink,
  opened: OpenedFiles): Sink | string {
  const path = absolutePath(sys.cwd, name);
  if (path === '/dev/stdout') return stdout;
  if (path === '/dev/stderr') return stderr;
  const refused = append ? sys.files.append(path, '') : sys.files.write(path, '');
  if (refused !== undefined) {
    return `can't create ${name}: ${refused === 'No such file or directory' ? 'nonexistent directory' : refused}`;
  }
  return (text) => {
    if (text.length >= LETTERS_A_STEP) sys.usesProcessor(Math.floor(text.length / LETTERS_A_STEP));
    const full = sys.files.append(path, text);
    if (full === undefined) return true;
    opened.refused = true;
    stderr(`sh: write error: ${full}\n`);
    return false;
  };
}
