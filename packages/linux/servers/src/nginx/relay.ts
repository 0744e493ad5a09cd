// One client's connection carried to a server of an upstream, or to the next one if that fails before it answers.

import type { Sys } from '@netreel/process';
import { NEVER, SECOND, type SimTime } from '@netreel/sim';
import type { Connection, Connections, Talk } from '@netreel/programs';
import { type Scope, inherited } from './routing.js';
import { type Peer, type Upstream, spanOf } from './upstreams.js';

export interface RelayRequest {
  readonly client: Connection;
  readonly scope: Scope;
  /** Whether what was sent may be sent again to another server. */
  readonly isIdempotent: boolean;
  /** Called with the first bytes of the answer. `servers` is the size of the upstream. */
  answered(bytes: Uint8Array, servers: number): void;
  /** Called for each server that is gone or silent before its answer. */
  lost(hasTimedOut: boolean, servers: number): void;
  failed(status: 502 | 504): void;
}

/** The buffer limit in each direction. A connection that exceeds it is closed. */
const BUFFER_BYTES_MAX = 64 * 1024 * 1024;

export class Relay implements Talk {
  /** The time at which the upstream server times out. */
  deadline: SimTime = NEVER;
  isOver = false;
  private upstream!: Upstream;
  private server: Connection | undefined;
  private peer: Peer | undefined;
  private readonly tried = new Set<Peer>();
  /** The bytes that the client has sent, kept for a retry until the answer begins. */
  private sent: Uint8Array[] | undefined = [];
  private sentBytes = 0;

  constructor(
    private readonly sys: Sys,
    private readonly connections: Connections,
    private readonly request: RelayRequest,
  ) {}

  /** A text says why there is no upstream. */
  start(upstream: Upstream | string): void {
    if (this.isOver) return;
    if (typeof upstream === 'string') {
      this.sys.stderr(`nginx: [error] ${upstream}\n`);
      return this.end(502);
    }
    this.upstream = upstream;
    this.connect();
  }

  /** Tries the next server; `status` is the answer if none is left. */
  private connect(status: 502 | 504 = 502): void {
    const peer = (this.peer = this.upstream.next(this.sys.now(), this.tried));
    if (peer === undefined) return this.end(status);
    this.tried.add(peer);
    this.connections.dial(peer.host, peer.port, this.after('proxy_connect_timeout'), (server) => {
      if (this.isOver) return undefined;
      if (typeof server === 'string') return void this.fail(`connect() failed (${server})`);
      this.server = server;
      server.socket.relays?.(this.request.client.socket);
      this.deadline = this.after('proxy_read_timeout');
      for (const bytes of this.sent!) server.send(bytes);
      return {
        receive: (bytes) => this.answer(bytes),
        closed: () => {
          if (this.server === server) this.fail('upstream prematurely closed connection');
        },
      };
    });
  }

  receive(bytes: Uint8Array): void {
    const copy = bytes.slice();
    this.sent?.push(copy);
    this.server?.send(copy);
    this.sentBytes = this.sent === undefined ? (this.server?.pendingBytes ?? 0) : this.sentBytes + bytes.length;
    if (this.sentBytes > BUFFER_BYTES_MAX) this.end();
  }

  closed(): void {
    this.isOver = true;
    this.leaveServer();
  }

  /** The server is gone or silent. Once it has begun to answer, that ends the exchange. */
  fail(reason: string): void {
    if (this.sent === undefined) return this.end();
    const peer = this.peer!;
    const mayRepeat = this.server === undefined || this.request.isIdempotent;
    const status = reason.includes('timed out') ? 504 : 502;
    this.request.lost(status === 504, this.upstream.peers.length);
    peer.fails++;
    peer.failedAt = this.sys.now();
    this.sys.stderr(`nginx: [error] ${reason}, upstream: "${peer.host}:${peer.port}"\n`);
    this.leaveServer();
    if (mayRepeat) this.connect(status);
    else this.end(status);
  }

  private answer(bytes: Uint8Array): void {
    if (this.sent !== undefined) this.request.answered(bytes, this.upstream.peers.length);
    this.sent = undefined;
    this.peer!.fails = 0;
    this.deadline = this.after('proxy_read_timeout');
    this.request.client.send(bytes.slice());
    if (this.request.client.pendingBytes > BUFFER_BYTES_MAX) this.end();
  }

  private end(status?: 502 | 504): void {
    if (status !== undefined) this.request.failed(status);
    this.closed();
    this.request.client.hangUp();
  }

  private leaveServer(): void {
    if (this.server?.isClosing === false) this.server.hangUp();
    this.server = undefined;
    this.deadline = NEVER;
  }

  private after(name: 'proxy_connect_timeout' | 'proxy_read_timeout'): SimTime {
    const { scope } = this.request;
    const isIdleStream = name === 'proxy_read_timeout' && scope.at(-1)!.name === 'stream';
    const given = spanOf(inherited(scope, isIdleStream ? 'proxy_timeout' : name)[0]?.words[0]);
    return Math.min(NEVER, this.sys.now() + (given ?? (isIdleStream ? 600 : 60) * SECOND));
  }
}
