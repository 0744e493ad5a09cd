// Reads from the user's engine. It sends nothing but GET requests.

import { type IncomingMessage, get } from 'node:http';
import type { Socket } from 'node:net';
import { dialerOf } from '@netreel/docker-socket';
import { UserError } from '@netreel/errors';
import type { Chunks } from '../read/compression.js';
import { documentBytes, parsed } from '../read/document.js';
import { SourceError } from '../resolve/resolution.js';
import type { EngineEndpoint } from './search.js';

const ANSWER_MS = 30_000;
/** An engine prepares the whole archive before it sends a byte. */
const ARCHIVE_MS = 600_000;

export class EngineClient {
  hasAnswered = false;

  constructor(private readonly endpoint: EngineEndpoint) {}

  async json(path: string): Promise<unknown> {
    return parsed(await documentBytes(this.read(path, ANSWER_MS), 'its answer'), 'its answer');
  }

  /** What `docker save` writes. */
  archive(name: string): Chunks {
    return this.read(`/images/${name}/get`, ARCHIVE_MS);
  }

  private async* read(path: string, silenceMs: number): Chunks {
    const socket = this.connect();
    const timer = setTimeout(() => socket.destroy(new Error(`no answer within ${silenceMs / 1000} s`)), silenceMs);
    let response: IncomingMessage | undefined;
    try {
      response = await new Promise<IncomingMessage>((resolve, reject) => {
        get({ host: 'docker', path, createConnection: () => socket }, resolve).on('error', reject);
      });
      this.hasAnswered = true;
      if (response.statusCode !== 200) throw await refusal(response);
      for await (const chunk of response) {
        timer.refresh();
        yield chunk;
      }
    } catch (error) {
      if (error instanceof SourceError) throw error;
      const { message, code } = error as NodeJS.ErrnoException;
      const what = response === undefined ? 'it cannot be reached' : 'its answer broke off';
      throw new SourceError('unreachable', `${what}: ${message.trim() || code}`);
    } finally {
      clearTimeout(timer);
      socket.destroy();
    }
  }

  private connect(): Socket {
    try {
      return dialerOf(this.endpoint.address, this.endpoint.tls).open() as Socket;
    } catch (error) {
      const { message } = error as Error;
      throw new SourceError('invalid', error instanceof UserError ? message : `no connection can be made: ${message}`);
    }
  }
}

async function refusal(response: IncomingMessage): Promise<SourceError> {
  const text = String(await documentBytes(response, 'its answer')).slice(0, 200).trim();
  const { statusCode } = response;
  return new SourceError(statusCode === 404 ? 'not-found' : 'unreachable', `it answers ${statusCode}: ${text}`);
}
