// The process table of one node.

import { type Handler, NEVER, RowMap, type SimTime, TextMap } from '@netreel/sim';
import type { CpuStat } from './computing/cores.js';
import type { FreeComputingObserver } from './computing/cpu-meter.js';
import { ControlGroup, type Limits, MachineLimits, type ThreadStalls } from './control-group.js';
import type { Credentials, Outlet, ProcessIo, ProcessRow, ProcessSpec, ProcessTable, Program, Signal,
  TextSource } from './contract.js';
import { execError, failingStart, shellFor } from './exec-failure.js';
import { ProgramFailure } from './failure.js';
import { EndListeners } from './guest/end-listeners.js';
import type { Ending } from './guest/runtime.js';
import { type Catalogue, DEFAULT_SEARCH_PATH, programAt, programNamed } from './loader.js';
import { LogOutlet } from './log-outlet.js';
import { PidNamespace } from './pid-namespace.js';
import { Pipe } from './pipe.js';
import { CALL, type ProcessPort } from './process-port.js';
import { Process } from './process.js';
import { variableOf, type ProcessStart, type ProcessWorld } from './process-start.js';
import { Resting } from './resting.js';
import { socketHolders } from './socket-holders.js';
import { Terminal } from './terminal.js';
import type { ProcessUsage } from './usage.js';
import type { WakeObserver } from './wake-observer.js';

/** Lower ids belong to what a real machine starts before anybody logs in. */
const FIRST_PID = 1001;

const ROOT: Credentials = { uid: 0, gid: 0, groups: [0], rawSockets: true };

/** A process that was started from outside, with its callbacks. */
class Entry implements Outlet {
  root: Process | undefined = undefined;
  stdin: Pipe | Terminal = new Pipe();
  over = false;
  /** Created with the first output, since many processes write nothing. */
  private log: LogOutlet | undefined = undefined;

  constructor(readonly pid: number, readonly group: ControlGroup, private readonly io: ProcessIo,
    private readonly port: ProcessPort) {}

  write(stream: 'stdout' | 'stderr', text: string): boolean {
    if (this.over) return true;
    this.log ??= new LogOutlet(this.port);
    this.log.written(text.length);
    return this.io.write(stream, text) !== false;
  }

  get full(): boolean { return this.log?.full === true; }
  get onRoom(): Outlet['onRoom'] { return this.log?.onRoom; }
  set onRoom(wake: Outlet['onRoom']) { if (this.log !== undefined) this.log.onRoom = wake; }

  ended(exitCode: number): void {
    this.io.ended(exitCode);
  }
}

const NO_PACKAGES: readonly string[] = [];
const NO_PROGRAMS: ReadonlyMap<string, Program> = new Map();
/** The remainder of a program that only sleeps and then ends. */
const ASLEEP: Program = (sys, argv) => sys.rest(argv, 0);
const ON_TERMINAL: readonly boolean[] = [true, true, true];
const ELSEWHERE: readonly boolean[] = [false, false, false];
const ALL_DIRECT: readonly boolean[] = [true, true, true];

class Entries extends RowMap<number, Entry | Resting> {
  protected keyAt(place: number): number {
    return this.rows[place]!.pid;
  }
}

export class Processes implements ProcessTable {
  private readonly entries = new Entries();
  private readonly world: ProcessWorld;
  /** The containers' PID namespaces, by name. Each ends with its last process. */
  private readonly namespaces = new TextMap<PidNamespace | Resting>();
  private readonly machine: MachineLimits;
  private readonly ownPids: PidNamespace;
  private lastPid = FIRST_PID - 1;
  private isFrozen = false;
  private readonly alarm: Handler<Resting> = { fire: (resting) => this.wake(resting).waiting.woken() };

