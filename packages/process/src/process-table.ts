// The process table of a node, as the node uses it.

import type { Confines } from './confines.js';
import type { Credentials, FileTree, ProcessRow, Program, ProgramMark, Signal } from './contract.js';
import type { Limits } from './control-group.js';
import type { Ending } from './guest/runtime.js';

/** By name, or as `NAME=VALUE`: as the latter they take less room in the many processes that never look at them. */
export type Variables = ReadonlyMap<string, string> | readonly string[];

/** A process to start. */
export interface ProcessSpec {
  /** What it runs when that is nothing that can be started by a name; `argv` is what `ps` shows then. */
  readonly program?: Program;
  readonly argv: readonly string[];
  readonly env: Variables;
  readonly netns: string;
  readonly hostname: string;
  readonly files: FileTree;
  /** First process of a container: unheeded signals do not end it. */
  readonly init: boolean;
  /** Standard input: closed at once, open for `ProcessTable.input` (docker run -i or -t), or this text. */
  readonly stdin: 'closed' | 'open' | { readonly text: string };
  /** A program typed what it was started with: none of its streams is direct (see Sys). */
  readonly piped?: boolean;
  /** Input, output and errors are one terminal: what is typed is echoed and edited, some keys are signals, and lines
   * end in CR LF on their way out. */
  readonly tty: boolean;
  /** Size of the terminal; 24 rows of 80 columns when absent. */
  readonly window?: { readonly rows: number; readonly columns: number };
  /** Processes of one name see and count each other from 1: a container's. Absent: the node's own. */
  readonly pidns?: string;
  /** Allowed to change devices (on a host; not in a container). */
  readonly privileged: boolean;
  /** Debian packages that its image has beside busybox: their programs take the place of busybox' own. */
  readonly packages?: readonly string[];
  /** Where it starts; `/` when absent. */
  readonly workdir?: string;
  /** root when absent. */
  readonly credentials?: Credentials;
  /** Of its container. */
  readonly limits?: Limits;
  /** What its container was given, as files show it. Asked for when somebody looks. */
  readonly confines?: () => Confines;
}

export interface ProcessIo {
  /** False when nobody takes any more of it: the writer is ended by SIGPIPE. */
  write(stream: 'stdout' | 'stderr', text: string): void | boolean;
  /** Called once; never from within `start` before it has returned. */
  ended(exitCode: number): void;
  /** A process of its container was ended because all of them held more memory than they may. */
  ranOutOfMemory?(): void;
  /** See `Sys.mark`. */
  marked?(done: ProgramMark): void;
  /** Id of the container that it is in; absent on the machine itself. */
  readonly container?: string;
  /** That container's present name. */
  containerName?(): string | undefined;
  /** Absent where what the process was started with may have changed since. */
  readonly origin?: ProcessOrigin;
}

/** Says once more how the first process of a pid namespace was started, so that nobody has to keep it. */
export interface ProcessOrigin {
  spec(pidns: string): ProcessSpec;
  io(pidns: string): ProcessIo;
}

/** All processes of one node. */
export interface ProcessTable {
  /** The pid; or undefined when there is no such program (the caller says so in its own words). */
  start(spec: ProcessSpec, io: ProcessIo): number | undefined;
  signal(pid: number, signal: Signal): void;
  /** Something is typed at its terminal, or written into its open standard input. */
  input(pid: number, text: string): void;
  /** Whoever wrote into an open standard input has ended. A terminal stays open, as with Docker: Ctrl-D (\x04) is the
   * end of file there. */
  endInput(pid: number): void;
  /** The window of its terminal has another size. */
  resize(pid: number, rows: number, columns: number): void;
  /** What runs in a pid namespace, by the numbers that count there. */
  list(pidns: string | undefined): readonly ProcessRow[];
  /** SIGSTOP and SIGCONT of a container: a paused process does not go on until it is resumed. */
  pause(pid: number): void;
  resume(pid: number): void;
  /** No process will run again, and none is unwound: only the listeners of `Sys.onEnd` are called. */
  discard(ending: Exclude<Ending, 'exit'>): void;
  /** `docker update` of the container that the process is in. */
  setLimits(pid: number, limits: Limits): void;
  /** Whether `name` (a bare name or a path) can be run, by an image with these packages. */
  has(name: string, packages?: readonly string[]): boolean;
}
