// A TCP relay in the test's process. It can hold traffic back, and switch to another server as a failover does.

import { type AddressInfo, type Socket, connect, createServer } from 'node:net';

export class Relay {
  private readonly sockets = new Set<Socket>();
  private open: Promise<unknown> = Promise.resolve();
  private readonly server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: this.target, host: '127.0.0.1', noDelay: true });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      this.sockets.add(from);
      from.on('data', (bytes) => void this.open.then(() => to.write(bytes)));
      from
        .on('error', () => undefined)
        .on('close', () => {
          void this.open.then(() => to.destroySoon());
          this.sockets.delete(from);
        });
    }
  });

  private constructor(private target: number) {}

  static async start(target: number): Promise<Relay> {
    const relay = new Relay(target);
    await new Promise<void>((resolve) => {
      relay.server.listen(0, '127.0.0.1', resolve);
    });
    return relay;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  /** Runs `action` after earlier ones, and forwards nothing until it has settled. */
  holdDuring(action: () => unknown): Promise<unknown> {
    const done = this.open.then(action);
    this.open = done.catch(() => undefined);
    return done;
  }

  switchTo(target: number): void {
    this.target = target;
    for (const socket of this.sockets) socket.destroy();
  }

  close(): void {
    this.switchTo(0);
    this.server.close();
  }
}
