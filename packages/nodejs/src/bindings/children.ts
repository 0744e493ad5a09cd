// Other programs of the container, and `node` itself, as children of the program.

import { type Child, type RunOptions, bytesOf, textOf } from '@netreel/process';
import type { Foreign } from '../internals/foreign.js';
import type { AsyncContext } from '../process/async-context.js';
import { ChildInput, ChildOutput } from '../process/child-streams.js';
import { esbuildAdvice } from '../process/esbuild.js';
import type { Handle } from '../process/loop.js';
import type { NodeProcess } from '../process/node-process.js';
import { openChannel } from './channel.js';
import type { BindingMaker } from './maker.js';
import { PipeStream } from './pipe.js';
import { kill } from './process-methods.js';

/** How the library asks for a child. */
interface SpawnOptions {
  readonly file: string;
  readonly args?: readonly string[];
  readonly cwd?: string;
  readonly envPairs?: readonly string[];
  readonly detached?: boolean;
  readonly stdio?: readonly Stdio[];
}

interface Stdio {
  readonly type: 'pipe' | 'overlapped' | 'ignore' | 'inherit' | 'fd' | 'wrap';
  readonly handle?: PipeStream;
  readonly fd?: number;
  readonly ipc?: boolean;
  /** Of a call that waits for the end. */
  readonly input?: Uint8Array | null;
}

type Streams = Pick<RunOptions, 'input' | 'stdin' | 'stdout' | 'stderr' | 'outlet' | 'ended'>;

/** `kProcessFlagDetached`. */
const DETACHED = 1;
const NOWHERE = (): void => undefined;

/** Starts a program elsewhere than in the folder of this one, if it is said so. Undefined without that folder. */
function started<T>(node: NodeProcess, { cwd }: SpawnOptions, start: () => T): T | undefined {
  const { sys } = node;
  const before = sys.cwd;
  if (typeof cwd === 'string' && cwd !== '') {
    if (sys.files.stat(node.absolute(cwd)) === undefined) return undefined;
    sys.cwd = node.absolute(cwd);
  }
  try {
    return start();
  } finally {
    sys.cwd = before;
  }
}

const wordsOf = ({ file, args = [] }: SpawnOptions): string[] => [file, ...args.slice(1)].map(String);

function variablesOf({ envPairs }: SpawnOptions): Pick<RunOptions, 'env'> {
  if (envPairs === undefined || envPairs === null) return {};
  return { env: new Map(envPairs.map((pair) => {
    const cut = pair.indexOf('=');
    return [pair.slice(0, cut), pair.slice(cut + 1)];
  })) };
}

const ELF = '\x7fELF';

/** Why a program could not be started. The log names one that is there but native, as packages bring them along. */
function missing(node: NodeProcess, { file }: SpawnOptions): number {
  const { realm: { uv }, sys } = node;
  const start = file.includes('/') ? sys.files.bytes(node.absolute(file), 0, ELF.length) : undefined;
  if (start === undefined || Buffer.from(start).toString('latin1') !== ELF) return uv['UV_ENOENT']!;
  node.write(2, `node: ${file} is a native program, which cannot run in a simulated container`
    + `${esbuildAdvice(node, node.absolute(file))}\n`);
  return uv['UV_EACCES']!;
}

class ChildProcess implements Handle {
  readonly #node: NodeProcess;
  held = true;
  pid = 0;
  /** Set by the library. */
  onexit: ((exitCode: number, signal: string) => void) | undefined = undefined;
  #child: Child | undefined = undefined;
  #closeChannel: (() => void) | undefined = undefined;

  readonly #context: AsyncContext | undefined;

  constructor(node: NodeProcess) {
    this.#node = node;
    this.#context = node.contexts.capture('PROCESSWRAP');
  }

  /** Node.js 24 gives the fields one by one. */
  spawn(given: SpawnOptions | string, args?: readonly string[], cwd?: string, envPairs?: readonly string[],
    stdios?: readonly Stdio[], flags = 0): number {
    const options = typeof given === 'object' ? given : { file: given, detached: (flags & DETACHED) !== 0,
      ...(args && { args }), ...(cwd && { cwd }), ...(envPairs && { envPairs }), ...(stdios && { stdio: stdios }) };
    return this.#start(options);
  }

