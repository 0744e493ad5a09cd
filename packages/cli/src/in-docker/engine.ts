// The engine that runs the container, and the requests to it.

import { type ClientRequest, type IncomingMessage, type RequestOptions, request } from 'node:http';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { dialerOf } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';
import { type EngineEndpoint, loadStoreCode } from '@netreel/images';

export interface EngineInfo {
  readonly OperatingSystem?: string;
  readonly SecurityOptions?: readonly string[] | null;
}

const INFO_MS = 30_000;

/** The engine that `docker run` would use, whichever one images come from. */
export async function findEngine(): Promise<{ engine: Engine; info: EngineInfo }> {
  const { findEngines, thisMachine } = await loadStoreCode();
  let reason = 'none was found; start Docker, or set DOCKER_HOST';
  for (const endpoint of findEngines({ ...thisMachine(), environment: { ...process.env, NETREEL_FROM_ENGINE: '' } })) {
    const engine = new Engine(endpoint);
    try {
      return { engine, info: await engine.json('GET', '/info', undefined, AbortSignal.timeout(INFO_MS)) };
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      reason = error.message;
    }
  }
  throw new UserError(EXIT.unreachable, `--in-docker needs an engine, and ${reason} (--no-in-docker does without)`);
}

export class EngineError extends UserError {
  constructor(message: string, readonly status?: number) {
    super(EXIT.unreachable, message);
  }
}

export class Engine {
  constructor(readonly endpoint: EngineEndpoint) {}

  /** An empty answer is `{}`. */
  async json<T>(method: string, path: string, body?: object, signal?: AbortSignal): Promise<T> {
    const response = await this.send(method, path, body, signal);
    try {
      return JSON.parse(await text(response) || '{}') as T;
    } catch {
      throw this.error('gave an incomplete answer');
    }
  }

  /** Resolves when the head of a successful answer has come. */
  async send(method: string, path: string, body?: object, signal?: AbortSignal): Promise<IncomingMessage> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      this.open({ method, path, signal, headers: { 'Content-Type': 'application/json' } }, reject)
        .on('response', resolve)
        .end(JSON.stringify(body));
    });
    if (response.statusCode! >= 300) throw await this.refusal(response);
    return response;
  }

  /** The connection of a request that the engine turns into a stream. */
  upgrade(path: string): Promise<Socket> {
    return new Promise((resolve, reject) => {
      this.open({ method: 'POST', path, headers: { Connection: 'Upgrade', Upgrade: 'tcp' } }, reject)
        .on('response', (response) => void this.refusal(response).then(reject))
        .on('upgrade', (_, socket, head) => {
          socket.unshift(head);
          resolve(socket);
        })
        .end();
    });
  }

  private open(options: RequestOptions, reject: (error: Error) => void): ClientRequest {
    const socket = dialerOf(this.endpoint.address, this.endpoint.tls).open() as Socket;
    return request({ ...options, host: 'docker', createConnection: () => socket })
      .on('error', ({ name, message }) =>
        reject(this.error(name === 'AbortError' ? 'does not answer' : `cannot be reached: ${message}`)));
  }

  private async refusal(response: IncomingMessage): Promise<EngineError> {
    const message = await text(response)
      .then((body) => (JSON.parse(body) as { message?: string }).message)
      .catch(() => undefined);
    return this.error(`answers: ${message ?? response.statusCode}`, response.statusCode);
  }

  private error(what: string, status?: number): EngineError {
    return new EngineError(`the engine at ${this.endpoint.address} ${what}`, status);
  }
}
