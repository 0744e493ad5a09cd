// Namespaces of this machine in which a real process has the interfaces of a simulated container. Whatever runs there
// ends with them.

import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { tapCalls } from '@netreel/native';
import { EXIT, UserError } from '@netreel/errors';
import type { Carrier, KeeperOrder, KeeperReady, KeptSocket } from './keeper-order.js';
import { TapInterface } from './tap-interface.js';
import { VxlanInterfaces } from './vxlan-interfaces.js';

/** What leaves the namespaces. */
export interface NamespaceEvents {
  /** `segment`: how much payload each frame has that this one stands for; 0 if it is one. */
  readonly frame: (place: number, frame: Uint8Array, segment: number) => void;
  /** A question for the container's name server, from a port of the loopback there. */
  readonly question: (port: number, question: Uint8Array) => void;
  readonly ended: () => void;
}

interface Kept {
  readonly pid: number;
  readonly sockets: ReadonlyMap<KeptSocket, Socket>;
  readonly ready: KeeperReady;
}

export class RealNamespace {
  private constructor(private readonly keeper: ChildProcess, readonly pid: number, private readonly names: Socket,
    private readonly sendFrame: (place: number, frame: Uint8Array) => void) {}

  /** `rootless`: by a user namespace, which everybody may make where the machine allows that. */
  static async make(order: KeeperOrder, rootless: boolean, events: NamespaceEvents): Promise<RealNamespace> {
    if (tapCalls() !== undefined) {
      try {
        return await RealNamespace.with('tap', order, rootless, events);
      } catch {
        // Whatever keeps this machine from it: the other way says what is missing.
      }
    }
    return RealNamespace.with('vxlan', order, rootless, events);
  }

  private static async with(carrier: Carrier, order: KeeperOrder, rootless: boolean, events: NamespaceEvents):
  Promise<RealNamespace> {
    const keeper = spawn('unshare', [...(rootless ? ['--user', '--map-root-user'] : []), '--net', '--mount', '--uts',
      '--pid', '--fork', '--kill-child', '--mount-proc', '--', process.execPath, join(__dirname, 'keeper.js')],
    { stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      env: { ...process.env, NETREEL_KEEPER: JSON.stringify(order), NETREEL_CARRIER: carrier } });
    const { pid, sockets, ready } = await keptBy(keeper);
    const names = sockets.get('names')!;
    const taps: TapInterface[] = [];
    const closing = (): void => {
      for (const tap of taps) tap.close();
      for (const socket of sockets.values()) socket.close();
    };
    let send: (place: number, frame: Uint8Array) => void;
    try {
      if (carrier === 'tap') {
        ready.taps.forEach((file, place) =>
          taps.push(new TapInterface(pid, file, (frame, segment) => events.frame(place, frame, segment))));
        send = (place, frame) => taps[place]?.send(frame);
      } else {
        const vxlans = await VxlanInterfaces.open(sockets.get('frames')!, sockets.get('back')!,
          (place, frame) => events.frame(place, frame, 0));
        send = (place, frame) => vxlans.send(place, frame);
      }
    } catch (error) {
      closing();
      keeper.kill('SIGKILL');
      throw error;
    }
    names.on('message', (bytes, { port }) => events.question(port, bytes));
    keeper.on('exit', () => {
      closing();
      events.ended();
    });
    return new RealNamespace(keeper, pid, names, send);
  }

  /** A frame for the interface at a place. */
  send(place: number, frame: Uint8Array): void {
    if (this.isAlive) this.sendFrame(place, frame);
  }

  answer(port: number, answer: Uint8Array): void {
    // What is lost on the way is lost, as on any wire.
    if (this.isAlive) this.names.send(answer, port, '127.0.0.1', () => undefined);
  }

  end(): void {
    this.keeper.kill('SIGKILL');
  }

  /** After its end there is nobody to get anything. */
  private get isAlive(): boolean {
    return this.keeper.exitCode === null && this.keeper.signalCode === null;
  }
}

/** The process that a process started, and waits for. */
export function childOf(pid: number): number {
  return Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ')[0]);
}

function keptBy(keeper: ChildProcess): Promise<Kept> {
  const sockets = new Map<KeptSocket, Socket>();
  let said = '';
  keeper.stderr!.on('data', (bytes: Buffer) => { said += bytes.toString(); });
  return new Promise((resolve, reject) => {
    keeper.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      reject(new UserError(EXIT.missing,
        code === 'ENOENT' ? 'unshare was not found: install util-linux' : message)));
    keeper.on('close', () => reject(new UserError(EXIT.missing, whyNot(said))));
    keeper.on('message', (message, handle) => {
      if (typeof message === 'string') sockets.set(message as KeptSocket, handle as Socket);
      else resolve({ pid: childOf(keeper.pid!), sockets, ready: message as KeeperReady });
    });
  });
}

const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/unshare failed: Operation not permitted|uid_map|setgroups/, 'this machine lets only root create namespaces'],
  [/mount .*failed|mount:/, 'this machine forbids mounts in user namespaces'],
  [/spawnSync ip ENOENT/, '`ip` was not found: install iproute2'],
  [/spawnSync bridge ENOENT/, '`bridge` was not found: install iproute2'],
  [/Unknown device type|not supported/, 'the kernel has no vxlan devices (module vxlan)'],
];

function whyNot(said: string): string {
  const cause = CAUSES.find(([pattern]) => pattern.test(said))?.[1];
  return `cannot create a namespace for the program: ${cause ?? (said.trim() || 'it ended at once')}`;
}
