// nginx with a configuration: its listeners, the requests on each connection, and reloads.

import type { TcpListener } from '@netreel/kernel';
import { type Sys, bytesOf, errnoNumber, textOf } from '@netreel/process';
import { NEVER, type Operation, type SimTime } from '@netreel/sim';
import { formatAddress, mappedIpv4 } from '@netreel/wire';
import {
  HEAD_MAX,
  type HttpReply,
  type HttpRequest,
  readHead,
  written,
  type Connection,
  type ConnectionService,
  Connections,
  type Talk,
  errorText,
} from '@netreel/programs';
import { reportIgnored } from '../ignored.js';
import { formatBinding, openListener } from '../listening.js';
import { readConfiguration } from './configuration.js';
import { DirectiveDoubts } from './doubts.js';
import { Handler } from './handler.js';
import { ignoredDirectives } from './ignored.js';
import { type Listener, bindingsOf, listenersFor, listenersOf } from './listen.js';
import { Relay, type RelayRequest } from './relay.js';
import { Resolver } from './resolver.js';
import { inherited } from './routing.js';
import { type Site, statusLine } from './site.js';
import { type Upstream, resolveUpstreams, upstreamOfVariable } from './upstreams.js';

interface Loaded {
  readonly listeners: readonly Listener[];
  readonly upstreams: ReadonlyMap<string, Upstream>;
}

/** Returns an error message if the configuration is invalid. */
export function* loadConfiguration(sys: Sys, file: string): Operation<Loaded | string> {
  const configuration = readConfiguration(sys, file);
  if (typeof configuration === 'string') return configuration;
  reportIgnored(sys, 'nginx', ignoredDirectives(configuration));
  const listeners = yield* listenersOf(sys, configuration);
  if (typeof listeners === 'string') return listeners;
  const upstreams = yield* resolveUpstreams(sys, configuration);
  return typeof upstreams === 'string' ? upstreams : { listeners, upstreams };
}

export class ConfiguredServer implements ConnectionService {
  readonly isExhausted = false;
  private readonly connections: Connections;
  /** By address and port. */
  private sockets = new Map<string, TcpListener>();
  private readonly relays = new Set<Relay>();
  private readonly doubts: DirectiveDoubts;
  private readonly resolver: Resolver;

  constructor(
    private readonly sys: Sys,
    private readonly site: Site,
    private loaded: Loaded,
  ) {
    this.connections = new Connections(sys, this);
    this.doubts = new DirectiveDoubts(
      sys,
      () =>
        this.relays
          .values()
          .filter(({ isOver }) => !isOver)
          .toArray().length,
    );
    this.resolver = new Resolver(sys, this.connections, this.doubts);
  }

  /** Serves until it is stopped. Returns an error message if it cannot start. */
  *run(file: string): Operation<string | undefined> {
    const refused = this.adopt(this.loaded);
    if (refused !== undefined) return refused;
    this.connections.stopOn(['SIGQUIT', 'SIGTERM', 'SIGINT']);
    this.sys.catchSignal('SIGUSR1', () => undefined);
    this.sys.catchSignal('SIGHUP', () => this.sys.fork((child) => this.reload(child, file), ['nginx']));
    yield* this.connections.serve();
    return undefined;
  }

  /** A configuration with a mistake leaves the last one in force. */
  private *reload(child: Sys, file: string): Operation<number> {
    const loaded = yield* loadConfiguration(child, file);
    const flaw = typeof loaded === 'string' ? loaded : this.adopt(loaded);
    if (flaw !== undefined) child.stderr(`nginx: [emerg] ${flaw}\n`);
    return 0;
  }

  /** The new sockets are bound before the old ones close, so a reload cannot narrow a port's wildcard. */
  private adopt(loaded: Loaded): string | undefined {
    const { sys, connections, sockets: old } = this;
    const sockets = new Map<string, TcpListener>();
    for (const binding of bindingsOf(loaded.listeners)) {
      const name = formatBinding(binding);
      const socket = old.get(name) ?? openListener(sys, binding);
      if (typeof socket === 'string') {
        for (const [each, opened] of sockets) if (!old.has(each)) opened.close();
        return `bind() to ${name} failed (${errnoNumber(socket)}: ${errorText(socket)})`;
      }
      sockets.set(name, socket);
    }
    for (const [name, socket] of sockets) if (!old.has(name)) connections.acceptFrom(socket);
    for (const [name, socket] of old) if (!sockets.has(name)) connections.closeListener(socket);
    this.sockets = sockets;
    this.loaded = loaded;
    this.resolver.forget();
    return undefined;
  }

  goOn(): SimTime {
    let next = NEVER;
    for (const relay of this.relays) {
      if (relay.deadline <= this.sys.now()) relay.fail('upstream timed out');
      if (relay.isOver) this.relays.delete(relay);
      next = Math.min(next, relay.deadline);
    }
    return next;
  }

