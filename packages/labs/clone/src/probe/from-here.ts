// An attempt from the user's own machine, which need not have the programs of a Linux server.

import { execFile } from 'node:child_process';
import { type IncomingMessage, request } from 'node:http';
import { type Socket, connect, isIP } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { promisify } from 'node:util';
import type { Result } from './read-attempt.js';
import { BODY_BYTES_MAX, HANDSHAKE_SECONDS, REQUEST_SECONDS, USER_AGENT } from './script.js';

/** docker-proxy closes within this time if its container refuses. */
export const GREETING_MS = 1000;

/** The name or address that `ssh` dials with these words. Undefined if it takes a jump host or a proxy. */
export async function sshHostOf(words: readonly string[]): Promise<string | undefined> {
  const { stdout } = await promisify(execFile)('ssh', ['-G', ...words]).catch(() => ({ stdout: '' }));
  return /^proxy(jump|command) (?!none$)/m.test(stdout) ? undefined : /^hostname (\S+)$/m.exec(stdout)?.[1];
}

export function attemptFromHere(host: string, port: number, url: URL | undefined): Promise<Result> {
  const scheme = url && (url.protocol === 'https:' ? 'https' : 'http');
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    let seen: Partial<Result> = {};
    let isConnected = false;
    let timer: NodeJS.Timeout | undefined;
    const end = (outcome: Result['outcome']): void => {
      resolve({ scheme, addresses: [], ...seen, outcome });
      clearTimeout(timer);
      socket.destroy();
    };
    const endAfter = (ms: number, outcome: () => Result['outcome']): void => {
      clearTimeout(timer);
      timer = setTimeout(() => end(outcome()), ms);
    };
    const get = (stream: Socket, { host: name, pathname, search, href }: URL): void => {
      const headers = { 'Host': name, 'User-Agent': USER_AGENT, 'Accept': '*/*' };
      request({ createConnection: () => stream, path: pathname + search, headers }, (response) => {
        seen = { ...seen, status: response.statusCode, bytes: 0, ...redirection(href, response) };
        if (response.headers['content-type']?.startsWith('text/event-stream')) end('answered');
        response.on('error', () => end('closed')).on('end', () => end('answered'));
        response.on('data', ({ length }: Buffer) => {
          seen = { ...seen, bytes: seen.bytes! + length };
          if (seen.bytes! >= BODY_BYTES_MAX) end('answered');
        });
      })
        .on('error', () => end('closed'))
        .end();
    };
    endAfter(HANDSHAKE_SECONDS * 1000, () => 'timed-out');
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (!isConnected) end(code === 'ECONNREFUSED' ? 'refused' : code === 'ETIMEDOUT' ? 'timed-out' : 'no-route');
    });
    socket.on('connect', () => {
      isConnected = true;
      seen = { clientPort: socket.localPort };
      if (url === undefined) {
        endAfter(GREETING_MS, () => 'accepted');
        return void socket.on('data', () => end('accepted')).on('close', () => end('closed'));
      }
      endAfter(REQUEST_SECONDS * 1000, () => (seen.status === undefined ? 'silent' : 'stalled'));
      if (scheme === 'http') return get(socket, url);
      const name = url.hostname.replace(/^\[|]$/g, '');
      const secure = connectTls({
        socket,
        host: name,
        rejectUnauthorized: false,
        ...(!isIP(name) && { servername: name }),
      });
      const fail = (): void => end('tls-failed');
      secure.on('error', fail).on('secureConnect', () => {
        seen = { ...seen, ...(!secure.authorized && { untrusted: true }) };
        get(secure.off('error', fail), url);
      });
    });
  });
}

export function redirection(
  asked: string,
  { statusCode = 0, headers: { location } }: IncomingMessage,
): Partial<Result> {
  if (statusCode < 300 || statusCode >= 400 || !location || !URL.canParse(location, asked)) return {};
  const { href } = new URL(location, asked);
  if (href === asked) return { looped: true };
  return asked.startsWith('http:') && href.startsWith('https:') ? { upgraded: true } : {};
}
