// Follows the queries for addresses that programs send.

import type { SimTime } from '@netreel/sim';
import { type Address, decodeDns } from '@netreel/wire';
import { EMBEDDED_DNS } from '../drivers/names.js';
import { NO_ANSWER, type Outcome } from './call.js';
import type { Step } from './steps.js';

export interface Lookup {
  readonly netns: string;
  readonly server: Address;
  readonly name: string;
  /** Whether it asks for an address of IPv4, which nearly every resolver does once for each name. */
  readonly isMain: boolean;
  readonly askedAt: SimTime;
  readonly cause: Step | undefined;
}

export interface Resolution {
  readonly lookup: Lookup;
  readonly addresses: readonly Address[];
  readonly failure: Outcome | undefined;
}

export class Lookups {
  /** By socket and the query's id. */
  private readonly pending = new Map<object, Map<number, Lookup>>();

  /** Returns what an answer has ended. A repeated query goes on with the first. */
  see(socket: object, bytes: Uint8Array, asked: Omit<Lookup, 'name' | 'isMain'>): Resolution | undefined {
    const decoded = decodeDns(bytes);
    const question = decoded.ok ? decoded.packet.questions[0] : undefined;
    if (!decoded.ok || question === undefined) return undefined;
    const { id, response, rcode, answers } = decoded.packet;
    if (!response) {
      const lookup = { ...asked, name: question.name, isMain: question.type === 'A' };
      if (!this.isForwarded(lookup)) this.pending.getOrInsertComputed(socket, () => new Map()).getOrInsert(id, lookup);
      return undefined;
    }
    const lookup = this.pending.get(socket)?.get(id);
    this.pending.get(socket)?.delete(id);
    const addresses = answers.flatMap((each) => ('address' in each ? each.address : []));
    const failure = rcode === 'NOERROR' ? undefined : { result: 'no such name', isError: true };
    return lookup && { lookup, addresses, failure };
  }

  /** The queries that a socket has left without an answer. */
  closed(socket: object): Resolution[] {
    const lookups = [...(this.pending.get(socket)?.values() ?? [])];
    this.pending.delete(socket);
    return lookups.map((lookup) => ({ lookup, addresses: [], failure: NO_ANSWER }));
  }

  /** Docker's resolver passes on the names that it does not know. */
  private isForwarded({ server, name }: Lookup): boolean {
    const isOrigin = (lookup: Lookup): boolean => lookup.server === EMBEDDED_DNS && lookup.name === name;
    return server !== EMBEDDED_DNS && this.pending.values().some((lookups) => lookups.values().some(isOrigin));
  }
}
