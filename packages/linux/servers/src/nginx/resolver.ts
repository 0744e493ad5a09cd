// The names that nginx looks up while it runs: those in a `proxy_pass` with variables, and servers with `resolve`. Its
// resolver reads no hosts file and appends no search domain.

import type { Sys } from '@netreel/process';
import { type Connections, askServers, readResolvConf } from '@netreel/programs';
import { type Operation, SECOND, type SimTime } from '@netreel/sim';
import { type Address, DNS_PORT, formatAddress, isDnsName, parseAddress } from '@netreel/wire';
import type { Directive } from './configuration.js';
import type { DirectiveDoubts } from './doubts.js';
import { ignoredOf } from './ignored.js';
import { type Scope, inherited } from './routing.js';
import { type Peer, Upstream, spanOf } from './upstreams.js';

interface AddressRecord {
  readonly address: Address;
  readonly ttlSeconds: number;
}

const ASKING = { recursive: true, overTcp: false, takesTruncated: false, port: DNS_PORT };
/** nginx repeats a question after this time, until its `resolver_timeout` is over. */
const RESEND_NS = 5 * SECOND;
const DEFAULT_TIMEOUT_NS = 30 * SECOND;

const isNamed = ({ lookup, host }: Peer): boolean => lookup !== undefined && parseAddress(host) === undefined;
const keyOf = ({ lookup, host, port, weight, isBackup }: Peer): string => [lookup, host, port, weight, isBackup].join();

export class Resolver {
  private readonly answers = new Map<string, { readonly peers: readonly Peer[]; readonly until: SimTime }>();

  constructor(
    private readonly sys: Sys,
    private readonly connections: Connections,
    private readonly doubts: DirectiveDoubts,
  ) {}

  /** `found` gets `upstream` with a server for each address of such names, or an error message. */
  find(scope: Scope, upstream: Upstream, found: (upstream: Upstream | string) => void): void {
    const named = upstream.peers.filter(isNamed);
    if (named.length === 0) return found(upstream);
    const blocks = upstream.block ? [upstream.block, scope.at(-1)!] : scope;
    const [resolver] = inherited(blocks, 'resolver');
    if (resolver === undefined) return found(`no resolver defined to resolve ${named[0]!.host}`);
    this.doubts.resolved(resolver);
    const finish = (): void => {
      const peers = upstream.peers.flatMap((peer) =>
        isNamed(peer) ? (this.answers.get(keyOf(peer))?.peers ?? []) : peer,
      );
      found(peers.length > 0 ? new Upstream(peers) : `${named[0]!.host} could not be resolved`);
    };
    const due = named.filter((peer) => (this.answers.get(keyOf(peer))?.until ?? 0) <= this.sys.now());
    if (due.length === 0) return finish();
    this.sys.fork((own) => this.renew(own, blocks, due, finish), ['nginx'], { background: true });
  }

  /** The workers of a new configuration remember nothing. */
  forget(): void {
    this.answers.clear();
  }

  private *renew(sys: Sys, scope: Scope, due: readonly Peer[], finish: () => void): Operation<number> {
    const { answers } = this;
    const resolver = inherited(scope, 'resolver')[0]!;
    const patienceNs = spanOf(inherited(scope, 'resolver_timeout')[0]?.words[0]) ?? DEFAULT_TIMEOUT_NS;
    const validNs = spanOf(resolver.words.find((word) => word.startsWith('valid='))?.slice('valid='.length));
    for (const [key, { peers, until }] of answers) {
      if (peers[0]?.lookup === 'variable' && until <= sys.now()) answers.delete(key);
    }
    for (const peer of due) {
      const records = yield* recordsOf(sys, resolver, peer.host, patienceNs);
      // A server with `resolve` keeps its addresses while the name server fails.
      if (records === undefined) continue;
      const peers = records.map(({ address }) => ({ ...peer, host: formatAddress(address) }));
      const lastsNs = validNs ?? Math.min(...records.map(({ ttlSeconds }) => ttlSeconds)) * SECOND;
      if (peers.length === 0) answers.delete(keyOf(peer));
      else answers.set(keyOf(peer), { peers, until: sys.now() + lastsNs });
    }
    finish();
    this.connections.call();
    return 0;
  }
}

/** Undefined if the name server has failed. The container's own servers stand in for any but Docker's. */
function* recordsOf(
  sys: Sys,
  resolver: Directive,
  name: string,
  patienceNs: number,
): Operation<AddressRecord[] | undefined> {
  if (!isDnsName(name)) return [];
  const addresses =
    ignoredOf(resolver).length > 0
      ? readResolvConf(sys.files).servers
      : [parseAddress(resolver.words[0]!.split(':')[0]!)!];
  const servers = addresses.map((address) => ({ name: '', address }));
  const tries = { timeoutNs: Math.min(RESEND_NS, patienceNs), tries: Math.ceil(patienceNs / RESEND_NS) };
  const records: AddressRecord[] = [];
  for (const type of resolver.words.includes('ipv6=off') ? ['A'] : ['A', 'AAAA']) {
    const asked = yield* askServers(sys, servers, { ...ASKING, ...tries, name, type }, () => undefined);
    if ('failure' in asked) return undefined;
    const { rcode, answers } = asked.message;
    if (rcode !== 'NOERROR') return rcode === 'NXDOMAIN' ? records : undefined;
    records.push(...answers.flatMap((answer) => (answer.type === 'A' || answer.type === 'AAAA' ? answer : [])));
  }
  return records;
}
