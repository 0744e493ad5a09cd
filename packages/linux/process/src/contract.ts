// The system calls of a small Linux. A program is a generator function over Sys. It never sees the kernel itself, the
// machine's clock or another process's memory.

import type { Caveat, EngineProfile, EngineVersion, Operation, RandomStream, SimTime,
  WallTime } from '@netreel/sim';
import type { Errno, IcmpSocket, PacketSocket, StreamSocket, TcpListener, TcpSocket,
  UdpSocket, UnixListeners } from '@netreel/kernel';
import type { Ipv6 } from '@netreel/wire';
import type { ExecError } from './exec-failure.js';
import type { SocketHolder } from './socket-holders.js';
import type { Description } from './descriptor/description.js';
import type { DescriptorTable } from './descriptor/table.js';
import type { ProcessFiles } from './file-tree.js';
import type { NetView } from './net-view.js';
import type { ProcessControl } from './guest/control.js';
import type { Ending } from './guest/runtime.js';
import type { TlsLibrary } from './guest/tls.js';
import type { FinishedChild, StopRule } from './present-moment.js';
import type { SeenProcess } from './proc-pid.js';
import type { ResourceLimits } from './resource-limits.js';
import type { Outlet, TextSink, TextSource } from './text-stream.js';
import type { UnixListener } from './unix.js';
import type { WakeObserver } from './wake-observer.js';

/** `argv[0]` is the name by which the program was called. The program returns its exit status. */
export type Program = (sys: Sys, argv: readonly string[]) => Operation<number>;
import type { Tracer } from './tracer.js';

export type Signal = 'SIGHUP' | 'SIGINT' | 'SIGQUIT' | 'SIGKILL' | 'SIGTERM' | 'SIGUSR1' | 'SIGUSR2' | 'SIGWINCH'
  | 'SIGPIPE' | 'SIGALRM' | 'SIGILL' | 'SIGTRAP' | 'SIGABRT' | 'SIGBUS' | 'SIGFPE' | 'SIGSEGV' | 'SIGSTKFLT' | 'SIGCHLD'
  | 'SIGCONT' | 'SIGSTOP' | 'SIGTSTP' | 'SIGTTIN' | 'SIGTTOU' | 'SIGURG' | 'SIGXCPU' | 'SIGXFSZ' | 'SIGVTALRM'
  | 'SIGPROF' | 'SIGPOLL' | 'SIGPWR' | 'SIGSYS';

/** The identity of a process, credentials(7). Real and effective ids are the same here. */
export interface Credentials {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** CAP_NET_RAW, capabilities(7), which busybox' ping needs. */
  readonly rawSockets: boolean;
  /** False without CAP_NET_BIND_SERVICE. */
  readonly lowPorts?: boolean;
}

export interface Sys {
  readonly pid: number;
  readonly credentials: Credentials;
  /** Changed by `sh` assignments and by `export`; a child gets a copy. */
  readonly env: Map<string, string>;
  readonly hostname: string;
  /** The id of the process's container; undefined on the host itself. */
  readonly container: string | undefined;
  /** The monotonic clock, for timers and durations. */
  now(): SimTime;
  /** The host's wall clock, for dates: what it shows now, or would show at a moment of the monotonic clock. */
  wallTime(at?: SimTime): WallTime;
  /** The lab's time, for runtimes that compare with a recording. {@link now} follows the host's clock faults. */
  trueNow(): SimTime;
  readonly wakeObserver?: WakeObserver | undefined;
  /** A random stream that all processes of the host share. */
  readonly random: RandomStream;
  /** This process's own random stream. Drawing from it affects no other process. */
  readonly draws: RandomStream;
  /** Its draws for a native library, whose versions differ in how much they draw. */
  readonly libraryDraws: RandomStream;
  /** Draws that follow from the seed and this name, whatever the host and the process. */
  namedDraws(name: string): RandomStream;
  readonly tls: TlsLibrary | undefined;
  /** A private variable of the lab, which must not stand in a command line. */
  privateVariable(name: string): string | undefined;
  readonly net: NetView;
  /** The host's services, for root on the host; undefined in a container. */
  readonly services: ServiceControl | undefined;
  readonly files: ProcessFiles;
  /** umask(2). Children inherit it. */
  umask: number;
  /** For guests that work with bytes. 0, 1 and 2 begin as the streams of the text calls below. */
  readonly descriptors: DescriptorTable;

