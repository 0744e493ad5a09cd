// Who was seen to talk to whom. Connections come and go, and these lists only grow, up to their limits.

import { isIPv4 } from 'node:net';
import { type Directory, MINUTE_MS, PRIVATE, type Party, type Peer, type Traffic, addressesOf } from '@netreel/clone';
import { isLoopback } from '@netreel/reach';
import type { PeerFlows } from './silences.js';

/** Of one container or service. A crawler has no end of public peers. */
const LIMITS = { cluster: 20, private: 10, public: 3 } as const;

const kindOf = (text: string): keyof typeof LIMITS =>
  !isIPv4(text.split(':')[0]!) ? 'cluster' : PRIVATE.test(text) ? 'private' : 'public';

function add(lists: Map<string, readonly string[]>, { id }: Party, text: string): void {
  const list = lists.get(id) ?? [];
  const kind = kindOf(text);
  if (!list.includes(text) && list.filter((each) => kindOf(each) === kind).length < LIMITS[kind])
    lists.set(id, [...list, text].sort());
}

export class Acquaintances {
  /** All are by the id of a container or service. */
  readonly peers = new Map<string, readonly string[]>();
  readonly callers = new Map<string, readonly string[]>();
  /** The peer that last answered at each address and port. */
  private readonly holders = new Map<string, Map<string, string>>();

  keep(existing: ReadonlySet<string>): void {
    for (const lists of [this.peers, this.callers, this.holders])
      for (const id of lists.keys()) if (!existing.has(id)) lists.delete(id);
  }

  /** Returns the flows between `own` and its known peers. */
  note(directory: Directory, own: Party, { answered, callers = [], flows = [] }: Traffic): PeerFlows[] {
    const addresses = addressesOf(own);
    const outgoing = flows.filter(({ host }) => !addresses.includes(host));
    const incoming = flows.filter(({ from, host }) => addresses.includes(host) && !addresses.includes(from));
    const holders = this.holders.get(own.id) ?? new Map<string, string>();
    for (const each of [...answered, ...outgoing.filter(({ kind }) => kind !== 'lost')]) {
      const peer = peerAt(directory, own, each);
      if (peer !== undefined) add(this.peers, own, peer);
      if (peer !== undefined && this.peers.get(own.id)?.includes(peer)) holders.set(`${each.host}:${each.port}`, peer);
    }
    this.holders.set(own.id, holders);
    const called = incoming.filter(({ kind }) => kind !== 'lost').map(({ from, port }) => ({ host: from, port }));
    for (const each of [...callers, ...called]) this.noteCaller(directory, own, each);
    return outgoing.flatMap((each) => {
      const peer = holders.get(`${each.host}:${each.port}`) ?? peerAt(directory, own, each);
      return peer !== undefined && this.peers.get(own.id)?.includes(peer) ? { ...each, peer } : [];
    });
  }

  private noteCaller(directory: Directory, own: Party, { host, port }: Peer): void {
    const client = directory.serverOf(own, host);
    if (!directory.listens(own, port) || client === own) return;
    if (client === undefined) {
      if (isIPv4(host) && PRIVATE.test(host) && !directory.isOnNetwork(host)) add(this.callers, own, `${host}:${port}`);
      return;
    }
    // A younger container may have inherited the caller's address.
    const isSettled = directory.nowMs(client) - (client.startedMs ?? 0) > MINUTE_MS;
    if (isSettled && directory.sharesNetwork(client, own)) add(this.peers, client, `${own.name}:${port}`);
  }
}

/** An address of a Docker network that nobody has is that of a removed container. */
function peerAt(directory: Directory, client: Party, { host, port }: Peer): string | undefined {
  const server = directory.serverOf(client, host);
  if (server === undefined) {
    const isMachine = directory.isHostAddress(host) || !directory.isOnNetwork(host);
    return isMachine && isIPv4(host) && !isLoopback(host) ? `${host}:${port}` : undefined;
  }
  const isServed = server !== client && directory.sharesNetwork(client, server) && directory.listens(server, port);
  return isServed ? `${server.name}:${port}` : undefined;
}
