// The binding below `child_process.spawn`: other programs of the container, and `node` itself, as children.

import { type Child, type Description, createSocketPair } from '@netreel/process';
import type { AsyncContext } from '../process/async-context.js';
import type { Handle } from '../process/loop.js';
import type { NodeProcess } from '../process/node-process.js';
import { type ChannelEnd, channelOf, dropIncoming, openChannel } from './channel.js';
import { type SpawnOptions, type Stdio, startChild } from './child-start.js';
import { type BindingMaker, nothing } from './maker.js';
import { PipeStream } from './pipe.js';
import { kill } from './process-methods.js';

/** `kProcessFlagDetached`. */
const DETACHED = 1;

class ChildProcess implements Handle {
  readonly #node: NodeProcess;
  readonly #context: AsyncContext | undefined;
  #child: Child | undefined = undefined;
  /** The child's end of its IPC channel. */
  #channel: ChannelEnd | undefined = undefined;
  held = true;
  pid: number | undefined = undefined;
  /** Set by the library. */
  onexit: ((exitCode: number, signal: string) => void) | undefined = undefined;

  constructor(node: NodeProcess) {
    this.#node = node;
    this.#context = node.contexts.capture('PROCESSWRAP');
  }

  /** Early releases of Node.js 26 give one object, later ones its fields one by one. */
  spawn(
    given: SpawnOptions | string,
    args?: readonly string[],
    cwd?: string,
    envPairs?: readonly string[],
    stdio?: readonly Stdio[],
    flags = 0,
    uid?: number,
    gid?: number,
  ): number {
    const node = this.#node;
    const options =
      typeof given === 'object'
        ? given
        : { file: given, args, cwd, envPairs, stdio, uid, gid, detached: (flags & DETACHED) !== 0 };
    const child = startChild(
      node,
      options,
      (entry) => this.#pipeFor(entry),
      (argv, checked) => node.sys.spawn(argv, checked),
      () => this.#ended(),
    );
    if (typeof child === 'string') return node.realm.uv[`UV_${child}`]!;
    this.#child = child;
    this.pid = child.pid;
    node.loop.handles.add(this);
    node.digest.effect();
    return 0;
  }

  /** libuv's pipes to children are socket pairs. */
  #pipeFor({ handle, ipc }: Stdio): Description {
    const [near, far] = createSocketPair(this.#node.sys);
    if (ipc === true) {
      openChannel(near, far);
      this.#channel = channelOf(far);
    }
    if (handle instanceof PipeStream) PipeStream.attachDescription(handle, near);
    return far;
  }

  kill(signal: number): number {
    const child = this.#child;
    const isRunning = child !== undefined && child.exitCode === undefined;
    return isRunning ? kill(this.#node, child.pid, signal) : this.#node.realm.uv['UV_ESRCH']!;
  }

  /** As in libuv, the exit is reported after the reads that are ready with it. */
  #ended(): void {
    const { loop } = this.#node;
    dropIncoming(this.#channel);
    loop.mark({
      held: false,
      poll: () =>
        loop.soon(() => {
          loop.forget(this);
          const { endedBy, exitCode } = this.#child!;
          this.onexit?.(endedBy === undefined ? (exitCode ?? 0) : 0, endedBy ?? '');
        }, this.#context),
    });
  }

  close(callback?: () => void): void {
    this.#node.loop.forget(this);
    if (callback !== undefined) this.#node.loop.closing(callback);
  }

  ref(): void {
    this.held = true;
  }
  unref(): void {
    this.held = false;
  }
  hasRef(): boolean {
    return this.held;
  }
  getAsyncId(): number {
    return 0;
  }
}

export const processWrap: BindingMaker = (node) => ({
  ...node.native('process_wrap'),
  // C++ would list the simulator's variables. Without a list, the library reads the program's.
  getEnvPairs: nothing,
  Process: class Process extends ChildProcess {
    constructor() {
      super(node);
    }
  },
});
