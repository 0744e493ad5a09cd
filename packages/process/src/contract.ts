// What a program may do: the system calls of a small Linux, as values and waits. A program is a generator function over
// Sys; it never sees the kernel itself, the clock of the machine or another process' memory.

import type { CaveatKind, Operation, RandomStream, SimTime, WallTime } from '@netreel/sim';
import type { Errno, IcmpSocket, PacketSocket, StreamSocket, TcpListener, TcpSocket,
  UdpSocket } from '@netreel/kernel';
import type { Ipv6 } from '@netreel/wire';
import type { Description } from './descriptor/description.js';
import type { DescriptorTable } from './descriptor/table.js';
import type { ProcessFiles } from './file-tree.js';
import type { NetView } from './net-view.js';
import type { Ending } from './guest/runtime.js';
import type { SeenProcess } from './proc-pid.js';
import type { ResourceLimits } from './resource-limits.js';
import type { Outlet, TextSink, TextSource } from './text-stream.js';
import type { UnixListener } from './unix.js';

/** `argv[0]` is the name it was called by. Ends with the exit status. */
export type Program = (sys: Sys, argv: readonly string[]) => Operation<number>;

export type Signal = 'SIGHUP' | 'SIGINT' | 'SIGQUIT' | 'SIGKILL' | 'SIGTERM' | 'SIGUSR1' | 'SIGUSR2' | 'SIGWINCH'
  | 'SIGPIPE' | 'SIGALRM' | 'SIGILL' | 'SIGTRAP' | 'SIGABRT' | 'SIGBUS' | 'SIGFPE' | 'SIGSEGV' | 'SIGSTKFLT' | 'SIGCHLD'
  | 'SIGCONT' | 'SIGSTOP' | 'SIGTSTP' | 'SIGTTIN' | 'SIGTTOU' | 'SIGURG' | 'SIGXCPU' | 'SIGXFSZ' | 'SIGVTALRM'
  | 'SIGPROF' | 'SIGPOLL' | 'SIGPWR' | 'SIGSYS';

/** Who a process is, credentials(7). Real and effective ids are the same here. */
export interface Credentials {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** CAP_NET_RAW, capabilities(7): packets of one's own making, which busybox' ping needs. */
  readonly rawSockets: boolean;
}

export interface Sys {
  readonly pid: number;
  readonly credentials: Credentials;
  /** Changed by `sh` assignments and by `export`; a child gets a copy. */
  readonly env: Map<string, string>;
  readonly hostname: string;
  /** Id of its container; undefined on the machine itself. */
  readonly container: string | undefined;
  /** The monotonic clock, for timers and durations. */
  now(): SimTime;
  /** The host's wall clock, for dates: what it shows now, or would show at a moment of the monotonic clock. */
  wallTime(at?: SimTime): WallTime;
  /** The lab's time, for runtimes that compare with a recording. {@link now} follows the host's clock faults. */
  trueNow(): SimTime;
  /** One sequence for all processes of the machine. */
  readonly random: RandomStream;
  /** Draws of this process alone: one more of them changes no other process. */
  readonly draws: RandomStream;
  readonly net: NetView;
  /** Of the machine, for root on it; undefined in a container. */
  readonly services: ServiceControl | undefined;
  readonly files: ProcessFiles;
  /** umask(2). Children get it. */
  umask: number;
  /** For guests that work with bytes. 0, 1 and 2 begin as the streams of the text calls below. */
  readonly descriptors: DescriptorTable;

  /** What `readLine` and the like read from when they are told nothing else. */
  readonly stdin: TextSource;
  stdout(text: string): void;
  stderr(text: string): void;
  /** Where both go, for a shell to hand on. A write to these raises no SIGPIPE. */
  readonly sinks: { readonly stdout: TextSink; readonly stderr: TextSink };
  /** The next line of standard input without its newline; undefined at its end. Waits while a terminal is open and
   * silent. */
  readLine(from?: TextSource): Operation<string | undefined>;
  /** The same, but a caught signal ends the waiting. */
  readLineOrSignal(from?: TextSource): Operation<{ readonly line: string } | 'end' | 'signal'>;
  /** Whole standard input that was piped in. */
  readAll(from?: TextSource): Operation<string>;
  /** What there is to read, as soon as there is any; undefined at the end. */
  readSome(from?: TextSource): Operation<string | undefined>;

