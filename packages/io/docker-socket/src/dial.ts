// Opens connections to an engine by its URL: a unix socket, TCP with or without TLS, or the user's ssh client.

import { spawn } from 'node:child_process';
import { connect, isIP } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { EXIT, UserError } from '@netreel/errors';
import { shellWord } from '@netreel/text';
import { readTlsFolder } from './address.js';
import { sshTargetOf } from './ssh-url.js';

export interface Dialer {
  /** Empty for a unix socket. */
  readonly hostname: string;
  open(): Duplex;
}

const PLAIN_PORT = 2375;
const TLS_PORT = 2376;
const KEEP_ALIVE_MS = 30_000;

/** A folder of certificates, the options themselves, or false for none. By default the environment decides. */
export type TlsChoice = string | ConnectionOptions | false | undefined;

/** Refuses a text that is not the URL of an engine. */
export function dialerOf(text: string, tls: TlsChoice): Dialer {
  const path = /^unix:\/\/(.+)$/.exec(text)?.[1] ?? (text.startsWith('/') ? text : undefined);
  if (path !== undefined) return { hostname: '', open: () => connect({ path }) };
  if (/\/\/[^/]*:[^/]*@/.test(text)) throw new UserError(EXIT.wrong, "an engine's URL cannot contain a password");
  const ssh = sshTargetOf(text);
  if (ssh !== undefined) {
    const socket = ssh.socket === undefined ? [] : ['--host', shellWord(`unix://${ssh.socket}`)];
    return { hostname: ssh.host, open: () => overSsh([...ssh.words, 'docker', ...socket, 'system', 'dial-stdio']) };
  }
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const hostname = url?.hostname.replace(/^\[|\]$/g, '') ?? '';
  if (url?.protocol !== 'tcp:' || !/^[\w:][\w.:-]*$/.test(hostname)) {
    throw new UserError(
      EXIT.wrong,
      `${JSON.stringify(text)} is not the URL of an engine; expected unix:///PATH, `
        + 'ssh://[USER@]HOST[:PORT] or tcp://HOST[:PORT]',
    );
  }
  return { hostname, open: overTcp(url, hostname, tls) };
}

function overTcp(url: URL, host: string, choice: TlsChoice): () => Duplex {
  const tls = tlsOptions(url, choice);
  const port = Number(url.port || (tls === false ? PLAIN_PORT : TLS_PORT));
  if (tls === false) return () => connect({ host, port, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS });
  const name = isIP(host) === 0 ? { servername: host } : {};
  return () => connectTls({ host, port, ...tls, ...name }).setKeepAlive(true, KEEP_ALIVE_MS);
}

function tlsOptions(url: URL, choice: TlsChoice): ConnectionOptions | false {
  if (choice === false || typeof choice === 'object') return choice;
  const { DOCKER_TLS_VERIFY: verify = '', DOCKER_CERT_PATH: certificates } = process.env;
  if (choice === undefined && verify === '' && Number(url.port) !== TLS_PORT) return false;
  try {
    return readTlsFolder(choice ?? (certificates || join(homedir(), '.docker')));
  } catch (error) {
    throw new UserError(EXIT.wrong, `${(error as Error).message}; --tls names a folder with ca.pem, cert.pem, key.pem`);
  }
}

function overSsh(words: readonly string[]): Duplex {
  const child = spawn('ssh', words);
  const stream = new Duplex({
    read: () => child.stdout.resume(),
    write: (bytes, _encoding, done) => child.stdin.write(bytes, () => done()),
    destroy: (error, done) => {
      child.kill();
      done(error);
    },
  });
  let complaint = '';
  child.stdout.on('data', (bytes) => {
    if (!stream.push(bytes)) child.stdout.pause();
  });
  child.stderr.on('data', (bytes) => {
    complaint = `${complaint}${bytes}`.slice(-500);
  });
  // A broken pipe says less than the message that ssh ends with.
  child.stdin.on('error', () => undefined);
  child.on('error', ({ message }) => stream.destroy(new Error(`cannot run ssh: ${message}`)));
  child.on('close', (status) =>
    status === 0
      ? stream.push(null)
      : stream.destroy(new Error(complaint.trim().split('\n').at(-1) || `ssh ended with status ${status}`)),
  );
  // The methods of a socket that Node's HTTP agent calls.
  const ignore = (): Duplex => stream;
  return Object.assign(stream, { setKeepAlive: ignore, setTimeout: ignore, ref: ignore, unref: ignore });
}
