// The process table of a node, as the node uses it.

import type { CpuStat } from './computing/cores.js';
import type { SimTime } from '@netreel/sim';
import type { FreeComputingObserver } from './computing/cpu-meter.js';
import type { Confines } from './confines.js';
import type { Credentials, FileTree, ProcessRow, Program, ProgramMark, Signal } from './contract.js';
import type { Limits, ThreadStalls } from './control-group.js';
import type { Ending } from './guest/runtime.js';
import type { ProcessUsage } from './usage.js';
import type { WakeObserver } from './wake-observer.js';

/** A map, or a list of `NAME=VALUE`. The list takes less memory in the many processes that never read it. */
export type Variables = ReadonlyMap<string, string> | readonly string[];

/** A process to start. */
export interface ProcessSpec {
  /** The program, if it cannot be found by name. `argv` is then only what `ps` shows. */
  readonly program?: Program;
  readonly argv: readonly string[];
  readonly env: Variables;
  readonly netns: string;
  readonly hostname: string;
  readonly files: FileTree;
  /** Whether this is a container's first process, which ignores signals that it does not catch. */
  readonly init: boolean;
  /** Standard input: closed at once, open for `ProcessTable.input` (docker run -i or -t), or this text. */
  readonly stdin: 'closed' | 'open' | { readonly text: string };
  /** Set if another program typed the command, so none of its streams is direct (see Sys). */
  readonly piped?: boolean;
  /** Input, output and errors are one terminal: what is typed is echoed and edited, some keys are signals, and lines
   * end in CR LF on their way out. */
  readonly tty: boolean;
  /** Size of the terminal; 24 rows of 80 columns when absent. */
  readonly window?: { readonly rows: number; readonly columns: number };
  /** The PID namespace, in which ids count from 1. Without one the process is in the node's own. */
  readonly pidns?: string;
  /** Whether the process may change devices, as on a host but not in a container. */
  readonly privileged: boolean;
  /** Debian packages that its image has beside busybox: their programs take the place of busybox' own. */
  readonly packages?: readonly string[];
  /** 022 when absent. */
  readonly umask?: number;
  /** The working directory; `/` when absent. */
  readonly workdir?: string;
  /** The default is root. */
  readonly credentials?: Credentials;
  /** The limits of its container. */
  readonly limits?: Limits;
  /** Returns its container's configuration when a file of /proc or /sys needs it. */
  readonly confines?: () => Confines;
}

export interface ProcessIo {
  /** Returns false if there is no reader any more, which ends the writer by SIGPIPE. */
  write(stream: 'stdout' | 'stderr', text: string): void | boolean;
  /** Called once; never from within `start` before it has returned. */
  ended(exitCode: number): void;
  /** A process of the container was killed because the container exceeded its memory limit. */
  ranOutOfMemory?(): void;
  /** See `Sys.mark`. */
  marked?(done: ProgramMark): void;
  /** A process of the container wrote this line to the assertion file. */
  asserted?(line: string): void;
  /** Whether such lines have an effect in this lab. */
  readonly readsAssertions?: boolean;
  /** The id of the process's container; absent on the host itself. */
  readonly container?: string;
  /** The id of its exec; empty or absent for a container's first process. */
  readonly exec?: string;
  /** For a line that is typed on the host: the number of that call. */
  readonly call?: number;
  /** That container's present name. */
  containerName?(): string | undefined;
  /** Absent where what the process was started with may have changed since. */
  readonly origin?: ProcessOrigin;
}

/** Recreates the spec of a PID namespace's first process, so that a parked process need not keep it. */
export interface ProcessOrigin {
  spec(pidns: string): ProcessSpec;
  io(pidns: string): ProcessIo;
}

/** All processes of one node. */
export interface ProcessTable {
  /** Returns the pid, or undefined if there is no such program. The caller reports that in its own words. */
  start(spec: ProcessSpec, io: ProcessIo, delayNs?: number): number | undefined;
  signal(pid: number, signal: Signal): void;
  /** Signals the process and its descendants in the foreground, as a terminal does. */
  signalForeground(pid: number, signal: Signal): void;
  /** Kills the process and all its descendants. */
  killTree(pid: number): void;
  /** Passes text to the process's terminal or open standard input. */
  input(pid: number, text: string): void;
  /** Closes an open standard input. A terminal stays open, as with Docker: Ctrl-D (\x04) is the end of file there. */
  endInput(pid: number): void;
  /** Resizes the process's terminal. */
  resize(pid: number, rows: number, columns: number): void;
  /** The processes of a PID namespace, with their ids in it. */
  list(pidns: string | undefined): readonly ProcessRow[];
  /** What those processes hold. A parked one holds nothing, and is left out. */
  usage(pidns: string): readonly ProcessUsage[];
  /** The CPU time of a container's guests, where it is measured. */
  cpuStat(pidns: string): CpuStat | undefined;
  /** SIGSTOP and SIGCONT of a container: a paused process does not go on until it is resumed. */
  pause(pid: number): void;
  resume(pid: number): void;
  /** Set while a fault slows programs: how long those of a container wait before they run. */
  slowness: ((container: string) => number) | undefined;
  /** Undefined while no fault stalls single threads. */
  stallThreads(stalls: ThreadStalls | undefined): void;
  observeFreeComputing(observer: FreeComputingObserver): void;
  observeWakes(observer: WakeObserver): void;
  /** No process of a container runs before this moment. */
  stall(pidns: string, until: SimTime): void;
  /** No process of a container runs again. If one is in the middle of a call, this throws to end it there. */
  killNow(pidns: string): void;
  /** No process will run again, and none is unwound: only the listeners of `Sys.onEnd` are called. */
  discard(ending: Exclude<Ending, 'exit'>): void;
  /** Stops all processes for good, but those that `spares`. Their sockets stay open, and nobody waits at them. */
  freeze(spares: (argv: readonly string[]) => boolean): void;
  /** The process that opened a socket. */
  ownerOf(socket: {
    close(): void;
  }): { readonly container?: string | undefined; readonly argv: readonly string[] } | undefined;
  /** `docker update` of the container that the process is in. */
  setLimits(pid: number, limits: Limits): void;
  /** Whether `name` (a bare name or a path) can be run, by an image with these packages. */
  has(name: string, packages?: readonly string[]): boolean;
}
