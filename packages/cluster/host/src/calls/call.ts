// One request of a program to another, as the caller's socket has seen it.

import type { ContainerRow } from '@netreel/engine';
import type { SimTime } from '@netreel/sim';
import { isNamed } from '../fault/named.js';
import type { RequestName } from './route.js';

/** A container, or a node with its own programs. Only `name` is known of one that a call has not reached. */
export interface Party {
  /** Of its service, if it has one. */
  readonly name: string;
  readonly node?: string;
  readonly container?: Pick<ContainerRow, 'id' | 'name' | 'spec'>;
  /** Of a service whose replica is not known: its other names. */
  readonly aliases?: readonly string[];
  /** Its container runs a real or a hosted program, and no imitation. */
  isDebuggable?: true;
}

export const isParty = ({ name, container, aliases = [] }: Party, reference: string): boolean =>
  name === reference || aliases.includes(reference) || (container !== undefined && isNamed(container, reference));

/**
 * `tls` and `other` are cut into turns: what a client writes until it reads, and reads until it writes. `none` is a
 * connection or a lookup that failed before any request.
 */
export type CallProtocol = 'http' | 'redis' | 'postgres' | 'tls' | 'other' | 'none';

export const isTurn = ({ protocol }: Pick<Call, 'protocol'>): boolean => protocol === 'tls' || protocol === 'other';

export interface Outcome {
  /** Such as `200`, `ok`, `error`, `refused` or `no answer`. */
  readonly result: string;
  readonly isError: boolean;
  /** Of PostgreSQL: the client keeps the connection for its next statement. */
  readonly isInTransaction?: boolean;
}

export const NO_ANSWER: Outcome = { result: 'no answer', isError: true };

export interface Call extends RequestName, Outcome {
  readonly from: Party;
  readonly to: Party;
  readonly protocol: CallProtocol;
  /** When the program wrote its first byte, or connected if it then waited to write. */
  readonly startedAt: SimTime;
  /** When it had read the answer's last byte, or the call failed. */
  readonly endedAt: SimTime;
  /** Unique in a run. */
  readonly id: number;
  /** The call that an imitated proxy has passed on with this one. */
  readonly parent?: number | undefined;
  /** The application's own header. */
  readonly traceparent?: string | undefined;
}