  /** `own` has the programs that only the node itself can run. */
  constructor(private readonly port: ProcessPort, private readonly catalogue: Catalogue,
    own: ReadonlyMap<string, Program> = NO_PROGRAMS) {
    this.machine = new MachineLimits(port);
    this.ownPids = new PidNamespace(FIRST_PID - 1, new ControlGroup(this.machine), true);
    const ownCatalogue: Catalogue = { programs: own, packages: catalogue.packages };
    this.world = { port, deviceDraws: () => port.random('devices'), endListeners: new EndListeners(),
      tls: catalogue.runtimes?.find(({ tls }) => tls !== undefined)?.tls,
      programOf: (name, place) => (place.files.holdsPrograms === true ? undefined : programNamed(ownCatalogue, name))
        ?? programAt(catalogue, name, place),
      shellFor: (name, place) => shellFor(catalogue, name, place),
      execError: (name, place) => execError(catalogue, name, place),
      socketHolders: (viewer) => socketHolders(viewer, this.all(), this.ownPids, port.engine) };
  }

  start(spec: ProcessSpec, io: ProcessIo, delayNs = 0): number | undefined {
    const program = spec.program ?? this.programFor(spec);
    if (program === undefined) return undefined;
    const pid = ++this.lastPid;
    this.put(pid, spec, io, delayNs === 0 ? program : delayed(program, delayNs)).begin();
    return pid;
  }

  private programFor({ argv: [name = ''], files, env, workdir = '/', packages = NO_PACKAGES }: ProcessSpec):
    Program | undefined {
    const place = { files, path: variableOf(env, 'PATH') ?? DEFAULT_SEARCH_PATH, cwd: workdir || '/', packages };
    return this.world.programOf(name, place) ?? failingStart(this.catalogue, name, place);
  }

  /** Adds a process to the table without running its program yet. */
  private put(pid: number, spec: ProcessSpec, io: ProcessIo, program: Program): Process {
    const pids = this.namespaceOf(spec.pidns);
    // A container is paused as a whole, including processes that outlived their parents.
    const group = spec.pidns === undefined ? new ControlGroup(this.machine) : pids.group;
    if (spec.limits !== undefined) group.limits = spec.limits;
    group.owner = io;
    const entry = new Entry(pid, group, io, this.port);
    const terminal = spec.tty ? terminalOf(entry, spec) : undefined;
    if (terminal !== undefined) entry.stdin = terminal;
    const { stdin } = entry;
    if (typeof spec.stdin === 'object') this.give(stdin, spec.stdin.text);
    if (spec.stdin !== 'open') this.finish(stdin);
    const { stdout, stderr } = outletsOf(entry, terminal);
    const root = entry.root = new Process(this.world, {
      program, argv: spec.argv, confines: spec.confines, env: spec.env, cwd: spec.workdir ?? '/', netns: spec.netns,
      credentials: spec.credentials ?? ROOT, hostname: spec.hostname, umask: spec.umask,
      files: spec.files, init: spec.init, privileged: spec.privileged, stdin: stdin as TextSource,
      terminal, onTerminal: spec.tty ? ON_TERMINAL : ELSEWHERE,
      direct: spec.piped === true ? ELSEWHERE : ALL_DIRECT, pids, lasting: false,
      packages: spec.packages ?? NO_PACKAGES, background: false, stdout, stderr, outlet: entry, ended: undefined,
      rests: (ns) => this.rest(pid, spec, io, ns), tracer: this.port.tracing?.tracerOf(io),
    }, group);
    this.entries.set(pid, entry);
    root.onExit = this.exit(pid, entry, pids, spec.pidns);
    return root;
  }

  /** Parks a process that will only sleep. Returns false if it has state beyond what it was started with. */
  private rest(pid: number, spec: ProcessSpec, io: ProcessIo, ns: number): boolean {
    const { port } = this;
    const { pidns } = spec;
    const pids = pidns === undefined ? undefined : this.namespaces.get(pidns);
    if (spec.tty || pidns === undefined || !(pids instanceof PidNamespace) || !pids.isNew) return false;
    pids.group.processRests();
    const resting = new Resting(pid, pidns, io.origin ?? { spec: () => spec, io: () => io }, port.now());
    this.entries.set(pid, resting);
    this.namespaces.set(pidns, resting);
    const until = port.now() + ns;
    if (until < NEVER) resting.alarm = port.schedule(until, this.alarm, resting);
    return true;
  }

