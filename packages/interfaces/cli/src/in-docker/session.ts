// Answers the agent: the command's standard streams, connections to its console, and images.

import { type ServerHttp2Stream, createServer } from 'node:http2';
import type { Socket } from 'node:net';
import { type Duplex, PassThrough, pipeline } from 'node:stream';
import { type LookupRules, loadStoreCode } from '@netreel/images';
import type { CommandContext } from '../command/context.js';
import type { Job, OutsideEvent, Route } from './protocol.js';

export class Session {
  /** Whether the agent has started the command. */
  hasStarted = false;
  private readonly events = new PassThrough();
  private readonly connections = new Map<number, Socket>();
  private connectionCount = 0;
  private readsInput = false;

  constructor(
    private readonly context: CommandContext,
    private readonly job: Job,
  ) {}

  /** Rejects if a request cannot be answered. */
  serve(channel: Duplex): Promise<never> {
    return new Promise((_, reject) => {
      // A parcel, which may hold a large file, counts against this limit in megabytes.
      const server = createServer({ maxSessionMemory: 8192 }).on('stream', (stream: ServerHttp2Stream, headers) => {
        stream.on('error', () => undefined);
        this.answer(stream, headers[':path']!).catch(reject);
      });
      server.emit('connection', channel);
    });
  }

  send(event: OutsideEvent): void {
    this.events.write(`${JSON.stringify(event)}\n`);
  }

  /** Joins a connection to the same port in the container. */
  forward(socket: Socket): void {
    const connection = ++this.connectionCount;
    this.connections.set(connection, socket);
    socket.on('error', () => undefined).on('close', () => this.connections.delete(connection));
    this.send({ connection, port: socket.localPort! });
  }

  close(): void {
    for (const socket of this.connections.values()) socket.destroy();
    if (this.readsInput) process.stdin.destroy();
  }

  private async answer(stream: ServerHttp2Stream, path: string): Promise<unknown> {
    const [route, query] = path.slice(1).split('?') as [Route, string];
    const argument: unknown = JSON.parse(decodeURIComponent(query));
    // The agent resets the stream of a connection at once if nothing listens on its port yet.
    if (stream.destroyed || stream.closed) {
      if (route === 'connection') this.connections.get(argument as number)?.destroy();
      return undefined;
    }
    stream.respond();
    const { openStoreOf, packParcel, parcelsOf } = await loadStoreCode();
    const store = openStoreOf(this.context.paths.home);
    const reply = (value: unknown): unknown => stream.end(JSON.stringify(value));
    switch (route) {
      case 'job':
        return reply(this.job);
      case 'events':
        this.hasStarted = true;
        return this.events.pipe(stream);
      case 'stdin':
        this.readsInput = true;
        return process.stdin.pipe(stream);
      case 'stdout':
      case 'stderr':
        // A pipe would stop when its reader goes, and block a command that has to go on to its status.
        stream.on('data', (bytes) => {
          stream.pause();
          process[route].write(bytes, () => stream.resume());
        });
        return stream.on('end', () => stream.end());
      case 'connection': {
        const socket = this.connections.get(argument as number);
        return socket === undefined ? stream.close() : pipeline(socket, stream, socket, () => undefined);
      }
      case 'resolve':
        return reply(await this.resolve(argument as LookupRules & { name: string }));
      case 'store':
        return reply({ names: store.names(), ids: store.ids() });
      case 'parcels':
        return reply(store.has(argument as string) ? parcelsOf(store, [argument as string]) : []);
      case 'parcel':
        return stream.end(packParcel(store, argument as string));
    }
  }

  private async resolve({ name, order, isLocal }: LookupRules & { name: string }): Promise<unknown> {
    const { openStoreOf, progressPrinter, resolveImage } = await loadStoreCode();
    const onProgress = process.stderr.isTTY ? progressPrinter(this.context.raw.err) : undefined;
    return resolveImage(openStoreOf(this.context.paths.home), name, { order, isLocal, onProgress });
  }
}