  #start(options: SpawnOptions): number {
    const node = this.#node;
    const { loop, sys } = node;
    const stdio = options.stdio ?? [];
    const channel = stdio.find(({ ipc }) => ipc === true)?.handle;
    // Pipes to nobody would keep this program alive.
    const child = started(node, options, () => (!sys.has(options.file) ? undefined
      : sys.spawn(wordsOf(options), { ...variablesOf(options), ...streamsOf(node, stdio, () => this.#ended()),
        lasting: true, background: options.detached === true })));
    if (child === undefined) return missing(node, options);
    if (channel !== undefined) {
      const [near, childEnded] = openChannel(node, child.pid);
      PipeStream.attachChannel(channel, near);
      this.#closeChannel = childEnded;
    }
    this.#child = child;
    this.pid = child.pid;
    loop.handles.add(this);
    node.digest.effect();
    return 0;
  }

  kill(signal: number): number {
    const isRunning = this.#child !== undefined && this.#child.exitCode === undefined;
    return isRunning ? kill(this.#node, this.pid, signal) : this.#node.realm.uv['UV_ESRCH']!;
  }

  #ended(): void {
    const { loop } = this.#node;
    this.#closeChannel?.();
    loop.soon(() => {
      loop.forget(this);
      const { endedBy, exitCode } = this.#child!;
      this.onexit?.(endedBy === undefined ? exitCode ?? 0 : 0, endedBy ?? '');
    }, this.#context);
  }

  close(callback?: () => void): void {
    this.#node.loop.forget(this);
    if (callback !== undefined) this.#node.loop.closing(callback);
  }

  ref(): void { this.held = true; }
  unref(): void { this.held = false; }
  hasRef(): boolean { return this.held; }
  getAsyncId(): number { return 0; }
}

/** What the child reads and writes: pipes of this program's, its own streams, or nothing. */
function streamsOf(node: NodeProcess, stdio: readonly Stdio[], ended: () => void): Streams {
  const input = new ChildInput();
  const outputs = [1, 2].map((descriptor) => {
    const { type, handle, fd = descriptor } = stdio[descriptor] ?? { type: 'ignore' };
    if (type === 'ignore') return { take: NOWHERE };
    if (handle === undefined) {
      return fd === descriptor ? undefined : { take: node.sys.descriptors.get(fd)?.asTextOutput().sink ?? NOWHERE };
    }
    const output = new ChildOutput();
    PipeStream.attach(handle, output);
    return output;
  });
  const [first] = stdio;
  if (first?.handle !== undefined) PipeStream.attach(first.handle, input);
  else input.close();
  const [stdout, stderr] = outputs;
  return {
    ...(first?.type === 'inherit' || first?.type === 'fd' ? {} : { stdin: input.source }),
    ...(stdout === undefined ? {} : { stdout: stdout.take }), ...(stderr === undefined ? {} : { stderr: stderr.take }),
    ...(stdout instanceof ChildOutput ? { outlet: stdout } : {}),
    ended: () => {
      for (const output of outputs) if (output instanceof ChildOutput) output.end();
      ended();
    },
  };
}

/** Runs a program to its end. One that takes time cannot be waited for: no time passes within a step. */
function spawnSync(node: NodeProcess, options: SpawnOptions): Foreign {
  const { realm, sys } = node;
  const texts = ['', '', ''];
  const stdio = options.stdio ?? [];
  const keep = (descriptor: 1 | 2) => (text: string): void => {
    const { type } = stdio[descriptor] ?? { type: 'pipe' };
    if (type === 'inherit' || type === 'fd') node.write(descriptor, text);
    else texts[descriptor] += text;
  };
  const given = { ...variablesOf(options), input: textOf(Buffer.from(stdio[0]?.input ?? [])), stdout: keep(1),
    stderr: keep(2) };
  const child = node.limits.deferred(() => {
    const ran = started(node, options, () => sys.runAtOnce(wordsOf(options), given));
    if (ran !== undefined) node.digest.effect();
    return ran;
  });
  if (child === undefined) {
    return realm.object({ error: missing(node, options), status: null, signal: null, output: null });
  }
  const output = texts.map((text, descriptor) => (descriptor === 0 || stdio[descriptor]?.type === 'inherit' ? null
    : realm.buffer(bytesOf(text))));
  const isKilled = child.endedBy !== undefined;
  return realm.object({ pid: child.pid, status: isKilled ? null : child.exitCode, signal: child.endedBy ?? null,
    output: realm.array(output), ...(isKilled ? { error: realm.uv['UV_ETIMEDOUT'] } : {}) });
}

export const processWrap: BindingMaker = (node) => ({
  ...node.native('process_wrap'),
  Process: class Process extends ChildProcess {
    constructor() { super(node); }
  },
});

export const spawnSyncBinding: BindingMaker = (node) => ({
  spawn: (options: SpawnOptions) => spawnSync(node, options),
});