  /** The default source of `readLine` and its relatives. */
  readonly stdin: TextSource;
  stdout(text: string): void;
  stderr(text: string): void;
  /** The sinks of standard output and error, for a shell to pass on. A write to them raises no SIGPIPE. */
  readonly sinks: { readonly stdout: TextSink; readonly stderr: TextSink };
  /** The next line of standard input without its newline; undefined at its end. Waits while a terminal is open and
   * silent. */
  readLine(from?: TextSource): Operation<string | undefined>;
  /** Like `readLine`, but a caught signal ends the wait. */
  readLineOrSignal(from?: TextSource): Operation<{ readonly line: string } | 'end' | 'signal'>;
  /** Reads standard input up to its end. */
  readAll(from?: TextSource): Operation<string>;
  /** Returns the available text as soon as there is any; undefined at the end. */
  readSome(from?: TextSource): Operation<string | undefined>;

  readonly memory: Memory;
  readonly memoryGroup: MemoryGroup;
  /**
   * Charges work that is done without waiting: a command, a loop iteration, a line examined. Returns true when the time
   * slice is used up: `if (sys.usesProcessor(1)) yield* sys.yieldProcessor();`
   */
  usesProcessor(steps: number): boolean;
  /** sched_yield(2). Lets the virtual time pass that the work has cost. */
  yieldProcessor(): Operation<void>;
  /**
   * Returns the nanoseconds that a starting Node.js must wait because many others have just started. Without
   * this delay, a program that crashes and is restarted at once would stop the clock.
   */
  queueInterpreter(): number;

  sleep(ns: number): Operation<void>;
  /** Calls `action` after `ns`, whatever the program waits for then. Returns a function that cancels the call. */
  after(ns: number, action: () => void): () => void;
  /** Sleeps and then returns exit status 0. It must be the last act of the program that was called with `argv`. */
  rest(argv: readonly string[], ns: number): Operation<number>;
  /**
   * Waits until one of the sockets can be read, `until` (absolute) has come, or a caught signal arrived; true when a
   * socket is ready. `serve` may be called in place of the program when a socket wakes it, and returns whether it has
   * done all that there was to do. The wait then goes on.
   */
  waitReadable(sockets: readonly { onReadable: (() => void) | undefined; readable(): boolean }[],
    until: SimTime, serve?: () => boolean): Operation<boolean>;

  udpSocket(): UdpSocket;
  icmpSocket(): IcmpSocket;
  icmp6Socket(): IcmpSocket<Ipv6>;
  tcpSocket(): TcpSocket;
  tcpListener(): TcpListener;
  /** Connects to a Unix socket, unix(7). */
  unixSocket(path: string): StreamSocket | Errno;
  /** Creates a socket file and listens on it for processes of the same container. */
  unixListener(path: string): UnixListener | Errno;
  /** The Unix sockets of the host that have a name; undefined where there can be none. */
  readonly unixListeners: UnixListeners | undefined;
  /** Makes this process the owner of an accepted connection, which is then closed when the process ends. */
  own<S extends { close(): void }>(socket: S): S;
  /** Gives up a socket that is closed or has another owner. */
  disown(socket: { close(): void }): void;
  /** Sees the frames of one link of the namespace (by index), or of all of them (0). */
  packetSocket(link: number): PacketSocket;

  /** setns(2) for a network namespace. The process and its later children are killed when that one is deleted. */
  enterNetns(netns: string): void;

  /** Absolute path of the working directory. */
  cwd: string;
  /** The resource limits of the process and its children, if they were changed. {@link seen} has the effective ones. */
  limits: ResourceLimits | undefined;
  /** The process as its files in /proc show it. */
  seen(): SeenProcess;

  /**
   * Sets a signal's handler; undefined restores the default. By default SIGKILL, SIGTERM, SIGINT and others end the
   * process with status 128 + number. As on Linux, PID 1 of a container gets only SIGKILL and the signals that it
   * catches. An ignored signal stays ignored in children and after `exec`.
   */
  catchSignal(signal: Signal, handler: (() => void) | 'ignore' | undefined): void;

