// Follows what a process and its descendants do to the rest of the lab.

import { DNS_PORT } from '@netreel/wire';
import type { ProcessIo } from './process-table.js';

/**
 * `tried`: opened a TCP socket or looked up a name. `sent`: gave bytes to a peer. `wrote`: changed a file. `stored`:
 * changed a file that a server can read. `signalled`: sent a signal to a process of another tracer.
 */
export type Action = 'tried' | 'sent' | 'listened' | 'wrote' | 'stored' | 'signalled';

/** Children inherit their parent's. */
export interface Tracer {
  note(action: Action): void;
}

/** Connects the processes of a node with the observer of their side effects. */
export interface TracingPort {
  /** The process whose code runs at this moment. */
  running: { readonly tracer: Tracer | undefined } | undefined;
  /** For a process that the node starts. */
  tracerOf(io: ProcessIo): Tracer | undefined;
}

/** In the third byte of a DNS message, RFC 1035 4.1.1. A query has 0 there, and an update does not. */
const DNS_OPCODE = 0x78;

export const actionOfDatagram = (port: number, payload: Uint8Array): Action =>
  port === DNS_PORT && ((payload[2] ?? 0) & DNS_OPCODE) === 0 ? 'tried' : 'sent';
