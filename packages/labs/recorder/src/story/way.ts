// The connections and containers that the requests for a watched URL pass.

import { withoutPrefix } from '@netreel/clone';
import { isLoopback, servesName } from '@netreel/reach';
import type { WatchedUrl } from '../record/seen/seen.js';
import type { State } from '../record/stretch.js';
import type { Period } from './periods.js';
import type { Track } from './tracks.js';
import type { Watched } from './watched.js';

export class Way {
  /** The names and addresses of all that lies on it. */
  readonly ends: readonly string[];
  /** The labels of the connections that every request needs. */
  private readonly needed: ReadonlySet<string>;
  /** The labels of a proxy's connections for other sites. */
  private readonly foreign: ReadonlySet<string>;
  /** By label, the containers and services that may have a part in an answer, with their distance from the port. */
  private readonly depths = new Map<string | undefined, number>();
  /** It has answered with 2xx. A handshake, a redirect or a demand for a login needs no upstream. */
  private readonly hasServed: boolean;

  constructor(url: WatchedUrl, tracks: readonly Track[], states: readonly State[]) {
    const all = tracks.map(({ watched }) => watched);
    const { entries, sure } = entriesOf(url, all, states);
    const routes = tracks.filter(({ sites }) => servesName({ serves: sites }, url.host)).map(({ watched }) => watched);
    const others =
      routes.length === 0 ? [] : tracks.filter(({ sites, watched }) => sites.length && !routes.includes(watched));
    this.needed = new Set([...sure, ...routes].map(({ label }) => label));
    this.foreign = new Set(others.map(({ watched }) => watched.label));
    this.hasServed = url.spans.some(({ outcomes }) => outcomes.some(({ isUp, status = 300 }) => isUp && status < 300));
    // A proxy outside Docker, or on its host's network, passes requests on to the ports of the loopback.
    const inner = entries.some(({ listener }) => listener) ? all.filter(({ from, door }) => from === door) : [];
    for (const { server } of [...entries, ...inner]) if (server) this.depths.set(server, 0);
    for (const { from } of routes) this.depths.set(from, 0);
    const onward = all.filter(({ kind, label }) => kind !== 'guessed' && !this.foreign.has(label));
    for (const [party, depth] of this.depths) {
      for (const { from, server } of onward)
        if (from === party && server && !this.depths.has(server)) this.depths.set(server, depth + 1);
    }
    const passed = [...entries, ...inner, ...onward.filter(({ from }) => this.depths.has(from))];
    this.ends = passed.flatMap(({ ends }) => ends);
  }

  /** False if nothing recorded takes the requests. */
  get isKnown(): boolean {
    return this.depths.size > 0;
  }

  needs({ label }: Period): boolean {
    return this.needed.has(label);
  }

  avoids({ label }: Period): boolean {
    return this.foreign.has(label);
  }

  /** Whether a container or service has a part in the answers. */
  has(party: string | undefined): boolean {
    return this.depths.has(party);
  }

  /** Whether an answer shows that the program of a container or service works. */
  exercises(party: string | undefined): boolean {
    return this.hasServed && this.has(party);
  }

  /** Whether the requests make that connection, or a server on their way does. */
  passes(period: Period): boolean {
    return this.needs(period) || (this.has(period.client) && !period.isGuess && !this.avoids(period));
  }

  /** Whether a success speaks against the clone's verdict on that connection. */
  vouchesFor(period: Period): boolean {
    if (period.client === undefined) return this.needs(period);
    return this.hasServed && (this.passes(period) || (period.isDoubt === true && this.has(period.client)));
  }

  /** 0 at the published port, 1 for a connection of the container behind it, and so on. */
  depthOf({ client, server }: Period): number {
    return this.has(client) ? this.depths.get(client)! + 1 : (this.depths.get(server) ?? 0);
  }
}

/** The ports at which the requests may enter, and those at which they certainly do. */
function entriesOf(
  { host, port, spans }: WatchedUrl,
  all: readonly Watched[],
  states: readonly State[],
): Record<'entries' | 'sure', Watched[]> {
  const addresses = new Set([
    host,
    ...spans.flatMap(({ outcomes }) => outcomes.flatMap(({ address = [] }) => address)),
  ]);
  const hosts = [states[0]!, states.at(-1)!]
    .flatMap(({ cluster }) => cluster.hosts)
    .filter(({ address, machine }) =>
      [address, ...(machine?.links ?? []).flatMap((link) => link.addresses)].some((each) =>
        addresses.has(withoutPrefix(each)),
      ),
    );
  const doors = all.filter(
    ({ door, target }) => door !== undefined && target.port === port && target.protocol === 'tcp',
  );
  const own = doors.filter(({ door, target }) => addresses.has(target.host) || hosts.some(({ name }) => name === door));
  return {
    // Any other address may be a balancer's or a NAT's, or that of a site elsewhere.
    entries: own.length > 0 ? own : doors,
    // A firewall can keep the internet out, and let the recorder's own machine in.
    sure: [...addresses].some(isLoopback) ? own.filter(({ from, door }) => from === door) : own,
  };
}
