// The only code that talks to real engines. It can send nothing but GET requests for the paths listed here.

import { Agent, type ClientRequest, type IncomingMessage, get } from 'node:http';
import { dialerOf } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';
import { assert } from '@netreel/sim';
import type { EngineApi } from './api.js';

/** Not /swarm (join tokens), /secrets, /configs, logs, archives or exports. */
const ALLOWED = [/^\/(version|info|events|networks|volumes|nodes|services|tasks|containers\/json)$/,
  /^\/networks\/\w+$/, /^\/(containers|images)\/[\w:]+\/json$/];
const OLDEST_MINOR = 41;
const NEWEST_MINOR = 47;
const ANSWER_CHARACTERS_MAX = 256 << 20;
const EVENT_CHARACTERS_MAX = 4 << 20;

export interface ConnectionOptions {
  /** Folder with ca.pem, cert.pem and key.pem. */
  readonly tls?: string;
  /** Seconds for each request. */
  readonly timeout?: number;
}

export interface ApiEvent {
  Type: string;
  Action: string;
  Actor?: { ID: string; Attributes?: Readonly<Record<string, string>> };
}

export class RemoteEngine implements EngineApi {
  readonly url: string;
  readonly name: string | undefined;
  readonly address: string;
  private readonly agent = new Agent({ keepAlive: true });
  private prefix: string | undefined;

  /** `target`: `URL` or `NAME=URL`. */
  constructor(target: string, private readonly options: ConnectionOptions = {}) {
    const [, name, url = target] = /^([\w.-]+)=(.*)$/.exec(target) ?? [];
    const dialer = dialerOf(url, options.tls);
    this.url = url;
    this.name = name;
    this.address = dialer.hostname;
    Object.assign(this.agent, { createConnection: dialer.open });
  }

  async get<T>(path: string, query: Readonly<Record<string, string>> = {}): Promise<T | undefined> {
    return this.json(this.prefix ??= await this.negotiate(), path, query);
  }

  /** Resolves once the engine has accepted the subscription. `onEnd` is called when the stream ends or breaks. */
  async subscribe(onEvent: (event: ApiEvent) => void, onEnd: () => void): Promise<void> {
    await this.request(this.prefix ??= await this.negotiate(), '/events', {}, async (response) => {
      if (response.statusCode !== 200) throw new Error(`GET /events: status ${response.statusCode}`);
      let rest = '';
      response.on('close', onEnd).on('data', (text: string) => {
        const lines = `${rest}${text}`.split('\n');
        rest = lines.pop()!;
        for (const event of lines.map(parsed)) if (event) onEvent(event as ApiEvent);
        if (rest.length > EVENT_CHARACTERS_MAX) response.destroy();
      });
    });
  }

  /** Closes all connections. A later request opens a new one. */
  disconnect(): void {
    this.agent.destroy();
    this.prefix = undefined;
  }

  private async negotiate(): Promise<string> {
    const version = await this.json<{ ApiVersion?: string; MinAPIVersion?: string }>('', '/version', {});
    const minorOf = (text = ''): number => Number(/^1\.(\d+)$/.exec(text)?.[1] ?? 0);
    const newest = minorOf(version?.ApiVersion);
    if (newest < OLDEST_MINOR) {
      throw new UserError(EXIT.unreachable, `${this.url}: ${newest === 0 ? 'this is not a Docker engine'
        : `the engine has API 1.${newest}; 1.${OLDEST_MINOR} or later is needed`}`);
    }
    return `/v1.${Math.max(Math.min(newest, NEWEST_MINOR), minorOf(version?.MinAPIVersion))}`;
  }

  private json<T>(prefix: string, path: string, query: Readonly<Record<string, string>>): Promise<T | undefined> {
    return this.request(prefix, path, query, async (response) => {
      let text = '';
      for await (const piece of response) {
        text += piece;
        if (text.length > ANSWER_CHARACTERS_MAX) throw new Error(`the answer to GET ${path} exceeds 256 MB`);
      }
      const { statusCode } = response;
      if (statusCode === 404 && path !== '/info') return undefined;
      const body = parsed(text) as { message?: string } | undefined;
      if (statusCode === 200 && body !== undefined) return body as T;
      throw new UserError(EXIT.unreachable, `${this.url}: GET ${path}: ${statusCode === 200
        ? 'the answer is not JSON' : `status ${statusCode} ${JSON.stringify(body?.message ?? text.slice(0, 200))}`}`);
    });
  }

  private async request<T>(prefix: string, path: string, query: Readonly<Record<string, string>>,
    read: (response: IncomingMessage) => Promise<T>): Promise<T> {
    assert(ALLOWED.some((pattern) => pattern.test(path)), `${path} is not on the list of paths that may be read`);
    const { timeout = 30 } = this.options;
    const search = new URLSearchParams(query).toString();
    const sent: ClientRequest = get({ agent: this.agent, host: 'docker',
      path: `${prefix}${path}${search === '' ? '' : `?${search}`}` });
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise<T>((resolve, reject) => {
        timer = setTimeout(() => reject(new Error(`no answer within ${timeout}s`)), timeout * 1000);
        sent.on('error', reject).on('response', (response) => read(response.setEncoding('utf8')).then(resolve, reject));
      });
    } catch (error) {
      sent.destroy();
      if (error instanceof UserError) throw error;
      const { code = '', message } = error as NodeJS.ErrnoException;
      throw new UserError(EXIT.unreachable, `${this.url}: ${CAUSES[code] ?? (message.trim() || code)}`);
    } finally {
      clearTimeout(timer);
    }
  }
}

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'no such socket',
  EACCES: 'permission denied; the socket usually needs root or the group docker',
  ECONNREFUSED: 'connection refused; is the Docker daemon running?',
  ECONNRESET: 'the connection was closed; an engine that uses TLS needs --tls with a certificate it trusts',
};

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export async function withEngines<T>(targets: readonly string[], options: ConnectionOptions,
  action: (engines: readonly RemoteEngine[]) => Promise<T>): Promise<T> {
  const engines = targets.map((target) => new RemoteEngine(target, options));
  try {
    return await action(engines);
  } finally {
    for (const engine of engines) engine.disconnect();
  }
}