  readonly memory: Memory;
  readonly memoryGroup: MemoryGroup;
  /** Counts work that is done without waiting: a command, a round of a loop, a line looked at. True when the present
   * time slice is used up: `if (sys.usesProcessor(1)) yield* sys.yieldProcessor();` */
  usesProcessor(steps: number): boolean;
  /** sched_yield(2): time passes, as it does for whoever works. */
  yieldProcessor(): Operation<void>;
  /** Before Node.js or Python starts: nanoseconds that it has to wait, as many were started just before. Without them,
   * a program that crashes and is started again at once would stop the clock. */
  queueInterpreter(): number;

  sleep(ns: number): Operation<void>;
  /** The last thing that a program does which was called with `argv`: it sleeps, and its exit code is 0. */
  rest(argv: readonly string[], ns: number): Operation<number>;
  /** Waits until one of the sockets can be read, `untilNs` (absolute) has come, or a caught signal arrived; true
   * when a socket is ready. */
  waitReadable(sockets: readonly { onReadable: (() => void) | undefined; readable(): boolean }[],
    until: SimTime): Operation<boolean>;

  udpSocket(): UdpSocket;
  icmpSocket(): IcmpSocket;
  icmp6Socket(): IcmpSocket<Ipv6>;
  tcpSocket(): TcpSocket;
  tcpListener(): TcpListener;
  /** Connects to whoever listens at a socket file, unix(7). */
  unixSocket(path: string): StreamSocket | Errno;
  /** Waits at a socket file, which it makes, for others of its container. */
  unixListener(path: string): UnixListener | Errno;
  /** Makes this process the owner of a connection that it accepted: it is closed with it. */
  own<S extends { close(): void }>(socket: S): S;
  /** It is closed, or somebody else's now. */
  disown(socket: { close(): void }): void;
  /** Sees the frames of one link of the namespace (by index), or of all of them (0). */
  packetSocket(link: number): PacketSocket;

  /** Absolute path of the working directory. */
  cwd: string;
  /** What it and its children may use, once anybody changed it; {@link seen} has what counts. */
  limits: ResourceLimits | undefined;
  /** What its files in /proc tell of it. */
  seen(): SeenProcess;

  /** Signals that arrived and that this process catches. Without a catch SIGKILL, SIGTERM, SIGINT … end it with 128 +
   * number (pid 1 of a container, like Linux's, only heeds those it catches, and SIGKILL). No handler restores that.
   * An ignored signal stays ignored in children and after `exec`. */
  catchSignal(signal: Signal, handler: (() => void) | 'ignore' | undefined): void;

  /** Calls `listener` once when this process ends, also by a power loss or with its lab. It frees what the process
   * holds of the real machine, and must not touch the simulation. Returns a function that removes it. */
  onEnd(listener: (ending: Ending) => void): () => void;

  /** Tells the history what the program did since it told last. */
  mark(done: ProgramMark): void;
  /** Records that the run's verdict does not cover something that this program was asked to do. */
  caveat(kind: CaveatKind, detail: string): void;

  /** Runs another program and waits for its exit status, 127 when there is none of that name. `input` is its standard
   * input; output goes where this process' goes, or to `stdout` and `stderr`. */
  run(argv: readonly string[], options?: RunOptions): Operation<number>;
  /** Starts another program beside this one; undefined when there is none of that name. It ends with this process
   * at the latest. */
  spawn(argv: readonly string[], options?: RunOptions): Child | undefined;
  /** Runs a program to its end within this very call, for those that cannot wait. One that takes time is killed;
   * undefined when there is none of that name. */
  runAtOnce(argv: readonly string[], options?: RunOptions): Child | undefined;
  /** Starts `program` as a process of its own, as fork does: a subshell, a stage of a pipeline. */
  fork(program: Program, argv: readonly string[], options?: RunOptions): Child;
  /** Starts `program` as a daemon: without input and output, and it goes on when this process ends. Its pid. */
  detach(program: Program, argv: readonly string[]): number;
  /** Becomes another program: same pid, same files, no signal caught any more. 127 when there is none of that name. */
  exec(argv: readonly string[], streams?: Pick<RunOptions, 'stdin' | 'stdout' | 'stderr' | 'outlet'>):
    Operation<number>;
  /** Sends a signal to a process of the same namespace; false when there is no such process. */
  kill(pid: number, signal: Signal): boolean;
  /** All that run in its namespace, as `ps` shows them. */
  processes(): readonly ProcessRow[];
  /** The terminal it was started on, if any. */
  readonly terminal: TerminalView | undefined;
  /** Whether standard input (0), output (1) or error (2) is that terminal. */
  isTerminal(descriptor: 0 | 1 | 2): boolean;
  /** Whether standard input (0), output (1) or error (2) is still that of the process which was started from outside:
   * no pipe, file or substitution lies between. */
  isDirect(descriptor: 0 | 1 | 2): boolean;
  /** Whether `name` (a bare name or a path) can be run. */
  has(name: string): boolean;
  /** The file that `name` would run; undefined when there is none. */
  locate(name: string): string | undefined;
}

