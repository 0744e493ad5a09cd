// A node process forks a standby copy at intervals. A copy sleeps, and costs only the pages that its parent changes.
// When the process dies, its supervisor resumes the newest copy.

import { readSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import { type ForkCalls, forkCalls } from './fork-calls.js';
import { duplicate } from './duplicate.js';
import { restartThreads } from './threads.js';

/** A copy's messages to its supervisor, one line of JSON each. A copy that exits by itself reports its status. */
export type StandbyMessage = { readonly sleeps: number } | { readonly awake: true } | { readonly ended: number };

/** The connection to the supervisor, if this process is a resumed copy. */
let currentSocket: Socket | undefined;

export class StandbyCopies {
  private cpuMsAtLastCopy = 0;

  private constructor(private readonly system: ForkCalls, private readonly path: string,
    private readonly intervalMs: number) {}

  /**
   * `path` is the supervisor's socket, or empty for no copies. `intervalMs` is the CPU time between two copies, and so
   * the most that a successor re-executes. Returns undefined without a supervisor or where processes cannot be copied.
   */
  static at(path: string, intervalMs: number): StandbyCopies | undefined {
    const system = path === '' ? undefined : forkCalls.get();
    return system === undefined ? undefined : new StandbyCopies(system, path, intervalMs);
  }

  /** Whether the interval has passed since the last copy. */
  isDue(): boolean {
    return cpuMs() - this.cpuMsAtLastCopy >= this.intervalMs;
  }

  /**
   * Forks a standby copy. Returns false in the parent, and true in the copy once it is resumed. By then its connections
   * are closed, and another process may have continued from the same point.
   */
  fork(): boolean {
    const { system } = this;
    this.cpuMsAtLastCopy = cpuMs();
    system.ignoreChildren();
    if (!duplicate(system)) return false;
    let call = this.sleep();
    // The resumed copy first forks a new standby, because it may die as soon as its predecessor did.
    while (duplicate(system)) call = this.sleep();
    Object.assign(process.env, call.settings);
    this.wakeUp(call.socket);
    return true;
  }

  /** Blocks until a JSON line with settings wakes it; exits if the line is closed instead. */
  private sleep(): { readonly socket: number; readonly settings: object } {
    const { system } = this;
    try {
      const socket = system.connect(this.path);
      send(socket, { sleeps: system.processId() });
      const bytes = Buffer.alloc(64 * 1024);
      for (let size = 0, read; (read = readSync(socket, bytes.subarray(size))) > 0;) {
        const text = bytes.toString('utf8', 0, size += read);
        if (text.endsWith('\n')) return { socket, settings: JSON.parse(text) as object };
      }
    } catch {
      // The supervisor is gone.
    }
    system.exit(0);
    throw new Error('_exit returned');
  }

  private wakeUp(socket: number): void {
    const { system } = this;
    this.cpuMsAtLastCopy = cpuMs();
    restartThreads();
    send(socket, { awake: true });
    // Node's own exit would wait for threads that the copy lacks.
    (process as unknown as { reallyExit: (status: number) => void }).reallyExit = (status) => {
      try {
        send(socket, { ended: status });
      } finally {
        system.exit(status);
      }
    };
    // A copy of a copy has the listener already.
    if (!process.listeners('uncaughtException').includes(failed)) process.on('uncaughtException', failed);
    // This connection replaces standard input: the process ends when it closes. Connections inherited from earlier
    // copies are closed already, and are ignored.
    const connection = new Socket({ fd: socket });
    currentSocket = connection;
    connection.on('error', () => undefined).on('close', () => { if (currentSocket === connection) process.exit(0); })
      .resume();
  }
}

function failed(error: Error): void {
  process.stderr.write(`${error.stack ?? error.message}\n`);
  process.exit(1);
}

function send(socket: number, message: StandbyMessage): void {
  writeSync(socket, `${JSON.stringify(message)}\n`);
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
