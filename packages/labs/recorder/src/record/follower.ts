// Decides when one engine and its host are read, and hands both readings over together, with the time of the change.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterReader, EngineReader, EngineState, RemoteEngine } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import { type EngineListener, EngineWatch } from './engine-watch.js';
import type { HostWatch } from './host-watch.js';
import { HEARTBEAT_MS } from './segments.js';

export interface Recording extends Pick<EngineListener, 'onSwarmChange' | 'onMissed'> {
  readonly reader: ClusterReader;
  notice(text: string): void;
  store(atMs: number): void;
  isOver(): boolean;
  /** In the recording's time. */
  now(): number;
}

export const RETRY_MS = 2_000;
/** Short enough for an outage of two seconds. */
const LOOK_MS = 1_500;
/** For so long after a change the looks are four times as frequent, since a new process is about to listen. */
const ALERT_MS = 3_000;
/** Notifications within this time share one reading. */
const BURST_MS = 100;
/** A reading during which more has changed is repeated, for so long. */
const SETTLE_MS = 700;
/** The host is read alone if its engine takes longer. */
const ENGINE_WAIT_MS = 1_500;
/** The host's session shows a lost connection, and its processes show a lost event. */
const POLL_WITH_HOST_MS = 120_000;
/** A host that takes longer for a look was not seen in that time. */
const STALL_MS = 10_000;
const NO_ANSWER = 'the host did not answer';

export class Follower {
  private readonly watch: EngineWatch;
  /** The engine's latest answer, which the recording may not have yet. */
  private state: EngineState;
  private reading: Promise<void> | undefined;
  /** The process of the engine when that reading began. */
  private askedEngine: string | undefined;
  private answer: EngineState | UserError | undefined;
  private readonly touched = new Set<string>();
  /** When the first change happened that has not been read. */
  private changedMs: number | undefined;
  /** These three are by the monotonic clock. */
  private engineDueMs = 0;
  private hostDueMs = 0;
  private alertUntilMs = 0;
  private isLost: boolean;
  private hasNews = true;
  private wake: (() => void) | undefined;

  constructor(
    private readonly recording: Recording,
    remote: RemoteEngine,
    readonly engine: EngineReader,
    private readonly host: HostWatch | undefined,
  ) {
    this.state = recording.reader.stateOf(engine);
    this.isLost = this.state.host.contact === 'lost';
    this.watch = new EngineWatch(remote, engine, {
      onSwarmChange: recording.onSwarmChange,
      onMissed: recording.onMissed,
      onChange: (container) => {
        if (container !== undefined) this.touched.add(container);
        this.noteEngineChange(this.recording.now());
      },
      completed: async (state) => host?.completed(state) ?? state,
    });
  }

  /** As the engine reports it. Empty until it has answered. */
  get hostname(): string {
    return this.state.info.Name;
  }

  get isAnswering(): boolean {
    return !this.isLost && !this.watch.isCutOff;
  }

  noteChange(atMs: number): void {
    this.changedMs = Math.min(this.changedMs ?? atMs, atMs);
    this.wake?.();
  }

  noteEngineChange(atMs: number): void {
    this.engineDueMs = 0;
    this.noteChange(atMs);
  }

  /** The first reading. It throws if the engine answers and its host does not, which is a mistake of the user's. */
  async start(): Promise<void> {
    if (this.isLost) return this.step();
    await this.readEngine();
    await this.host?.read(this.state);
    this.commit(this.recording.now());
    await this.step();
  }

  async run(): Promise<void> {
    while (!this.recording.isOver()) {
      await this.step();
      if (this.changedMs === undefined) await this.rest(performance.now() < this.alertUntilMs ? LOOK_MS / 4 : LOOK_MS);
      if (this.changedMs !== undefined) await sleep(BURST_MS);
    }
    if (!this.isLost) this.noteEngineChange(this.recording.now());
    await this.step();
  }