  /** Calls `listener` once when this process ends, also by a power loss or with its lab. It frees what the process
   * holds of the real machine, and must not touch the simulation. Returns a function that removes it. */
  onEnd(listener: (ending: Ending) => void): () => void;

  /** Hears what this process does to the rest of the lab. New children and sockets inherit it. */
  tracer?: Tracer | undefined;

  /** For runtimes whose guests make Linux's own system calls. */
  readonly control: ProcessControl;

  /** Records what the program has done since its last mark. */
  mark(done: ProgramMark): void;
  /** Records that the run's verdict does not cover something that this program was asked to do. */
  caveat(...caveat: Caveat): void;

  /**
   * Runs another program and waits for its exit status, which is 127 if it does not exist. `input` is its standard
   * input. Its output goes to `stdout` and `stderr`, or else to those of this process.
   */
  run(argv: readonly string[], options?: RunOptions): Operation<number>;
  /** Starts another program; undefined if it does not exist. The child ends with this process at the latest. */
  spawn(argv: readonly string[], options?: RunOptions): Child | undefined;
  /**
   * Runs a program to its end within this call, for callers that cannot wait. A program that needs virtual time is
   * stopped. Returns undefined if the program does not exist.
   */
  runAtOnce(argv: readonly string[], options: RunOptions, rule: StopRule): FinishedChild | undefined;
  /** False while its container or its host has as many processes as it may. */
  readonly canFork: boolean;
  /** Starts `program` as a process of its own, as fork does: a subshell, a stage of a pipeline. */
  fork(program: Program, argv: readonly string[], options?: RunOptions): Child;
  /** Starts `program` as a daemon, which has no input or output and outlives this process. Returns its pid. */
  detach(program: Program, argv: readonly string[], options?: RunOptions): number;
  /**
   * Replaces this program, as execve(2) does: pid and files stay, and handlers are reset. Returns 127 if the program
   * does not exist.
   */
  exec(argv: readonly string[], streams?: Pick<RunOptions, 'stdin' | 'stdout' | 'stderr' | 'outlet' | 'isBuiltIn'>):
    Operation<number>;
  /** kill(2): sends a signal to a process of the same namespace, or with a negative number to a process group. False
   * when there is none. Signal 0 only asks that. */
  kill(pid: number, signal: Signal | 0): boolean;
  /** getpgid(2); undefined when there is no such process. */
  processGroupOf(pid: number): number | undefined;
  /** All processes of the PID namespace, as `ps` shows them. */
  processes(): readonly ProcessRow[];
  /** The processes that hold the sockets of its network namespace, by socket, as far as it may see them in /proc. */
  socketHolders(): ReadonlyMap<number, readonly SocketHolder[]>;
  /** The terminal it was started on, if any. */
  readonly terminal: TerminalView | undefined;
  /** Whether standard input (0), output (1) or error (2) is that terminal. */
  isTerminal(descriptor: 0 | 1 | 2): boolean;
  /** Whether standard input (0), output (1) or error (2) is still that of the process which was started from outside:
   * no pipe, file or substitution lies between. */
  isDirect(descriptor: 0 | 1 | 2): boolean;
  /** Whether `name` (a bare name or a path) can be run. */
  has(name: string): boolean;
  /** Why execve(2) refuses the executable file `name`. With ENOEXEC, `spawn` and `exec` give it to the shell. */
  execError(name: string): ExecError | undefined;
  /** The file that `name` would run; undefined when there is none. */
  locate(name: string): string | undefined;
}

/** The single calls since a program's previous mark, by which the first that differs is found. May be empty. */
export interface CallTrail {
  /** The names that occur, with commas between them. */
  readonly callNames: string;
  /** Two bytes for each call: the place of its name, and the lowest byte of the digest after it. */
  readonly callChecks: Uint8Array;
}