  open(client: Connection, port: number): Talk {
    const { localAddress } = client.socket;
    const address = typeof localAddress === 'string' ? (mappedIpv4(localAddress) ?? localAddress) : localAddress;
    const listeners = listenersFor(this.loaded.listeners, address, port);
    const scope = listeners[0]?.scope;
    if (scope === undefined) client.hangUp();
    for (const { words } of listeners) this.doubts.accepted(words);
    if (scope?.at(-1)!.name !== 'stream') return this.httpTalk(client, listeners);
    this.doubts.requested(scope);
    return this.relay(inherited(scope, 'proxy_pass')[0]?.words[0] ?? '', {
      client,
      scope,
      isIdempotent: false,
      answered: () => undefined,
      failed: () => undefined,
    });
  }

  private relay(authority: string, request: Omit<RelayRequest, 'lost'>): Relay {
    const { scope } = request;
    const upstream = this.loaded.upstreams.get(authority) ?? upstreamOfVariable(authority);
    this.doubts.passed(upstream);
    const relay = new Relay(this.sys, this.connections, {
      ...request,
      answered: (bytes, servers) => {
        this.doubts.answered(scope, statusOf(bytes), servers);
        request.answered(bytes, servers);
      },
      lost: (hasTimedOut, servers) => this.doubts.failed(scope, servers, hasTimedOut),
      failed: (status) => {
        this.doubts.answered(scope, status);
        request.failed(status);
      },
    });
    this.relays.add(relay);
    this.resolver.find(scope, upstream, (found) => relay.start(found));
    return relay;
  }

  /** Reads heads only. A body is skipped, or belongs to the relay that takes the connection over. */
  private httpTalk(client: Connection, listeners: readonly Listener[]): Talk {
    let buffer: Uint8Array = new Uint8Array(0);
    let skipBytes = 0;
    let relay: Relay | undefined;
    let heardAt = this.sys.now();
    let isKeptAlive = false;
    const receive = (bytes: Uint8Array): void => {
      if (relay !== undefined) return relay.receive(bytes);
      const isWithinRequest = !isKeptAlive || buffer.length > 0 || skipBytes > 0;
      if (listeners[0]) this.doubts.waited(listeners[0].scope, this.sys.now() - heardAt, isWithinRequest);
      heardAt = this.sys.now();
      buffer = Uint8Array.from([...buffer, ...bytes]);
      while (!client.isClosing && relay === undefined) {
        [buffer, skipBytes] = [buffer.subarray(skipBytes), Math.max(0, skipBytes - buffer.length)];
        const end = headLength(buffer);
        if (end === 0 && buffer.length <= HEAD_MAX) return;
        const request = readHead(textOf(buffer.subarray(0, end)).trim());
        if (request === undefined) return this.reply(client, undefined, this.site.failure(400));
        buffer = buffer.subarray(end);
        skipBytes = Math.max(0, Number(request.field('content-length')) || 0);
        relay = this.take(client, listeners, request);
        isKeptAlive = true;
      }
      relay?.receive(buffer);
    };
    return { receive, closed: () => relay?.closed() };
  }

  private take(client: Connection, listeners: readonly Listener[], request: HttpRequest): Relay | undefined {
    const { sys, site } = this;
    const address = formatAddress(client.socket.remoteAddress);
    const handler = new Handler(sys, site, listeners, request, address, this.doubts);
    const outcome = handler.handle();
    if ('status' in outcome) {
      this.doubts.answered(handler.scope, outcome.status);
      return void this.reply(client, request, outcome);
    }
    const relay = this.relay(outcome.authority, {
      client,
      scope: outcome.scope,
      isIdempotent: !['POST', 'PATCH', 'LOCK'].includes(request.method),
      answered: (bytes) => site.log(address, request.line, statusOf(bytes)),
      failed: (status) => this.reply(client, request, site.failure(status)),
    });
    relay.receive(bytesOf(outcome.head));
    return relay;
  }

  private reply(client: Connection, request: HttpRequest | undefined, reply: HttpReply): void {
    this.site.log(formatAddress(client.socket.remoteAddress), request?.line ?? '', reply.status);
    client.send(bytesOf(written(reply, request, statusLine)));
    if (reply.close) client.hangUp();
  }
}

/** Of the first bytes of an answer; 0 if they have none. */
const statusOf = (bytes: Uint8Array): number => Number(String.fromCharCode(...bytes.subarray(9, 12))) || 0;

const LF = 10;
const CR = 13;

/** The length of the head including its empty line; 0 while it is incomplete. */
function headLength(bytes: Uint8Array): number {
  return bytes.findIndex((byte, at) => byte === LF && bytes[at - (bytes[at - 1] === CR ? 2 : 1)] === LF) + 1;
}
