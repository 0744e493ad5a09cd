// `dns.Resolver` and `dns.resolve*`: the questions that c-ares asks of name servers. Errors have its names.

import type { Sys } from '@netreel/process';
import { askServers, nameInHosts, readResolvConf, reverseName } from '@netreel/programs';
import { MILLISECOND, type Operation } from '@netreel/sim';
import {
  type Address,
  DNS_PORT,
  type DnsAnswer,
  formatAddress,
  isDnsName,
  parseAddress,
  readDnsAnswers,
} from '@netreel/wire';
import type { Foreign } from '../internals/foreign.js';
import { beside } from '../process/beside.js';
import type { NodeProcess } from '../process/node-process.js';
import { RECORD_TYPES, resultOf } from './dns-records.js';
import { nothing } from './maker.js';

export interface LookUpRequest {
  oncomplete(error: number | string | null, ...answers: unknown[]): void;
}

interface Server {
  readonly address: Address;
  readonly port: number;
}
/** The records of an answer, or an error. */
type Outcome = readonly DnsAnswer[] | string;

/** The first try waits so long, and each round over the servers twice as long as the one before. */
const TIMEOUT_MS = { usual: 2000, least: 250, most: 5000 };
const ERRORS = {
  FORMERR: 'EFORMERR',
  SERVFAIL: 'ESERVFAIL',
  NXDOMAIN: 'ENOTFOUND',
  NOTIMP: 'ENOTIMP',
  REFUSED: 'EREFUSED',
} as const;
/** Statuses of `setServers`. */
const BAD_STRING = 17;
const QUERIES_PENDING = -1000;
/** A wait of 2^20 times the first one outlasts any run. */
const DOUBLINGS_MAX = 20;

class Resolver {
  readonly #node: NodeProcess;
  readonly #firstTimeoutMs: number;
  readonly #tries: number;
  readonly #longestTimeoutMs: number;
  #servers: readonly Server[] | undefined = undefined;
  #localAddresses: readonly Address[] = [];
  /** What cancels each query that is under way. */
  readonly #pending = new Set<() => void>();

  constructor(node: NodeProcess, timeoutMs: number, tries: number, longestTimeoutMs: number) {
    this.#node = node;
    this.#firstTimeoutMs =
      timeoutMs < 0
        ? TIMEOUT_MS.usual
        : Math.min(Math.max(timeoutMs, TIMEOUT_MS.least), longestTimeoutMs || TIMEOUT_MS.most);
    this.#tries = tries;
    this.#longestTimeoutMs = longestTimeoutMs || Infinity;
  }