  /** Rebuilds a parked process as it would be by now. */
  private wake(resting: Resting): Process {
    const { pid, pidns, origin, startedAt, alarm } = resting;
    if (resting.process !== undefined) return resting.process;
    const spec = origin.spec(pidns);
    this.namespaces.set(pidns, new PidNamespace(0, new ControlGroup(this.machine)));
    const process = resting.process = this.put(pid, spec, origin.io(pidns), ASLEEP);
    process.goOn(startedAt, alarm);
    return process;
  }

  private entryOf(pid: number): Entry | undefined {
    if (this.isFrozen) return undefined;
    const entry = this.entries.get(pid);
    if (!(entry instanceof Resting)) return entry;
    this.wake(entry);
    return this.entries.get(pid) as Entry;
  }

  private exit(pid: number, entry: Entry, pids: PidNamespace, pidns: string | undefined): (exitCode: number) => void {
    return (exitCode) => {
      entry.over = true;
      this.entries.delete(pid);
      if (pidns !== undefined && pids.empty) this.namespaces.delete(pidns);
      // The callback may remove the namespace, so it runs from the agenda and not within a call that uses the
      // namespace.
      this.port.schedule(this.port.now(), CALL, () => entry.ended(exitCode));
    };
  }

  signal(pid: number, signal: Signal): void {
    this.entryOf(pid)?.root?.deliver(signal);
  }

  signalForeground(pid: number, signal: Signal): void {
    this.entryOf(pid)?.root?.fromTerminal(signal);
  }

  killTree(pid: number): void {
    const root = this.entryOf(pid)?.root;
    const neighbours = this.byNamespace().find((all) => all.some((each) => each === root)) ?? [];
    const treeOf = (process: Process): Process[] =>
      [process, ...neighbours.filter(({ parentPid }) => parentPid === process.pid).flatMap(treeOf)];
    for (const process of root ? treeOf(root) : []) process.deliver('SIGKILL');
  }

  input(pid: number, text: string): void {
    const entry = this.entryOf(pid);
    if (entry !== undefined) this.give(entry.stdin, text);
  }

  endInput(pid: number): void {
    const stdin = this.entryOf(pid)?.stdin;
    if (stdin instanceof Pipe) stdin.end();
  }

  resize(pid: number, rows: number, columns: number): void {
    const stdin = this.entryOf(pid)?.stdin;
    if (stdin instanceof Terminal) stdin.resize(rows, columns);
  }

  list(pidns: string | undefined): readonly ProcessRow[] {
    return pidns === undefined || this.namespaces.has(pidns) ? this.namespaceOf(pidns).rows() : [];
  }

  usage(pidns: string): readonly ProcessUsage[] {
    const pids = this.namespaces.get(pidns);
    return pids instanceof PidNamespace ? (pids.all() as Process[]).map((process) => process.usage()) : [];
  }

  cpuStat(pidns: string): CpuStat | undefined {
    const pids = this.namespaces.get(pidns);
    return pids instanceof PidNamespace ? pids.group.cpuStat : undefined;
  }

  discard(ending: Exclude<Ending, 'exit'>): void {
    this.world.endListeners.notifyAll(ending);
  }

  setLimits(pid: number, limits: Limits): void {
    const entry = this.entryOf(pid);
    if (entry !== undefined) entry.group.limits = limits;
    this.machine.cores?.update();
  }

  pause(pid: number): void {
    const entry = this.entryOf(pid);
    if (entry !== undefined) entry.group.frozen = true;
    this.machine.cores?.update();
  }

