// One request for a watched URL, on a new connection. Unlike an attempt of `trace`, it acts as a user's client does:
// it sends the URL's credentials, and so it stops at a certificate that is not trusted. A found URL has none.

import type { LookupAddress } from 'node:dns';
import { request } from 'node:http';
import { type Socket, connect, isIP } from 'node:net';
import { unescape } from 'node:querystring';
import { connect as connectTls } from 'node:tls';
import { type Greeting, greetingOf } from './greeting.js';
import { BODY_BYTES_MAX, GREETING_MS, redirection } from '@netreel/clone';
import type { Outcome } from './outcome.js';
import { type Target, shownLocation } from './targets.js';

/** `atMs` is when the server last showed life. */
export interface Reply extends Omit<Outcome, 'isUp' | 'greeting'> {
  /** Of an accepted connection. */
  readonly greeting?: Greeting | undefined;
  /** Why the certificate is not trusted, if the request went on in spite of that. */
  readonly distrust?: string | undefined;
  /** The server has greeted as one that counts handshakes without a login. */
  readonly isTouchy?: boolean;
  /** From the first SYN to its answer, which may be a refusal, and to the end of an answer in HTTP. */
  readonly times?: { readonly handshakeMs?: number | undefined; readonly answerMs?: number | undefined };
}

interface Progress {
  /** Notes what the reply is if nothing more happens. */
  reach(kind: Reply['kind'], details?: Partial<Reply>): void;
  end(kind: Reply['kind'], code?: string, greeting?: Greeting): void;
}

export const NOT_HTTP = 'not HTTP';

/** Allows for a lost SYN. A longer wait would hide short outages. */
const HANDSHAKE_MS = 2_500;
export const REQUEST_MS = 5_000;
/** A server that turns a client away closes within this time after its greeting. */
const PARTING_MS = 250;
const GREETING_BYTES_MAX = 1_024;
const HEADER_BYTES_MAX = 256 << 10;
/** The first bytes of SSH, of VNC, and of MySQL's packet 0: a handshake of its protocols, or an error. */
const TOUCHY_GREETING = /^(SSH-|RFB |.\0\0\0[\n\v\xff])/s;
const CONNECT_ERRORS: Readonly<Record<string, Reply['kind']>> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'closed',
  ETIMEDOUT: 'timed-out',
  // The recorder's own shortages say nothing of the server.
  EMFILE: 'unwatched',
  ENFILE: 'unwatched',
  ENOMEM: 'unwatched',
  ENOBUFS: 'unwatched',
};

/** `limitMs` is the wait for an answer or a greeting. */
export function requestOnce(
  target: Target,
  addresses: LookupAddress[],
  now: () => number,
  limitMs = target.address.scheme === 'tcp' ? GREETING_MS : REQUEST_MS,
): Promise<Reply> {
  const { scheme, host, port } = target.address;
  return new Promise((resolve) => {
    let reply: Reply = { atMs: now(), kind: 'timed-out', address: addresses[0]?.address };
    let startedMs = performance.now();
    let handshakeMs: number | undefined;
    const noteHandshake = (): void => {
      // The time for a second address includes the wait for the first.
      if ((socket.autoSelectFamilyAttemptedAddresses?.length ?? 1) === 1) handshakeMs = performance.now() - startedMs;
    };
    const socket = connect({
      host: target.via ?? host,
      port,
      autoSelectFamily: true,
      // Node.js gives an address up when it turns to the next, by default after 250 ms.
      autoSelectFamilyAttemptTimeout: HANDSHAKE_MS / 2,
      lookup: (_name, _options, done) => void setImmediate(() => done(null, addresses)),
    });
    socket.once('connectionAttempt', () => void (startedMs = performance.now()));
    const progress: Progress = {
      reach: (kind, details) => void (reply = { ...reply, kind, atMs: now(), ...details }),
      end: (kind, code, greeting) => {
        const answerMs = kind === 'answered' ? performance.now() - startedMs : undefined;
        resolve({ ...reply, kind, code, greeting, times: { handshakeMs, answerMs } });
        clearTimeout(timer);
        socket.destroy();
      },
    };
    const expire = (): void => progress.end(reply.kind);
    let timer = setTimeout(expire, HANDSHAKE_MS * Math.min(addresses.length, 2));
    const fail = (error: NodeJS.ErrnoException & { errors?: NodeJS.ErrnoException[] }): void => {
      const kinds = (error.errors ?? [error]).flatMap(({ code = '' }) => CONNECT_ERRORS[code] ?? []);
      if (reply.kind === 'timed-out' && kinds[0] === 'refused') noteHandshake();
      progress.end(reply.kind === 'timed-out' ? (kinds[0] ?? 'no-route') : 'closed');
    };
    socket.on('error', fail).once('connect', () => {
      noteHandshake();
      progress.reach(scheme === 'tcp' ? 'accepted' : 'silent', { address: socket.remoteAddress });
      clearTimeout(timer);
      if (scheme === 'tcp') return awaitGreeting(socket.off('error', fail), limitMs, progress);
      timer = setTimeout(expire, limitMs);
      if (scheme === 'http') get(socket, target, progress);
      else getOverTls(socket, target, progress);
    });
  });
}

