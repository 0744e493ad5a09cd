// The check `no-crashes`: uncaught exceptions, fatal signals, and programs that fail and do not come back.
// It reads only what an engine sees, a container's output and exit status, so it holds for every kind of guest.

import type { ContainerRow, EngineEvent } from '@netreel/engine';
import type { HostEvent } from '@netreel/host';
import { type CaveatEvent, SECOND, type SimTime, formatTime } from '@netreel/sim';
import type { Judgement, LabCheck } from '../check-watch.js';
import type { Placed } from '../lab-fold.js';
import { withoutValues } from '../signature.js';
import { Disturbances } from './disturbances.js';
import { NODE_TRAILER, linesOf, uncaughtIn } from './stack-traces.js';

/** Docker takes a container as started once it has run for this long. */
const START_UP_NS = 10 * SECOND;
/** The time that the services on which a program depends get to come back after a fault. */
const RECOVERY_NS = 5 * SECOND;
/** Only output of this last stretch, and of at most this length, explains an end. */
const LAST_OUTPUT = { ns: SECOND, length: 32_768 } as const;
const FAILURES_MAX = 20;

/** By exit status. Other signals come from outside the program. */
const FATAL_SIGNALS: ReadonlyMap<number, string> = new Map([[132, 'SIGILL'], [133, 'SIGTRAP'], [134, 'SIGABRT'],
  [135, 'SIGBUS'], [136, 'SIGFPE'], [139, 'SIGSEGV'], [141, 'SIGPIPE'], [159, 'SIGSYS']]);
const isSignal = (exitCode: number): boolean => exitCode > 128 && exitCode <= 128 + 64;
/** SIGHUP, SIGUSR1 and SIGUSR2 ask a server to reload or to reopen its logs. */
const RELOAD_SIGNALS: ReadonlySet<unknown> = new Set(['1', '10', '12']);

/** How runtimes and drivers say that a server cannot be reached yet. */
const UNREACHABLE = new RegExp('ECONN(REFUSED|RESET)|E(HOST|NET)UNREACH|ETIMEDOUT|ENOTFOUND|EAI_AGAIN|gaierror|refused'
  + '|unreachable|no route to host|no such host|UnknownHost|time(d )?out|fetch failed|starting up|shutting down'
  + '|(not|n\'t|to) (connect|reach|resolve|translate)|connection.{0,20}(terminated|closed|reset|lost|failed)|not ready',
'i');

/** An end of a program that nobody asked for. */
interface Crash {
  readonly kind: 'exception' | 'signal' | 'exit';
  readonly message: string;
  readonly place: string;
  readonly cause: Placed;
  readonly startedAt: SimTime;
}

/** A container, or the tasks that follow each other in one slot of a service. */
interface Subject {
  /** The crashes in a row that were no failure by themselves: the last one, their number, and the longest life. */
  streak: { readonly last: Crash; readonly count: number; readonly longestNs: number } | undefined;
  container: Container;
}

interface Container {
  name: string;
  readonly node: number;
  readonly subject: string;
  readonly spec: ContainerRow['spec'];
  /** Undefined while it does not run. */
  life: Life | undefined;
  comesBack: boolean;
  /** Its last life was ended from outside. */
  wasEnded: boolean;
}

interface Life {
  readonly startedAt: SimTime;
  output: { readonly at: SimTime; readonly text: string }[];
  outputLength: number;
  /** A command, a fault or a limit of the simulation is ending it. */
  isExcused: boolean;
  ranOutOfMemory: boolean;
}

export class CrashCheck implements LabCheck {
  readonly name = 'no-crashes';
  readonly withinNs = 0;
  readonly watches = new RegExp('^(Container(Created|Renamed|Removed|Started|Died|MemoryExhausted)|OutputWritten'
    + '|NoticePosted|ProgramMarked|CaveatReported|PowerLost|EngineRestarted|Fault(Added|Removed))$');
  readonly failures: Judgement[] = [];
  private readonly containers = new Map<string, Container>();
  private readonly subjects = new Map<string, Subject>();
  private readonly disturbances = new Disturbances();
  /** Crashes that a program has shown while it started, before any fault: its way to wait for another. */
  private readonly ofSetUp = new Set<string>();

  see(placed: Placed): void {
    const { node, record: { at, kind } } = placed;
    if (kind !== 'event') return;
    const event = placed.record.body as EngineEvent | HostEvent | CaveatEvent;
    this.disturbances.see(placed);
    switch (event.type) {
      case 'ContainerCreated': return this.created(node, event);
      case 'OutputWritten': return event.exec === '' ? this.wrote(event.container, event.text, placed) : undefined;
      case 'NoticePosted': return this.noticed(event, at);
      case 'PowerLost': case 'EngineRestarted': return this.excuse(at, (each) => each.node === node);
      case 'ProgramMarked':
        return event.limit === '' ? undefined : this.excuse(at, (each) => each.node === node
          && each.name === event.container);
      case 'CaveatReported':
        return event.kind !== 'limit' ? undefined : this.excuse(at, (each) => each.node === node
          && `container ${each.name}` === event.subject);
      case 'ContainerRenamed': case 'ContainerRemoved': case 'ContainerStarted': case 'ContainerDied':
      case 'ContainerMemoryExhausted': return this.changed(event, placed);
      default:
    }
  }