  resume(pid: number): void {
    const entry = this.entryOf(pid);
    if (entry === undefined || !entry.group.frozen) return;
    entry.group.frozen = false;
    this.machine.cores?.update();
    for (const held of entry.group.held.splice(0)) this.port.schedule(this.port.now(), CALL, held);
  }

  get slowness(): ProcessTable['slowness'] { return this.machine.slowness; }
  set slowness(slowness: ProcessTable['slowness']) { this.machine.slowness = slowness; }

  stallThreads(stalls: ThreadStalls | undefined): void { this.machine.threadStalls = stalls; }

  observeWakes(observer: WakeObserver): void { this.port.wakes = observer; }

  observeFreeComputing(observer: FreeComputingObserver): void { this.machine.onFreeComputing = observer; }

  stall(pidns: string, until: SimTime): void {
    const pids = this.namespaces.get(pidns);
    if (pids instanceof PidNamespace) pids.group.stalledUntil = until;
  }

  killNow(pidns: string): void {
    const pids = this.namespaces.get(pidns);
    if (!(pids instanceof PidNamespace)) return;
    pids.group.frozen = pids.group.isKilled = true;
    const running = (pids.all() as Process[]).filter(({ waiting }) => waiting.running);
    for (const process of running) process.deliver('SIGKILL');
    if (running.length > 0) throw new ProgramFailure(undefined, 'SIGKILL');
  }

  freeze(spares: (argv: readonly string[]) => boolean): void {
    this.isFrozen = true;
    for (const entry of this.entries.values()) {
      if (!(entry instanceof Resting)) entry.group.frozen ||= !spares(entry.root?.argv ?? []);
      else if (entry.alarm !== undefined) this.port.cancel(entry.alarm);
    }
    for (const process of this.all()) if (process.waiting.frozen) process.waiting.stop();
  }

  ownerOf(socket: { close(): void }): Process | undefined {
    return this.all().find((process) => process.owns(socket));
  }

  /** Without those that are parked. */
  private all(): Process[] {
    return this.byNamespace().flat();
  }

  private byNamespace(): Process[][] {
    return [this.ownPids, ...this.namespaces.values()]
      .map((pids) => (pids instanceof Resting ? [] : pids.all() as Process[]));
  }

  has(name: string, packages: readonly string[] = []): boolean {
    return programNamed(this.catalogue, name, packages) !== undefined;
  }

  private namespaceOf(pidns: string | undefined): PidNamespace {
    if (pidns === undefined) return this.ownPids;
    const known = this.namespaces.get(pidns);
    if (known instanceof Resting) this.wake(known);
    else if (known === undefined) this.namespaces.set(pidns, new PidNamespace(0, new ControlGroup(this.machine)));
    return this.namespaces.get(pidns) as PidNamespace;
  }

  private give(stdin: Pipe | Terminal, text: string): void {
    if (stdin instanceof Terminal) stdin.type(text);
    else stdin.write(text);
  }

  private finish(stdin: Pipe | Terminal): void {
    if (stdin instanceof Pipe) stdin.end();
  }
}

/** The output sinks of a process. A terminal has one for both streams. */
function outletsOf(entry: Entry, terminal: Terminal | undefined): Pick<ProcessStart, 'stdout' | 'stderr'> {
  if (terminal !== undefined) return { stdout: (text) => terminal.write(text), stderr: (text) => terminal.write(text) };
  return { stdout: (text) => entry.write('stdout', text), stderr: (text) => entry.write('stderr', text) };
}

function terminalOf(entry: Entry, { window }: ProcessSpec): Terminal {
  return new Terminal({ show: (text) => entry.write('stdout', text),
    signal: (signal) => entry.root?.fromTerminal(signal) }, window?.rows, window?.columns);
}

const delayed = (program: Program, ns: number): Program => function* (sys, argv) {
  yield* sys.sleep(ns);
  return yield* program(sys, argv);
};
