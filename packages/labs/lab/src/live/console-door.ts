// The address of a lab's console. Nothing runs behind it until a browser comes: then the console gets a process of its
// own, and the listening socket with it. The lab pays for neither.

import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, type Server, type Socket, createServer } from 'node:net';
import { join } from 'node:path';
import { inheritedNodeFlags } from '@netreel/runtime';
import type { Paths } from '../paths.js';
import { type ListenAddress, originOf } from './listen-address.js';

const TOKEN_BYTES = 18;
const DRAIN_MS = 15_000;
/** The console's process finds its token there, not among its arguments, which every user of the machine can read. */
export const CONSOLE_TOKEN = 'NETREEL_CONSOLE_TOKEN';

export class ConsoleDoor {
  /** With the token. */
  readonly address: string;
  private console: ChildProcess | undefined;

  private constructor(
    private readonly paths: Paths,
    private readonly server: Server,
    private readonly token: string,
    private readonly listen: ListenAddress,
  ) {
    this.address = `${originOf(listen)}/#${token}`;
    // Nothing that a browser does, and no lack of open files, may end the lab.
    server.on('error', () => undefined);
    server.on('connection', (socket) => this.handOver(socket));
  }

  static async open(paths: Paths, listen: ListenAddress = { host: '127.0.0.1', port: 0 }): Promise<ConsoleDoor> {
    const server = createServer({ pauseOnConnect: true });
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(listen.port, listen.host, resolve);
    });
    return new ConsoleDoor(paths, server, randomBytes(TOKEN_BYTES).toString('base64url'), {
      ...listen,
      port: (server.address() as AddressInfo).port,
    });
  }

  close(): void {
    this.server.close();
    this.console?.kill();
    this.console?.disconnect();
  }

  /** After {@link close}: resolves once the console has answered its last requests, or has had the time to. */
  async drained(): Promise<void> {
    const child = this.console;
    if (child === undefined) return;
    await once(child, 'exit', { signal: AbortSignal.timeout(DRAIN_MS) }).catch(() => undefined);
  }

  private handOver(socket: Socket): void {
    socket.on('error', () => socket.destroy());
    if (this.console === undefined) {
      this.console = this.start();
      this.console.send('server', this.server);
    }
    this.console.send('connection', socket);
  }

  private start(): ChildProcess {
    const { root, home, lab } = this.paths;
    const { tlsFolder } = this.listen;
    const words = [
      join(root, 'netreel'),
      'console',
      ...(lab === undefined ? [] : ['--name', lab]),
      ...(tlsFolder === undefined ? [] : ['--tls', tlsFolder]),
    ];
    const started = spawn(process.execPath, [...inheritedNodeFlags(), ...words], {
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      env: { ...process.env, NETREEL_HOME: home, [CONSOLE_TOKEN]: this.token },
    });
    // The next browser gets a new one.
    started.on('exit', () => {
      this.console = undefined;
    });
    started.on('error', () => {
      this.console = undefined;
    });
    return started;
  }
}