/** What one program did up to a moment, so that two executions can be compared program by program. */
export interface ProgramMark {
  readonly pid: number;
  /** Its file, or what stands for it. */
  readonly program: string;
  /** When it told last, or began. */
  readonly since: SimTime;
  /** Its system calls since it began, their number and a digest of them with their answers and moments. */
  readonly calls: number;
  readonly digest: number;
  readonly ended: boolean;
  /** The limit of the real machine that ended it, if one did: no input says when that strikes. */
  readonly limit: '' | 'time' | 'memory' | 'heap';
  /** For `time` where it was then, if that is known. For `memory` which limit it passed. */
  readonly place: string;
}

/** What a program says of its memory. Both calls end the program with "out of memory" where there is not so much: they
 * do not return. */
export interface Memory {
  /** Before something is built whose size a user chose, and that is gone after this step. */
  ask(sizeBytes: number): void;
  /** `owner`, any value, holds so many bytes from now on, instead of what it held before; 0 when it is gone. What a
   * process holds is let go when it ends. */
  hold(owner: unknown, sizeBytes: number): void;
}

/** The memory cgroup of a container, for runtimes that measure their programs themselves. */
export interface MemoryGroup {
  /** `--memory`. */
  readonly memoryLimitBytes: number | undefined;
  /** Ends the calling process as the OOM killer does. */
  killForMemory(): never;
}

export interface RunOptions {
  readonly input?: string;
  /** Standard input as a stream; this process' own when neither it nor `input` is given. */
  readonly stdin?: TextSource;
  /** Answers false when nobody reads any more: the writer is ended by SIGPIPE. */
  readonly stdout?: (text: string) => void | boolean;
  readonly stderr?: (text: string) => void | boolean;
  /** Says when whoever reads `stdout` lags behind: the writer reads no more until then. */
  readonly outlet?: Outlet | undefined;
  /** By number, descriptors that it gets in the place of, or beside, those that it inherits. */
  readonly descriptors?: readonly (Description | undefined)[];
  readonly env?: ReadonlyMap<string, string>;
  /** Called when it has ended: closes the pipes that it held. */
  readonly ended?: (() => void) | undefined;
  /** Neither it nor what it starts gets the signals of the terminal's keys. */
  readonly background?: boolean;
  /** It goes on when this process ends, as long as its container does. */
  readonly lasting?: boolean;
}

/** What a process sees and sets of its terminal. */
export interface TerminalView {
  readonly rows: number;
  readonly columns: number;
  /** Whether what is typed is shown. */
  echo: boolean;
  /** Whether it is handed on line by line, after editing. */
  lineEditing: boolean;
  /** Whether keys such as Ctrl-C are signals, or typed like others. */
  keySignals: boolean;
}

/** A line of `ps`. */
export interface ProcessRow {
  readonly pid: number;
  readonly uid: number;
  readonly gid: number;
  readonly parentPid: number;
  readonly command: readonly string[];
  readonly startedAt: SimTime;
  /** S: sleeps, as everything here does between two moments; T: paused. */
  readonly state: 'S' | 'T';
}

/** A process that another one started. */
export interface Child {
  readonly pid: number;
  /** Its exit status, once it has one. */
  readonly exitCode: number | undefined;
  /** The signal that ended it, if one did. */
  readonly endedBy: Signal | undefined;
  wait(): Operation<number>;
  /** The same, but a caught signal ends the waiting: undefined. */
  waitOrSignal(): Operation<number | undefined>;
}

/** The services of a machine. Starting and stopping ends when it is done; only what has a state can be. */
export interface ServiceControl {
  state(name: string): 'active' | 'inactive' | undefined;
  start(name: string): Operation<void>;
  stop(name: string): Operation<void>;
  /** What the command of a running service prints; undefined when it has no such command. */
  command(name: string, words: readonly string[]): string | undefined;
}

export type { FileStat, FileTree } from './file-tree.js';
export type { Outlet, TextSink, TextSource } from './text-stream.js';
export type { LinkRow } from '@netreel/kernel';
export type { NetControl, NetView } from './net-view.js';
export type { ProcessIo, ProcessOrigin, ProcessSpec, ProcessTable, Variables } from './process-table.js';