  get #currentServers(): readonly Server[] {
    return (
      this.#servers ?? readResolvConf(this.#node.sys.files).servers.map((address) => ({ address, port: DNS_PORT }))
    );
  }

  getServers(): Foreign {
    const { realm } = this.#node;
    return realm.array(this.#currentServers.map(({ address, port }) => realm.array([formatAddress(address), port])));
  }

  setServers(given: readonly (readonly [family: number, address: string, port: number])[]): number {
    if (this.#pending.size > 0) return QUERIES_PENDING;
    const servers: Server[] = [];
    for (const [, text, port] of given) {
      const address = parseAddress(text);
      if (address === undefined) return BAD_STRING;
      servers.push({ address, port: port & 0xffff || DNS_PORT });
    }
    this.#servers = servers;
    return 0;
  }

  setLocalAddress(first: string, second?: string): void {
    const invalid = (message: string): Foreign =>
      Object.assign(new this.#node.realm.global['TypeError']!(message), { code: 'ERR_INVALID_ARG_VALUE' });
    const addresses = (second === undefined ? [first] : [first, second]).map((text) => parseAddress(text));
    if (!addresses.every((address) => address !== undefined)) throw invalid('Invalid IP address.');
    if (typeof addresses[0] === typeof addresses[1]) {
      throw invalid(`Cannot specify two ${typeof addresses[0] === 'number' ? 'IPv4' : 'IPv6'} addresses.`);
    }
    this.#localAddresses = addresses;
  }

  cancel(): void {
    for (const cancel of this.#pending) cancel();
  }

  getHostByAddr(request: LookUpRequest, text: string): number {
    const { loop, realm, sys } = this.#node;
    const address = parseAddress(text);
    if (address === undefined) return realm.uv['UV_EINVAL']!;
    const known = nameInHosts(sys.files, address);
    if (known !== undefined) {
      loop.complete(() => request.oncomplete(null, realm.array([known])));
      return 0;
    }
    const oncomplete: LookUpRequest['oncomplete'] = (error, names) =>
      request.oncomplete(error === null || error === 'ECANCELLED' ? error : 'ENOTFOUND', names);
    return this.query({ oncomplete }, reverseName(address), 'PTR');
  }

  query(request: LookUpRequest, name: string, type: string): number {
    const node = this.#node;
    const finish = (outcome: Outcome): void => {
      const result = typeof outcome === 'string' ? outcome : resultOf(node.realm, type, outcome);
      if (typeof result === 'string') request.oncomplete(result);
      else request.oncomplete(null, ...result);
    };
    const cancel = (): void => {
      this.#pending.delete(cancel);
      stop('ECANCELLED');
    };
    this.#pending.add(cancel);
    const stop = beside<Outcome>(
      node,
      (sys) => this.#ask(sys, name || '.', type),
      (outcome) => {
        this.#pending.delete(cancel);
        finish(outcome);
      },
    );
    return 0;
  }

  *#ask(sys: Sys, name: string, type: string): Operation<Outcome> {
    if (!isDnsName(name)) return 'EBADNAME';
    // RFC 7686, section 2.
    if (/\.onion\.?$/i.test(name)) return 'ENOTFOUND';
    const servers = this.#currentServers;
    let error = 'ENOSERVER';
    for (let round = 0; round < this.#tries && servers.length > 0; round++) {
      const timeoutMs = Math.min(this.#firstTimeoutMs * 2 ** Math.min(round, DOUBLINGS_MAX), this.#longestTimeoutMs);
      for (const server of servers) {
        const outcome = yield* this.#askOnce(sys, server, name, type, timeoutMs * MILLISECOND);
        if (outcome !== 'ETIMEOUT' && outcome !== 'ECONNREFUSED') return outcome;
        error = outcome;
      }
      if (sys.usesProcessor(1)) break;
    }
    return error;
  }

  *#askOnce(sys: Sys, { address, port }: Server, name: string, type: string, timeoutNs: number): Operation<Outcome> {
    const local = this.#localAddresses.find((each) => typeof each === typeof address);
    const sockets: { close(): void }[] = [];
    const opened = <S extends ReturnType<Sys['udpSocket' | 'tcpSocket']>>(socket: S): S => {
      if (local !== undefined) socket.bind(local, 0);
      sockets.push(socket);
      return socket;
    };
    const own = Object.create(sys, {
      udpSocket: { value: () => opened(sys.udpSocket()) },
      tcpSocket: { value: () => opened(sys.tcpSocket()) },
    }) as Sys;
    const deadline = sys.now() + timeoutNs;
    try {
      const asking = { name, type, port, timeoutNs, tries: 1, recursive: true, overTcp: false, takesTruncated: false };
      const reply = yield* askServers(own, [{ name: '', address }], asking, nothing);
      if ('failure' in reply) return sys.now() >= deadline ? 'ETIMEOUT' : 'ECONNREFUSED';
      const { rcode } = reply.message;
      return rcode === 'NOERROR' ? readDnsAnswers(reply.payload) : ERRORS[rcode];
    } finally {
      // A query that is cancelled leaves its sockets behind.
      for (const socket of sockets) {
        socket.close();
        sys.disown(socket);
      }
    }
  }
}

for (const type of RECORD_TYPES) {
  Object.defineProperty(Resolver.prototype, `query${type[0]}${type.slice(1).toLowerCase()}`, {
    value(this: Resolver, request: LookUpRequest, name: string) {
      return this.query(request, name, type);
    },
  });
}

/** `ChannelWrap` of one program. */
export function resolverClass(node: NodeProcess): unknown {
  return class ChannelWrap extends Resolver {
    constructor(timeoutMs: number, tries: number, longestTimeoutMs: number) {
      super(node, timeoutMs, tries, longestTimeoutMs);
    }
  };
}