  complaint(): undefined {
    return undefined;
  }

  judgements(endsAt: SimTime): readonly Judgement[] {
    const all = [...this.failures];
    for (const subject of this.subjects.values()) {
      const lasting = this.lastingTrouble(subject, endsAt);
      if (lasting !== undefined) addOnce(all, this.failure(subject.container, subject.streak!.last, lasting));
    }
    return all.length > 0 ? all : [{ name: this.name, held: true, detail: '' }];
  }

  private created(node: number, { id, name, spec: given }: Extract<EngineEvent, { type: 'ContainerCreated' }>): void {
    const spec = given as unknown as ContainerRow['spec'];
    const subject = spec.labels[TASK_NAME]?.replace(/\.\w+$/, '') ?? `${node}/${name}`;
    this.containers.set(id, { name, node, subject, spec, life: undefined, comesBack: false, wasEnded: false });
  }

  private noticed({ action, actor, attributes }: Extract<EngineEvent, { type: 'NoticePosted' }>, at: SimTime): void {
    if (action === 'kill' && !RELOAD_SIGNALS.has(Reflect.get(Object(attributes), 'signal'))) {
      this.excuse(at, (_, id) => id === actor);
    }
    // Whoever starts a container in the foreground judges its exit status. Compose only shows its services' logs.
    const container = action === 'attach' ? this.containers.get(actor) : undefined;
    if (container === undefined || container.life !== undefined) return;
    if (container.spec.labels['com.docker.compose.oneoff'] !== 'False') this.containers.delete(actor);
  }

  private changed(event: Extract<EngineEvent, { type: `Container${string}` }>, placed: Placed): void {
    const container = this.containers.get(event.id);
    if (container === undefined) return;
    const { life } = container;
    const subject = this.subjects.get(container.subject);
    if (event.type === 'ContainerRenamed') container.name = event.name;
    else if (event.type === 'ContainerMemoryExhausted' && life !== undefined) life.ranOutOfMemory = true;
    else if (event.type === 'ContainerRemoved') {
      this.containers.delete(event.id);
      const isByHand = !container.spec.host.autoRemove && !isTask(container);
      if (isByHand && subject?.container === container) this.subjects.delete(container.subject);
    } else if (event.type === 'ContainerStarted') {
      container.life = { startedAt: placed.record.at, output: [], outputLength: 0, isExcused: false,
        ranOutOfMemory: false };
      this.subjects.set(container.subject, { streak: subject?.streak, container });
    } else if (event.type === 'ContainerDied' && subject !== undefined) {
      container.life = undefined;
      container.comesBack = event.restarting || isTask(container);
      const crash = life && crashOf(life, event.exitCode, placed);
      container.wasEnded = crash === undefined && (life?.isExcused !== false || event.exitCode !== 0);
      if (crash !== undefined) this.crashed(subject, container, crash);
      else if (subject.container === container) subject.streak = undefined;
    }
  }

  private wrote(id: string, text: string, placed: Placed): void {
    const container = this.containers.get(id);
    const life = container?.life;
    if (life === undefined) return;
    const { at } = placed.record;
    life.output.push({ at, text });
    life.outputLength += text.length;
    if (life.outputLength > 2 * LAST_OUTPUT.length) {
      life.output = [{ at, text: lastOutput(life, at) }];
      life.outputLength = life.output[0]!.text.length;
    }
    // The container outlives a worker process, and a program that a shell loop starts again.
    if (life.isExcused || !text.includes('Node.js v') || !NODE_TRAILER.test(text)) return;
    const uncaught = uncaughtIn(lastOutput(life, at));
    if (uncaught === undefined) return;
    this.judge(container!, { kind: 'exception', ...uncaught, cause: placed, startedAt: life.startedAt });
  }

  private excuse(at: SimTime, applies: (container: Container, id: string) => boolean): void {
    for (const [id, container] of this.containers) {
      if (container.life !== undefined && applies(container, id)) container.life.isExcused = true;
    }
    this.disturbances.happened(at);
  }

  private crashed(subject: Subject, container: Container, crash: Crash): void {
    const { streak } = subject;
    const livedNs = crash.cause.record.at - crash.startedAt;
    const isSame = streak !== undefined && !hasOutlived(streak.longestNs, livedNs);
    subject.streak = this.judge(container, crash) ? undefined
      : { last: crash, count: isSame ? streak.count + 1 : 1, longestNs: Math.max(livedNs, streak?.longestNs ?? 0) };
  }