function awaitGreeting(socket: Socket, limitMs: number, { reach, end }: Progress): void {
  let bytes = Buffer.alloc(0);
  const judge = (isClosed: boolean): void => {
    clearTimeout(timer);
    if (isClosed && bytes.length === 0) return end('closed');
    const greeting = greetingOf(bytes, isClosed);
    if (greeting.form === 'error') end('rejected', greeting.code);
    else end('accepted', undefined, greeting);
  };
  let timer = setTimeout(judge, limitMs, false);
  socket.on('data', (more: Buffer) => {
    if (bytes.length === 0) {
      clearTimeout(timer);
      timer = setTimeout(judge, PARTING_MS, false);
    }
    bytes = Buffer.concat([bytes, more]).subarray(0, GREETING_BYTES_MAX);
    reach('accepted', { isTouchy: TOUCHY_GREETING.test(bytes.toString('latin1', 0, 5)) });
    if (bytes.length === GREETING_BYTES_MAX) judge(false);
  });
  // An error is followed by `close`.
  socket.on('error', () => undefined).on('close', () => judge(true));
}

function getOverTls(socket: Socket, target: Target, progress: Progress): void {
  const { host } = target.address;
  const secure = connectTls({
    socket,
    host,
    rejectUnauthorized: !target.isFound,
    ...(!isIP(host) && { servername: host }),
  });
  secure.once('secureConnect', () => {
    if (!secure.authorized) progress.reach('silent', { distrust: String(secure.authorizationError) });
    get(secure, target, progress);
  });
  secure.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (code === 'ECONNRESET' || code === 'EPIPE') progress.end('closed');
    else progress.end(secure.authorizationError && !target.isFound ? 'untrusted' : 'tls-failed', code);
  });
}

/** A request with its own connection has no agent, and so no proxy. */
function get(stream: Socket, { url }: Target, { reach, end }: Progress): void {
  const path = url.pathname + url.search;
  const headers = { 'Host': url.host, 'User-Agent': 'netreel-watch', 'Accept': '*/*' };
  const auth = url.username || url.password ? unescape(`${url.username}:${url.password}`) : undefined;
  request({ createConnection: () => stream, path, headers, auth, maxHeaderSize: HEADER_BYTES_MAX }, (response) => {
    const {
      statusCode: status = 0,
      headers: { location },
    } = response;
    const isRedirect = status >= 300 && status < 400 && location !== undefined && URL.canParse(location, url.href);
    reach('stalled', { status, location: isRedirect ? shownLocation(new URL(location, url)) : undefined });
    let sizeBytes = 0;
    response.on('error', () => end('closed')).on('end', () => end('answered'));
    response.on('data', ({ length }: Buffer) => {
      sizeBytes += length;
      if (sizeBytes >= BODY_BYTES_MAX) end('answered');
    });
    // A browser would come back with the cookie.
    if (redirection(url.origin + path, response).looped && !response.headers['set-cookie']) end('looped');
    if (response.headers['content-type']?.startsWith('text/event-stream')) end('answered');
  })
    .on('error', ({ code }: NodeJS.ErrnoException) => end('closed', code?.startsWith('HPE_') ? NOT_HTTP : undefined))
    .end();
}
