// The servers behind nginx. Without `resolve`, their names are looked up once, when the configuration is loaded.

import type { Sys } from '@netreel/process';
import { type Operation, SECOND, type SimTime } from '@netreel/sim';
import { formatAddress } from '@netreel/wire';
import { nextByWeight } from '../proxy/round-robin.js';
import { resolveAtStart } from '../proxy/start-up.js';
import { type Directive, named } from './configuration.js';

/** FastCGI and uwsgi servers are stand-ins here, which speak HTTP. */
export const PASSES = ['proxy_pass', 'fastcgi_pass', 'uwsgi_pass'];

export interface Peer {
  readonly host: string;
  readonly port: number;
  readonly weight: number;
  readonly isBackup: boolean;
  readonly failsMax: number;
  readonly failTimeoutNs: number;
  /** Why its name is looked up while nginx runs. */
  readonly lookup?: 'variable' | 'resolve';
  credit: number;
  fails: number;
  failedAt: SimTime;
}

export class Upstream {
  /** `block` is its directive `upstream`. */
  constructor(
    readonly peers: readonly Peer[],
    readonly block?: Directive,
  ) {}

  /** Smooth weighted round robin over the peers that have not failed lately. A single peer is always tried. */
  next(now: SimTime, tried: ReadonlySet<Peer>): Peer | undefined {
    const live = this.peers.filter(
      (peer) =>
        !tried.has(peer)
        && (this.peers.length === 1
          || peer.failsMax === 0
          || peer.fails < peer.failsMax
          || now - peer.failedAt > peer.failTimeoutNs),
    );
    const group = live.every(({ isBackup }) => isBackup) ? live : live.filter(({ isBackup }) => !isBackup);
    return nextByWeight(group);
  }
}

/** `HOST[:PORT]` with the options of a `server` line. */
function peerOf([address = '', ...options]: readonly string[]): Peer {
  const [, host = '', port = '80'] = /^\[?([^]*?)\]?(?::(\d+))?$/.exec(address)!;
  const option = (name: string): string | undefined =>
    options.find((each) => each.startsWith(`${name}=`))?.split('=')[1];
  return {
    host,
    port: Number(port),
    weight: Number(option('weight')) || 1,
    isBackup: options.includes('backup'),
    failsMax: Number(option('max_fails') ?? 1),
    failTimeoutNs: spanOf(option('fail_timeout')) ?? 10 * SECOND,
    ...(options.includes('resolve') && { lookup: 'resolve' }),
    credit: 0,
    fails: 0,
    failedAt: 0,
  };
}

/** The server that a variable names. Its failures count for one request only. */
export const upstreamOfVariable = (authority: string): Upstream =>
  new Upstream([{ ...peerOf([authority]), failsMax: 0, lookup: 'variable' }]);

const UNITS: Readonly<Record<string, number>> = { 'ms': 0.001, '': 1, 's': 1, 'm': 60, 'h': 3600, 'd': 86_400 };

export function spanOf(text = ''): number | undefined {
  const [, count, unit = ''] = /^(\d{1,6})(ms|[smhd])?$/.exec(text) ?? [];
  return count === undefined ? undefined : Math.round(Number(count) * UNITS[unit]! * SECOND);
}

/** `http://app:80/v1/` as `app:80` and `/v1/`. */
export function splitTarget(target: string): readonly [authority: string, path: string] {
  const [, authority, path] = /^(?:\w+:\/\/)?([^/]*)([^]*)$/.exec(target)!;
  return [authority!, path!];
}

/** The upstreams by their name in `proxy_pass`, or an error message if a host does not resolve. */
export function* resolveUpstreams(
  sys: Sys,
  configuration: readonly Directive[],
): Operation<ReadonlyMap<string, Upstream> | string> {
  const all = flattened(configuration);
  const blocks = new Map(named(all, 'upstream').map((each) => [each.words[0] ?? '', each]));
  const groups = new Map(blocks.entries().map(([name, { block }]) => [name, named(block, 'server')]));
  for (const pass of all.filter(({ name }) => PASSES.includes(name))) {
    const [authority] = splitTarget(pass.words[0] ?? '');
    if (groups.has(authority) || pass.words[0]?.includes('$') === true) continue;
    groups.set(authority, [{ ...pass, words: [authority] }]);
  }
  const upstreams = new Map<string, Upstream>();
  for (const [name, servers] of groups) {
    const peers: Peer[] = [];
    for (const { words, place } of servers.filter((server) => !server.words.includes('down'))) {
      const peer = peerOf(words);
      const found = peer.lookup ? undefined : yield* resolveAtStart(sys, peer.host);
      // A lab cannot resolve internet names, so those fail each request and not the start.
      if (found?.ok === false && !/[.:]/.test(peer.host)) {
        return `host not found in upstream "${peer.host}" in ${place}`;
      }
      for (const host of found?.ok === true ? found.addresses.map(formatAddress) : [peer.host]) {
        peers.push({ ...peer, host });
      }
    }
    upstreams.set(name, new Upstream(peers, blocks.get(name)));
  }
  return upstreams;
}

function flattened(block: readonly Directive[]): readonly Directive[] {
  return block.flatMap((directive) => [directive, ...flattened(directive.block)]);
}
