// The names in a `proxy_pass` with variables, which nginx looks up for a request and then remembers.

import type { Sys } from '@netreel/process';
import { type Connections, EMBEDDED_TTL_SECONDS, resolve } from '@netreel/programs';
import { SECOND, type SimTime } from '@netreel/sim';
import { formatAddress, parseAddress } from '@netreel/wire';
import type { DirectiveDoubts } from './doubts.js';
import { type Scope, inherited } from './routing.js';
import { type Peer, Upstream, spanOf } from './upstreams.js';

export class Resolver {
  /** By host and port. */
  private readonly answers = new Map<string, { readonly upstream: Upstream; readonly until: SimTime }>();

  constructor(
    private readonly sys: Sys,
    private readonly connections: Connections,
    private readonly doubts: DirectiveDoubts,
  ) {}

  /** `found` gets a server for each address of `peer`, or an error message. */
  find(scope: Scope, peer: Peer, found: (upstream: Upstream | string) => void): void {
    const { sys, answers, connections } = this;
    if (parseAddress(peer.host) !== undefined) return found(new Upstream([peer]));
    const [directive] = inherited(scope, 'resolver');
    if (directive === undefined) return found(`no resolver defined to resolve ${peer.host}`);
    this.doubts.resolved(directive);
    const key = `${peer.host} ${peer.port}`;
    const known = answers.get(key);
    if (known !== undefined && sys.now() < known.until) return found(known.upstream);
    const valid = directive.words.find((word) => word.startsWith('valid='))?.slice('valid='.length);
    const validNs = spanOf(valid) ?? EMBEDDED_TTL_SECONDS * SECOND;
    sys.fork(
      function* (own) {
        const name = yield* resolve(own, peer.host, directive.words.includes('ipv6=off') ? 'inet' : 'any');
        if (name.ok) {
          // Failures count for one request only.
          const peers = name.addresses.map((address) => ({ ...peer, host: formatAddress(address), failsMax: 0 }));
          answers.set(key, { upstream: new Upstream(peers), until: own.now() + validNs });
        }
        found(name.ok ? answers.get(key)!.upstream : `${peer.host} could not be resolved`);
        connections.call();
        return 0;
      },
      ['nginx'],
      { background: true },
    );
  }

  /** The workers of a new configuration remember nothing. */
  forget(): void {
    this.answers.clear();
  }
}
