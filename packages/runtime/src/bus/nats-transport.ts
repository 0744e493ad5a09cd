// A transport for the nats client that reads and writes plain messages itself. The client keeps the rest: handshake,
// TLS, subscriptions, pings, reconnecting, and messages with headers. An agent wakes for one small message at a time,
// with cold caches, and the client's general path then costs several times what the system calls do.

import { type Socket, createConnection } from 'node:net';
import type { ConnectionOptions } from 'nats';
import { NatsConnectionImpl, setTransportFactory } from 'nats/lib/src/nats-base-client.js';
import { NodeTransport } from 'nats/lib/src/node_transport.js';
import { latin1Of } from '../latin1.js';
import type { BusHandler } from './bus.js';
import { FrameReader } from './nats-frames.js';

export { headers } from 'nats';

const READ_BYTES = 64 * 1024;
const SETTLED = Promise.resolve();

/** By the number of the subscription, as the server writes it. */
export type Handlers = ReadonlyMap<string, BusHandler>;

interface DirectOptions extends ConnectionOptions {
  readonly handlerOf: (sid: string) => BusHandler | undefined;
}

/** As the client's own `connect`. Messages without headers go to `handlers`, not to their subscriptions. */
export async function connect(options: ConnectionOptions, handlers: Handlers): Promise<NatsConnectionImpl> {
  setTransportFactory({ factory: () => new DirectTransport() });
  const direct: DirectOptions = { ...options, handlerOf: (sid) => handlers.get(sid) };
  return await NatsConnectionImpl.connect(direct) as NatsConnectionImpl;
}

class DirectTransport extends NodeTransport {
  /** Frames that leave at the end of this tick, a character for each byte. */
  private unsent = '';
  private reader: FrameReader | undefined;

  /** Reads into one buffer, past the stream. TLS puts a socket of its own on top. */
  override dial({ hostname, port }: { hostname: string; port: number }): Promise<Socket> {
    return new Promise((resolve, reject) => {
      const buffer = Buffer.allocUnsafeSlow(READ_BYTES);
      const callback = (size: number): boolean => {
        const bytes = Buffer.allocUnsafe(size);
        buffer.copy(bytes, 0, 0, size);
        if (this.reader === undefined) socket.emit('data', bytes);
        else this.reader.take(bytes);
        return true;
      };
      const socket: Socket = createConnection({ host: hostname, port, noDelay: true, onread: { buffer, callback } },
        () => resolve(socket.removeAllListeners()));
      socket.on('error', reject);
    });
  }

  override setupHandlers(): void {
    super.setupHandlers();
    const [toClient] = this.socket.listeners('data') as ((frame: Uint8Array) => void)[];
    const { handlerOf } = this.options as DirectOptions;
    const reader = new FrameReader((sid, subject, bytes) => handlerOf(sid)?.(subject, bytes), toClient!);
    this.reader = reader;
    this.socket.on('data', (bytes: Buffer) => reader.take(bytes)).off('data', toClient!);
  }

  publish(subject: string, bytes: Uint8Array): void {
    if (this.unsent === '') void SETTLED.then(this.sendUnsent);
    this.unsent += `PUB ${subject} ${bytes.length}\r\n${latin1Of(bytes)}\r\n`;
  }

  override send(frame: Uint8Array): void {
    this.sendUnsent();
    super.send(frame);
  }

  override close(error?: Error): Promise<void> {
    this.sendUnsent();
    return super.close(error);
  }

  private readonly sendUnsent = (): void => {
    const { unsent } = this;
    this.unsent = '';
    if (unsent !== '' && !this.done) this.socket.write(unsent, 'latin1');
  };
}

export type { DirectTransport };
