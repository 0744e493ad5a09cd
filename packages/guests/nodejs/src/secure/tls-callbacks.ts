// What OpenSSL and Node's native TLS call, and what a program may see of their arguments.

import { type Foreign, foreign } from '../internals/foreign.js';
import type { AsyncContext } from '../process/async-context.js';
import type { NodeProcess } from '../process/node-process.js';
import { adoptDeeply, withoutThread } from './answers.js';
import type { Border } from './border.js';
import { keyLogOf } from './key-log.js';

/** Calls `name` of a program's handle with what `seen` answers. */
export function heard(
  node: NodeProcess,
  border: Border,
  handle: Foreign,
  name: string | symbol,
  seen: () => readonly unknown[],
  context?: AsyncContext,
): unknown {
  const call = (): unknown => handle[name]?.(...seen());
  // HTTP/2 upon it is no code of the program.
  return handle['isConsumed'] && name === 'onread' ? border.between(call) : border.program(call, context);
}

/** `inner` is the native object behind `handle`. */
export function listen(
  node: NodeProcess,
  border: Border,
  handle: Foreign,
  inner: Foreign,
  context: AsyncContext | undefined,
): void {
  const { realm } = node;
  const { onpskexchange, owner_symbol: owner } = node.native('symbols') as {
    readonly onpskexchange: symbol;
    readonly owner_symbol: symbol;
  };
  const adopted = (...given: unknown[]): unknown[] => given.map((each) => adoptDeeply(realm, each));
  const callbacks: readonly (readonly [name: string | symbol, seen: (...given: unknown[]) => unknown[]])[] = [
    ['onread', (buffer) => [ownBytes(node, buffer)]],
    ['onhandshakedone', () => []],
    // The library takes the time 0 for the first handshake of a connection.
    ['onhandshakestart', () => [node.clock.loopMs + 1]],
    ['ALPNCallback', adopted],
    ['onclienthello', adopted],
    ['oncertcb', adopted],
    ['onocspresponse', adopted],
    [onpskexchange, adopted],
    ['onerror', (error) => [withoutThread(realm.adopt(error))]],
    // The session itself holds the machine's time, and nobody may come back with it.
    ['onnewsession', (id) => [realm.adopt(id), realm.adopt(Buffer.alloc(32))]],
  ];
  for (const [name, seen] of callbacks) {
    inner[name] = foreign((...given: unknown[]) => heard(node, border, handle, name, () => seen(...given), context));
  }
  // C++ tells the socket of a server which name the client asked for.
  Object.defineProperty(inner, 'servername', {
    set: (name: unknown) => {
      border.system(() => Object.assign(handle[owner] ?? {}, { servername: name }));
    },
  });
  const log = keyLogOf(node);
  inner['onkeylog'] = foreign((line: Buffer) => {
    if (log !== undefined) border.system(() => log(line));
    if (handle['wantsKeys']) heard(node, border, handle, 'onkeylog', () => adopted(line), context);
  });
  inner['enableKeylogCallback']!();
}

/** C++ may read into one large buffer that all streams of the process share. */
function ownBytes({ realm, streams }: NodeProcess, buffer: unknown): unknown {
  if (buffer === undefined) return undefined;
  const { readBytes, readOffset } = streams;
  const bytes = new Uint8Array(buffer as ArrayBuffer, readOffset, readBytes);
  streams.read(readBytes);
  return bytes.buffer.byteLength === readBytes ? realm.adopt(buffer) : realm.arrayBuffer(bytes);
}
