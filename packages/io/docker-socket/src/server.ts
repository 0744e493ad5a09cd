// A Docker socket: listens, reads requests, hands them to an engine and its answers back.

import { chmodSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { Duplex } from 'node:stream';
import type { AddressInfo, Socket } from 'node:net';
import { type ApiAnswer, type ApiRequest, type BodyFlaw, type EngineDoor, type Target, engineHeaders,
  isHijack, readTarget } from '@netreel/docker-api';
import type { EngineProfile } from '@netreel/sim';
import { isSameOrigin } from '@netreel/text';
import { HttpAnswer } from './answer.js';
import { type Body, type StoreImages, readBody } from './body.js';
import { HijackedAnswer } from './hijack.js';
import { refuse, refuseBytes, refuseRequest, refuseVerb } from './no-http.js';
import { siteOf } from './site.js';
import { StreamDecoder } from './stream-decoder.js';

/** Where a socket is: a path, or a port. Beyond loopback a port is for clients with a certificate only. */
export type Place =
  | { readonly path: string }
  | { readonly host: string; readonly port: number; readonly tls?: TlsFiles; readonly advertised?: string };

/** PEM texts. */
export interface TlsFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

const SOCKET_MODE = 0o660;
/** As much as Go's server takes. */
const HEADERS_BYTES_MAX = 1024 * 1024;
const METHODS: readonly string[] = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE'];
const FOREIGN: ApiAnswer = { status: 403,
  body: { message: "the request's Host or Origin is not this lab's; address it as localhost or by an IP address" } };

export class DockerSocket {
  /** Takes the archives of `docker load` in a lab with real images. */
  storeImages: StoreImages | undefined;
  private readonly connections = new Set<Socket>();
  /** Whose body is being read, and of which request. */
  private readonly reading = new Map<Duplex, string>();

  private constructor(private readonly server: Server, private readonly place: Place, private readonly door: EngineDoor,
    private readonly profile: () => EngineProfile) {}

  /** `profile` is asked for each request: an upgrade changes it. */
  static async listen(place: Place, door: EngineDoor, profile: () => EngineProfile): Promise<DockerSocket> {
    const settings = { maxHeaderSize: HEADERS_BYTES_MAX, requestTimeout: 0, keepAliveTimeout: 0,
      requireHostHeader: false, shouldUpgradeCallback: isStreamRequest };
    const server = 'tls' in place && place.tls !== undefined
      ? createTlsServer({ ...settings, ...place.tls, requestCert: true, rejectUnauthorized: true })
        // docker closes its side of an attached stream and keeps reading. Plain HTTP servers allow that by default.
        .on('secureConnection', (socket) => { socket.allowHalfOpen = true; })
      : createServer(settings);
    // Who asks by `nc -U` closes its side at once, and is answered. Node has this setting, its types do not.
    Object.assign(server, { httpAllowHalfOpen: true });
    const socket = new DockerSocket(server, place, door, profile);
    socket.attend();
    await socket.open();
    return socket;
  }

  /** The port, when it listens on one. */
  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  /** Hangs up on everybody and goes. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => { this.server.close(() => resolve()); });
    this.hangUp();
    await closed;
    if ('path' in this.place) rmSync(this.place.path, { force: true });
  }

  /** Ends all connections, and goes on listening. */
  hangUp(): void {
    for (const connection of this.connections) connection.destroy();
  }

  private attend(): void {
    const { server } = this;
    server.on('connection', (connection: Socket) => {
      this.connections.add(connection);
      connection.on('close', () => this.connections.delete(connection));
    });
    server.on('request', (request, response) => { void this.answer(request, response); });
    server.on('upgrade', (request, connection, head) => { void this.upgrade(request, connection, head); });
    server.on('connect', (_request, connection) => refuseVerb(connection));
    // A body that is waited for may come.
    server.on('checkContinue', (request, response) => {
      response.writeContinue();
      void this.answer(request, response);
    });
    server.on('clientError', (error: NodeJS.ErrnoException, connection: Duplex) =>
      refuseBytes(error, connection, this.reading.get(connection)));
  }

  private async open(): Promise<void> {
    const { place, server } = this;
    if ('path' in place) rmSync(place.path, { force: true });
    // Never open to others, not even for a moment. The socket is made by the call itself: whatever else this process
    // writes meanwhile, or listens at, has the mask that it should have.
    const mask = process.umask(0o777 & ~SOCKET_MODE);
    let listening: Promise<void>;
    try {
      listening = new Promise<void>((resolve, reject) => {
        server.once('error', reject);
        server.listen('path' in place ? place.path : { host: place.host, port: place.port }, () => {
          server.removeListener('error', reject);
          resolve();
        });
      });
    } finally {
      process.umask(mask);
    }
    await listening;
    if ('path' in place) chmodSync(place.path, SOCKET_MODE);
  }

  /** No browser reaches a Unix socket. */
  private isForeign({ headers }: IncomingMessage): boolean {
    const { place } = this;
    return !('path' in place) && !isSameOrigin(headers, siteOf(place.tls !== undefined, place.advertised));
  }

  private headersFor({ headers }: IncomingMessage): { readonly [name: string]: string } {
    return engineHeaders(this.profile(), headers['user-agent']);
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    for (const [name, value] of Object.entries(this.headersFor(request))) response.setHeader(name, value);
    const target = this.targetOf(request, response);
    if (target === undefined) return;
    const answer = new HttpAnswer(response, target.path);
    const hijacks = isHijack(request.method!, target.path);
    if (hijacks && target.path.startsWith('/containers/')) {
      // The old way: no word of an upgrade. The body is input all the same; the answer ends with the connection.
      this.takeOver(request, response, target);
      return;
    }
    this.reading.set(request.socket, target.path);
    const body = await readBody(request, target.path, this.storeImages);
    this.reading.delete(request.socket);
    if (body === undefined) return;
    if (isFlaw(body)) {
      answer.answered({ status: body.status, body: { message: body.message } });
      return;
    }
    if (hijacks) response.shouldKeepAlive = false;
    const call = this.door.call(requestOf(request, target, body), answer);
    response.on('close', () => { if (!response.writableFinished) call.abandon(); });
    response.on('error', () => response.destroy());
  }

  private targetOf(request: IncomingMessage, response: ServerResponse): Target | undefined {
    if (refuseRequest(request, response)) return undefined;
    if (this.isForeign(request)) {
      response.shouldKeepAlive = false;
      new HttpAnswer(response, '').answered(FOREIGN);
      return undefined;
    }
    if (request.method === 'OPTIONS' && request.url === '*') {
      response.writeHead(200, { 'Content-Length': 0 });
      response.end();
      return undefined;
    }
    const target = readTarget(request.url!, this.profile());
    if (!('status' in target)) {
      if (METHODS.includes(request.method!)) return target;
      if (request.method === 'OPTIONS') {
        response.writeHead(200, { 'Content-Length': 0 });
        response.end();
        return undefined;
      }
      new HttpAnswer(response, '').answered({ status: 404, body: { message: 'page not found' } });
    } else if (target.status === 301) {
      response.writeHead(301, { Location: target.location, 'Content-Length': 0 });
      response.end();
    } else if (!('message' in target)) {
      refuse(response, 400);
    } else {
      this.refuseAsEngine(response, { status: target.status, body: { message: target.message } });
    }
    request.resume();
    return undefined;
  }

  /** Docker says so, not its socket: where no engine is behind that, nobody says anything. */
  private refuseAsEngine(response: ServerResponse, refusal: ApiAnswer): void {
    const answer = new HttpAnswer(response, '');
    this.door.call({ method: 'GET', path: '/_ping', query: {}, body: null }, { begun: () => undefined,
      piece: () => undefined, answered: () => answer.answered(refusal), lost: () => answer.lost() });
  }

  private takeOver(request: IncomingMessage, response: ServerResponse, target: Target): void {
    response.shouldKeepAlive = false;
    response.useChunkedEncodingByDefault = false;
    const answer = new HttpAnswer(response, target.path);
    const call = this.door.call(requestOf(request, target, { body: null }), answer);
    const decoder = new StreamDecoder((text) => { if (!response.destroyed) call.given(text); });
    request.on('data', (bytes: Buffer) => decoder.write(bytes)).on('end', () => decoder.flush());
    const framed = ['transfer-encoding', 'content-length'].some((name) => request.headers[name] !== undefined);
    // Without a framed body the client may still send, or only listen: its input is open until it goes.
    request.on('end', () => { if (framed) call.inputEnded(); });
    response.on('close', () => { if (!response.writableFinished) call.abandon(); });
    response.on('error', () => response.destroy());
  }

  private async upgrade(request: IncomingMessage, connection: Duplex, head: Buffer): Promise<void> {
    const answer = new HijackedAnswer(connection, this.headersFor(request), true);
    const target = readTarget(request.url!, this.profile());
    connection.on('error', () => connection.destroy());
    if (this.isForeign(request)) {
      answer.answered(FOREIGN);
      return;
    }
    if ('status' in target || !isHijack(request.method!, target.path)) {
      const message = 'message' in target ? target.message : 'page not found';
      answer.answered({ status: 'message' in target ? 400 : 404, body: { message } });
      return;
    }
    // The stream begins after the request's body, which only the start of an exec uses.
    const isAttach = target.path.startsWith('/containers/');
    const body = isAttach ? { body: null } : await readBody(request, target.path);
    if (body === undefined) connection.destroy();
    else if (isFlaw(body)) answer.answered({ status: body.status, body: { message: body.message } });
    else answer.listenFor(this.door.call(requestOf(request, target, body), answer), head);
  }
}

/** Other offers of a protocol are left aside: Java's client offers HTTP/2 each time. */
function isStreamRequest({ method, url }: IncomingMessage): boolean {
  return isHijack(method!, url!.replace(/\?.*$/, '').replace(/^\/v[0-9.]+(?=\/)/, ''));
}

function requestOf(request: IncomingMessage, target: Target, body: Body): ApiRequest {
  const { path, query, version, repeated } = target;
  const counted = query['since'] !== undefined || query['until'] !== undefined;
  return { method: request.method as ApiRequest['method'], path, query, ...body,
    ...(counted ? { sentAtMs: Date.now() } : {}),
    ...(version === '' ? {} : { version }), ...(Object.keys(repeated).length === 0 ? {} : { repeated }) };
}

function isFlaw(body: Body | BodyFlaw): body is BodyFlaw {
  return 'status' in body;
}