/** What one program did up to a moment, so that two executions can be compared program by program. */
export interface ProgramMark extends CallTrail {
  readonly pid: number;
  /** Its file, or what stands for it. */
  readonly program: string;
  /** The time of the program's previous mark, or of its start. */
  readonly since: SimTime;
  /** The number of its system calls since it began. The digest covers them with their answers and times. */
  readonly calls: number;
  readonly digest: number;
  readonly ended: boolean;
  /** The limit of the real machine that ended the program, if any. The inputs do not determine when it is reached. */
  readonly limit: '' | 'time' | 'memory' | 'heap' | 'calibration';
  /** For `time`, the program's position if it is known. For `memory`, the limit that was exceeded. */
  readonly place: string;
}

/**
 * A program declares its memory use here. If there is not enough, both calls end the program with "out of memory" and
 * do not return.
 */
export interface Memory {
  /** Checks for room before a temporary value is built whose size a user chose. */
  ask(sizeBytes: number): void;
  /**
   * Sets the bytes that `owner`, which may be any value, holds from now on. A process's memory is released when it
   * ends.
   */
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
  /** Standard input as a stream. Without it and without `input`, the child inherits the parent's. */
  readonly stdin?: TextSource;
  /** Returns false if there is no reader any more, which ends the writer by SIGPIPE. */
  readonly stdout?: (text: string) => void | boolean;
  readonly stderr?: (text: string) => void | boolean;
  /** Backpressure for `stdout`: while it is full, the child reads no further input. */
  readonly outlet?: Outlet | undefined;
  /** Descriptors by number, which replace or add to those that the child inherits. */
  readonly descriptors?: readonly (Description | undefined)[];
  /** The child gets only `descriptors`, and inherits none. */
  readonly closesOthers?: boolean;
  /** The child also gets the descriptors that are closed on exec. */
  readonly isCopy?: boolean;
  /** The program to run, where `argv[0]` is only what that calls itself. */
  readonly file?: string;
  /** For `exec`: runs the simulated program of that name, whatever files the container has. */
  readonly isBuiltIn?: boolean;
  readonly env?: ReadonlyMap<string, string>;
  /** The child's working directory, as an absolute path. */
  readonly cwd?: string;
  readonly credentials?: Credentials;
  readonly tracer?: Tracer;
  /** The child leads a process group of its own. */
  readonly newGroup?: boolean;
  /** This process reaps the orphans among the child's descendants, in place of process 1. */
  readonly hasSubreaper?: boolean;
  /** Called when the child has ended, to close the pipes that it held. */
  readonly ended?: (() => void) | undefined;
  /** Keeps the terminal's keyboard signals from the child and its descendants. */
  readonly background?: boolean;
  /** Lets the child outlive this process, as long as its container or its host runs. */
  readonly lasting?: boolean;
  /** The child has no parent from its start. */
  readonly isDaemon?: boolean;
}

/** What a process sees and sets of its terminal. */
export interface TerminalView {
  readonly rows: number;
  readonly columns: number;
  /** Whether typed characters are echoed. */
  echo: boolean;
  /** Whether input is delivered line by line, after editing (canonical mode). */
  lineEditing: boolean;
  /** Whether keys such as Ctrl-C send signals. */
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
  /** S is sleeping, as every process is between two moments; T is stopped. */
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
  /** Like `wait`, but a caught signal ends the wait with undefined. */
  waitOrSignal(): Operation<number | undefined>;
}

/**
 * The services of a host. Starting and stopping return when they are done, and apply only to a service that has a
 * state.
 */
export interface ServiceControl {
  state(name: string): 'active' | 'inactive' | undefined;
  /** Returns why it did not start. */
  start(name: string): Operation<string | undefined>;
  stop(name: string): Operation<void>;
  /** The version of Docker Engine that is installed. */
  engineProfile(): EngineProfile;
  /** Replaces it while the service is stopped. */
  installEngine(version: EngineVersion): void;
  /** What the command of a running service prints; undefined when it has no such command. */
  command(name: string, words: readonly string[]): string | undefined;
}

export type { FileStat, FileTree } from './file-tree.js';
export type { Outlet, TextSink, TextSource } from './text-stream.js';
export type { LinkRow } from '@netreel/kernel';
export type { NetControl, NetView } from './net-view.js';
export type { ProcessIo, ProcessOrigin, ProcessSpec, ProcessTable, Variables } from './process-table.js';