  private rest(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.wake = () => resolve(clearTimeout(timer));
    });
  }

  private async step(): Promise<void> {
    const { host } = this;
    await this.onHost(() => this.look());
    // Over SSH, a request to an engine that ends meanwhile hangs until its time-out.
    if (this.reading && this.askedEngine && this.askedEngine !== host?.engineProcess) this.watch.disconnect();
    const startMs = performance.now();
    const isDue = startMs >= this.engineDueMs || (host?.blindness !== undefined && startMs >= this.hostDueMs);
    if (this.changedMs === undefined && !this.hasNews && !isDue) return;
    let atMs = this.recording.now();
    for (let [isSettled, isFirst] = [false, true]; !isSettled;) {
      // A round that has found nothing does not date a later change.
      if (isFirst || !this.hasNews) atMs = this.changedMs ?? this.recording.now();
      [this.changedMs, isFirst] = [undefined, false];
      await this.readEngine();
      await this.onHost(() => host!.read(this.state));
      if (this.hasNews) await this.onHost(() => this.look());
      const isAhead = !this.isLost && host?.isAheadOf(this.state) === true;
      isSettled = !host || (this.changedMs === undefined && !isAhead) || performance.now() - startMs > SETTLE_MS;
      if (!isSettled && isAhead) await sleep(BURST_MS);
    }
    if (!this.hasNews) return;
    this.recording.store(this.commit(atMs));
    // A busy server gets as much rest as the reading took, as far as the accuracy of times allows.
    await sleep(Math.min(performance.now() - startMs, host ? 2 * BURST_MS : RETRY_MS));
  }

  /** Returns the time of the change: no state is older than the starts of its containers. */
  private commit(atMs: number): number {
    const { engine, host, state } = this;
    const { reader, notice } = this.recording;
    const startsOf = ({ items }: EngineState): number[] => (items.containers ?? []).map(({ startedMs }) => startedMs);
    const before = new Set(startsOf(reader.stateOf(engine)));
    const starts = startsOf(state).flatMap((ms) => (before.has(ms) ? [] : ms - state.host.clockOffsetMs));
    // An engine starts its containers before it answers.
    const isBack = reader.stateOf(engine).host.contact === 'lost' && starts.length > 0;
    const wasBlind = host?.blindness !== undefined;
    if (this.isLost) reader.lose(engine, state);
    else reader.accept(engine, state);
    host?.commit(reader.cluster(), state, atMs);
    this.hasNews = false;
    if (!wasBlind || host.blindness !== undefined)
      return Math.min(this.recording.now(), Math.max(isBack ? 0 : atMs, ...starts));
    notice(`${engine.host} can be read again`);
    return this.recording.now();
  }

  private async readEngine(): Promise<void> {
    const { host, engine, recording } = this;
    if (this.reading === undefined && performance.now() >= this.engineDueMs) {
      const isPolled = host === undefined || host.blindness !== undefined || this.state.info.Swarm?.NodeID;
      this.engineDueMs = performance.now() + (isPolled ? HEARTBEAT_MS : POLL_WITH_HOST_MS);
      let isLate = false;
      this.askedEngine = host?.engineProcess;
      this.reading = this.askEngine().then((answer) => {
        this.answer = answer;
        if (isLate) this.noteChange(this.recording.now());
      });
      const waitMs = host ? ENGINE_WAIT_MS : HEARTBEAT_MS;
      await Promise.race([this.reading, sleep(waitMs, undefined, { ref: false })]);
      isLate = true;
    }
    const { answer, isLost } = this;
    if (answer === undefined) return;
    [this.answer, this.reading] = [undefined, undefined];
    if (answer instanceof UserError) {
      this.engineDueMs = performance.now() + (host?.isEngineStopped ? 0 : RETRY_MS / 2);
      // Ctrl-C also ends ssh, which is no outage.
      if (isLost || recording.isOver()) return;
      recording.notice(`lost ${engine.host}, retrying: ${answer.message}`);
      [this.isLost, this.hasNews] = [true, true];
      return;
    }
    if (isLost) recording.notice(`${engine.host} answers again`);
    const runners = ({ running }: EngineState): string => running.map(({ Id, State }) => Id + State).join();
    if (isLost || this.touched.size > 0 || runners(answer) !== runners(this.state)) {
      host?.invalidate(isLost ? undefined : this.touched);
      this.alertUntilMs = performance.now() + ALERT_MS;
    }
    // An event that came during this reading belongs to the next.
    if (this.engineDueMs > 0) this.touched.clear();
    const essence = (state: EngineState): string =>
      JSON.stringify([
        state.host,
        state.items,
        state.swarm,
        state.starvedTasks,
        state.gatewayAddresses,
        state.info.Swarm?.NodeID,
      ]);
    this.hasNews ||= isLost || essence(answer) !== essence(this.state);
    [this.state, this.isLost] = [answer, false];
  }

  private async askEngine(): Promise<EngineState | UserError> {
    const isStopped = this.watch.isCutOff && this.host?.isEngineStopped === true;
    return isStopped ? new UserError(EXIT.unreachable, 'no dockerd runs') : this.watch.read();
  }

  private async look(): Promise<boolean> {
    const askedMs = this.recording.now();
    const stall = setTimeout(() => this.goBlind(askedMs, NO_ANSWER), STALL_MS);
    try {
      return (
        (await this.host!.look(this.watch.isCutOff || this.reading !== undefined, this.recording.isOver()))
        || this.host!.blindness !== undefined
      );
    } finally {
      clearTimeout(stall);
    }
  }

  /** `action` says whether anything has changed. */
  private async onHost(action: () => Promise<boolean>): Promise<void> {
    if (this.host === undefined || performance.now() < this.hostDueMs) return;
    const askedMs = this.recording.now();
    try {
      if (await action()) this.hasNews = true;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      if (!this.recording.isOver()) this.goBlind(askedMs, error.message);
      await this.host.close();
      this.hostDueMs = performance.now() + RETRY_MS;
    }
  }

  private goBlind(atMs: number, cause: string): void {
    if (this.host!.blindness !== undefined) return;
    this.recording.notice(`blind on ${this.engine.host}, retrying: ${cause}`);
    this.host!.blindness = NO_ANSWER;
    this.engineDueMs = 0;
    this.recording.store(atMs);
  }
}