  /** Records the crash as a failure and returns true, unless it counts only if the program does not come back. */
  private judge(container: Container, crash: Crash): boolean {
    if (crash.kind === 'exit') return false;
    const { at } = crash.cause.record;
    const livedNs = at - crash.startedAt;
    const signature = `${container.spec.image}\n${troubleOf(crash)}`;
    if (livedNs < START_UP_NS && !this.disturbances.hasBegun) this.ofSetUp.add(signature);
    const beganInFault = this.disturbances.hadBegunBy(crash.startedAt) && this.isExcusedByFaults(crash);
    const wasWaiting = UNREACHABLE.test(crash.message) && livedNs < (beganInFault ? 3 * START_UP_NS : SECOND);
    if (wasWaiting || this.ofSetUp.has(signature)) return false;
    addOnce(this.failures, this.failure(container, crash, ''));
    return true;
  }

  /** How the program has failed to come back by the end of the run; undefined if it has, or still may. */
  private lastingTrouble({ streak, container }: Subject, endsAt: SimTime): string | undefined {
    if (streak === undefined) return undefined;
    const { life } = container;
    if (life === undefined && !container.comesBack) {
      return this.disturbances.mayRestoreAfter(endsAt) ? undefined : ', and was not started again';
    }
    if (streak.count < 2 || (life !== undefined && hasOutlived(streak.longestNs, endsAt - life.startedAt))) {
      return undefined;
    }
    const { startedAt, kind, message } = streak.last;
    if (this.isExcusedByFaults(streak.last)) return undefined;
    const mayWait = kind === 'exit' || UNREACHABLE.test(message);
    return mayWait && this.wasAnotherDown(startedAt, endsAt) ? undefined : `, ${streak.count} times in a row`;
  }

  /** Whether another container was down at this moment through no fault of its own, so that a program had to wait. */
  private wasAnotherDown(at: SimTime, endsAt: SimTime): boolean {
    return [...this.subjects.values()].some(({ streak, container }) => {
      const { life } = container;
      if (life === undefined) return container.wasEnded || this.isExcusedByFaults(streak?.last);
      return life.startedAt > at && (streak === undefined || hasOutlived(streak.longestNs, endsAt - life.startedAt));
    });
  }

  private isExcusedByFaults(crash: Crash | undefined): boolean {
    const { hasBegun, endAt } = this.disturbances;
    return hasBegun && crash !== undefined && crash.startedAt < endAt + RECOVERY_NS;
  }

  private failure({ name }: Container, crash: Crash, lasting: string): Judgement {
    const { kind, message, place, cause } = crash;
    const { at } = cause.record;
    const what = kind === 'exception' ? `uncaught ${message}` : message;
    return { name: this.name, held: false, at, cause, trouble: troubleOf(crash), detail: `${name} crashed at ${
      formatTime(at)}${lasting}: ${what}${place === '' ? '' : ` (${place})`}` };
  }
}

const TASK_NAME = 'com.docker.swarm.task.name';
const isTask = ({ spec }: Container): boolean => spec.labels[TASK_NAME] !== undefined;

/** Whether a life is clearly longer than those that ended in a crash. */
const hasOutlived = (crashedNs: number, livedNs: number): boolean => livedNs > 2 * crashedNs + SECOND;

const troubleOf = ({ message, place }: Crash): string => `${withoutValues(message)}${place === '' ? '' : ` (${place})`}`;

function addOnce(failures: Judgement[], failure: Judgement): void {
  if (failures.length < FAILURES_MAX && failures.every(({ trouble }) => trouble !== failure.trouble)) {
    failures.push(failure);
  }
}

function lastOutput({ output }: Life, now: SimTime): string {
  return output.filter(({ at }) => now - at <= LAST_OUTPUT.ns).map(({ text }) => text).join('')
    .slice(-LAST_OUTPUT.length);
}

/** Undefined if the program ended well, or was ended from outside. */
function crashOf(life: Life, exitCode: number, cause: Placed): Crash | undefined {
  const base = { place: '', cause, startedAt: life.startedAt };
  if (life.ranOutOfMemory && exitCode === 137) return { ...base, kind: 'signal', message: 'out of memory' };
  const signal = FATAL_SIGNALS.get(exitCode);
  if (exitCode === 0 || life.isExcused || (isSignal(exitCode) && signal === undefined)) return undefined;
  const output = lastOutput(life, cause.record.at);
  const uncaught = uncaughtIn(output);
  if (uncaught !== undefined) return { ...base, kind: 'exception', ...uncaught };
  // Indented lines and closing brackets belong to a stack trace or to an object above them.
  const last = linesOf(output).filter((line) => !/^[\s}\]]/.test(line)).at(-1);
  return { ...base, kind: signal === undefined ? 'exit' : 'signal',
    message: `${signal ?? `exit status ${exitCode}`}${last === undefined ? '' : ` after "${last}"`}` };
}
