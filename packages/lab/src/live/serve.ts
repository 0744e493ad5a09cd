// The process of a live lab: sockets, control, the loop that drives it, and its end.

import { rmSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { DockerSocket, type EngineDoor, placeOf } from '@netreel/docker-socket';
import { imageUploads } from '@netreel/images';
import { LiveLoop, wallClock } from '@netreel/runtime';
import { EXIT, UserError } from '@netreel/errors';
import { type LabSpec, MICROSECOND, engineProfile, hostProfile } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { withFreePorts, type Outside } from '@netreel/outside';
import { Inspector } from '@netreel/debug';
import type { Paths } from '../paths.js';
import type { Outcome } from '../outcome.js';
import { serveControl, type ControlHandlers } from './control-server.js';
import { ConsoleDoor } from './console-door.js';
import { EmbeddedLabs, type PreparedLab } from './embedded-lab.js';
import { FaultRegistry } from './fault-registry.js';
import { LAB_ENDS } from './find.js';
import { HistoryGauge } from './history-gauge.js';
import type { LabMaker, LiveLab } from './lab.js';
import type { LabPast } from '../fork/lab-past.js';
import type { ListenAddress } from './listen-address.js';
import { playSteps } from './play-steps.js';
import { LivePackets, progressOf } from './live-packets.js';
import { type OutsideOptions, meetOutside } from './meet-outside.js';
import { type PlayedSteps, type LabState, logOf, removeState, socketFolder, writeState } from '../state-files.js';
import { type Listening, ProcessLabs } from './process-lab.js';

export interface LiveOptions {
  readonly mode: 'embedded' | 'processes';
  readonly pace: '1x' | 'max';
  /** Without it published ports stay inside of the lab. */
  readonly outside?: OutsideOptions;
  /** All hosts are in one swarm from the beginning. */
  readonly swarm?: boolean;
  /** The lab ends when its history has so many bytes. */
  readonly historyBytesMax?: number;
  /** Debuggers may connect to programs of Node.js: at this port of the loopback, or the usual one. */
  readonly inspect?: number | true;
  /** The lab has an address for browsers. */
  readonly console?: boolean;
  /** Where the console listens; a free loopback port if absent. */
  readonly consoleListen?: ListenAddress;
  /**
   * TCP beside the unix sockets: the first host listens here, each further one at the next port. `tlsFolder` has
   * ca.pem, cert.pem and key.pem.
   */
  readonly tcp?: ListenAddress;
}

/** Beside real programs: a frame crosses a bridge in 20 us. */
const MEETING_WINDOW_NS = 50 * MICROSECOND;

/** A host's process that was killed re-executes its past: the end of the lab does not wait for all of it. */
const LAST_WINDOW_MS = 3_000;

const GAUGE_MS = 1_000;

export class LiveService {
  private lab!: LiveLab;
  private faults!: FaultRegistry;
  private labs!: LabMaker;
  private loop!: LiveLoop;
  private gauge!: HistoryGauge;
  private gaugeTimer: NodeJS.Timeout | undefined;
  private outside: Outside | undefined;
  private living: Promise<void> = Promise.resolve();
  private finishing = false;
  private failed = false;
  private readonly sockets: DockerSocket[] = [];
  private control: Server | undefined;
  private console: ConsoleDoor | undefined;
  private inspector: Inspector | undefined;
  private played: PlayedSteps | undefined;
  private packets: LivePackets | undefined;
  private ended: () => void = () => undefined;
  private ending: Promise<void> | undefined;
  /** Kept when the lab is down. */
  readonly end = new Promise<void>((resolve) => { this.ended = resolve; });
  state!: LabState;

  private constructor(private readonly paths: Paths, private readonly scenario: Scenario,
    private readonly text: string, private readonly options: LiveOptions,
    private readonly notice: (text: string) => void, private readonly past?: LabPast) {}

  static async start(paths: Paths, scenario: Scenario, text: string, options: LiveOptions,
    notice: (text: string) => void, past?: LabPast, prepared?: PreparedLab): Promise<LiveService> {
    const service = new LiveService(paths, scenario, text, options, notice, past);
    const folder = socketFolder(paths);
    const listening = service.listening(folder);
    try {
      const { inspect } = options;
      if (inspect !== undefined) {
        service.inspector = await Inspector.open('netreel', inspect === true ? undefined : inspect);
      }
      service.labs = options.mode === 'embedded'
        ? new EmbeddedLabs(paths, notice, past, inspect !== undefined, prepared)
        : await ProcessLabs.start(paths, listening, notice, (why) => service.fail(why));
      await service.begin();
      await service.listen(folder, listening);
    } catch (error) {
      // From here on the process runs, and would not end by itself.
      if (service.control !== undefined) await service.down();
      else await service.labs?.close();
      await service.inspector?.close();
      removeState(paths, { folder });
      throw error;
    }
    return service;
  }

  /** Ends the lab; what stays is its history. */
  down(): Promise<void> {
    this.ending ??= this.takeDown();
    return this.ending;
  }

  /** Fresh hosts behind the same sockets; the run so far is brought to its end. */
  async reset(): Promise<void> {
    await this.finish();
    for (const socket of this.sockets) socket.hangUp();
    await this.begin();
    this.state = this.stateOf(this.state);
    writeState(this.paths, this.state);
  }

  /** After {@link end}. The request that ended the lab may have come through the console, and still lack its answer. */
  async consoleDrained(): Promise<void> {
    await this.console?.drained();
  }

  private async takeDown(): Promise<void> {
    for (const socket of this.sockets) await socket.close();
    await this.finish();
    await this.labs.close();
    await this.inspector?.close();
    this.control?.close();
    this.console?.close();
    removeState(this.paths, this.state);
    // The log of a lab that was ended on purpose is of no interest.
    if (!this.failed) rmSync(logOf(this.paths, 'live'), { force: true });
    this.ended();
  }

  private fail(why: string): void {
    this.failed = true;
    this.notice(`${why}; ${LAB_ENDS}`);
    this.lab?.abandon?.();
    void this.down();
  }

  private async begin(): Promise<void> {
    const { name, lab: planned } = this.scenario;
    // Its users work today: dates are those of the wall, counted on by virtual time.
    const epochSeconds = Math.floor(Date.parse(wallClock.date()) / 1000);
    const spec = { epochSeconds, ...planned, isLive: true, ...this.meeting() };
    const lab = await this.labs.open({ name, lab: spec }, this.text);
    this.lab = lab;
    this.packets = lab.watchPackets
      && new LivePackets(lab.watchPackets.bind(lab), planned.nodes.map((node) => node.name));
    this.faults = new FaultRegistry(lab, planned);
    if (this.past !== undefined) this.faults.notePast(this.past);
    // Published ports open once there is a clock for their traffic.
    const early: Parameters<LiveLab['onOutside']>[] = [];
    lab.onOutside = (...news) => { early.push(news); };
    this.played = await playSteps(lab, { ...this.scenario, lab: spec }, this.faults, this.options.swarm);
    await lab.store?.();
    this.watchHistory();
    lab.onOutside = () => undefined;
    this.loop = new LiveLoop(lab, this.options.pace, () => wallClock.nowMs());
    lab.clock = () => this.loop.now();
    lab.onInput = () => this.loop.wake();
    this.outside = meetOutside(lab, planned, this.options, () => this.loop.stoodNs, this.notice);
    for (const news of early) lab.onOutside(...news);
    this.living = this.loop.run();
    this.living.catch((error: Error) => { if (!this.finishing) this.fail(error.message); });
  }

  /** Warns once when room runs short, and ends the lab in good order at its limit. */
  private watchHistory(): void {
    const { run } = this.lab.manifest;
    this.gauge = new HistoryGauge(this.paths.home, () => this.labs.sizeBytes(run), this.options.historyBytesMax);
    let hasWarned = false;
    this.gaugeTimer = setInterval(() => {
      if (this.state === undefined || this.ending !== undefined) return;
      const { bytes, limitBytes, warning } = this.gauge.read(wallClock.nowMs());
      if (warning !== null && !hasWarned) this.notice(warning);
      hasWarned = warning !== null;
      if (limitBytes === null || bytes < limitBytes) return;
      this.failed = true;
      this.notice(`the history of ${run} has reached --max-history and is kept whole; ${LAB_ENDS}`);
      void this.down();
    }, GAUGE_MS).unref();
  }

  /** What hosts know of real programs beside them. */
  private meeting(): Pick<LabSpec, 'windowNs' | 'realPrograms'> {
    const { mode, pace, outside } = this.options;
    if (pace === 'max' || outside === undefined) return {};
    // Over processes each window costs more than a short one gains.
    return { realPrograms: outside.real ?? [], ...(mode === 'embedded' ? { windowNs: MEETING_WINDOW_NS } : {}) };
  }

  private async finish(): Promise<void> {
    this.finishing = true;
    clearInterval(this.gaugeTimer);
    this.loop.stop();
    const patience = setTimeout(() => this.lab.abandon?.(), LAST_WINDOW_MS);
    const whole = await this.living.then(() => true, () => false);
    clearTimeout(patience);
    this.finishing = false;
    this.outside?.end();
    this.packets?.end();
    const realBytes = this.outside?.figures().sentBytes ?? 0;
    const { manifest } = this.lab;
    const closed = await this.lab.close();
    const outcome: Outcome = { run: manifest.run, seed: manifest.seed, mode: this.options.mode, verdict: 'held',
      virtualNs: closed.until, wallMs: Date.now() - Date.parse(manifest.createdAt), events: closed.records,
      frames: closed.frames, history: closed.history, checks: [], caveats: closed.caveats,
      ...(realBytes === 0 ? {} : { realBytes }) };
    // Without a summary a history may lack the end of its last window, and is whole all the same.
    await this.labs.finish(manifest.run, whole ? outcome : undefined);
  }

  /** At which addresses each host is found: a unix socket first. */
  private listening(folder: string): Listening {
    const { tcp } = this.options;
    const hosts = this.scenario.lab.nodes.filter(({ kind }) => kind === 'host');
    const addresses = new Map(hosts.map(({ name }, index): [string, string[]] => {
      const beside = tcp === undefined ? [] : [tcpAddress(tcp.host, tcp.port + index)];
      return [name, [`unix://${join(folder, `${name}.sock`)}`, ...beside]];
    }));
    return { addresses, tlsFolder: tcp?.tlsFolder ?? '' };
  }

  private async listen(folder: string, { addresses, tlsFolder }: Listening): Promise<void> {
    for (const [host, list] of addresses) {
      // Behind one and the same socket may be one lab after the other.
      const engine: EngineDoor = { call: (request, listener) => this.lab.door!(host).call(request, listener) };
      const door = this.outside === undefined || this.options.outside?.ports !== true ? engine
        : withFreePorts(engine, (...wanted) => this.lab.nextPorts!(host)(...wanted));
      for (const address of this.lab.door === undefined ? [] : list) {
        this.sockets.push(await DockerSocket.listen(placeOf(address, tlsFolder), door,
          () => this.lab.profileOf!(host)));
      }
    }
    const control = join(folder, 'control.sock');
    for (const socket of this.sockets) socket.storeImages = imageUploads(this.scenario.lab.images);
    this.control = await serveControl(control, this.controlHandlers());
    const hosts = Object.fromEntries([...addresses].map(([name, [first]]) => [name, first!]));
    this.state = this.stateOf({ hosts, control, folder });
    if (this.options.console === true) {
      const { consoleListen } = this.options;
      this.console = await ConsoleDoor.open(this.paths, consoleListen).catch(({ message }: Error) => {
        if (consoleListen !== undefined) throw new UserError(EXIT.unreachable, `--console-listen: ${message}`);
        this.notice(`no console: ${message}`);
        return undefined;
      });
    }
    writeState(this.paths, this.state);
  }

  private stateOf({ hosts, control, folder }: Pick<LabState, 'hosts' | 'control' | 'folder'>): LabState {
    const { mode, pace } = this.options;
    const planned = this.scenario.lab;
    const { redisUrl } = this.labs;
    const { lab } = this.paths;
    return { ...(lab === undefined ? {} : { name: lab }), pid: process.pid, run: this.lab.manifest.run, mode, pace,
      apiVersion: engineProfile(planned.engine, planned.apiVersion).api, hosts, control, folder,
      engines: Object.fromEntries(planned.nodes.flatMap(({ name, kind }, node) =>
        (kind === 'host' ? [[name, hostProfile(planned, node).release]] : []))),
      nodes: planned.nodes.map(({ name }) => name),
      ...(planned.outside && { outside: planned.outside.services.map(({ name }) => name) }),
      ...(this.played === undefined ? {} : { steps: this.played }),
      ...(redisUrl === undefined ? {} : { redisUrl }),
      ...(this.inspector === undefined ? {} : { debugger: this.inspector.url }) };
  }

  private controlHandlers(): ControlHandlers {
    const outside = (): Outside =>
      this.outside ?? refuse('real programs need --pace 1x: at pace max the lab does not wait for them');
    const node = (host: string): number => this.state.nodes.indexOf(host);
    // Whoever asks may read the history next. A failure of the append ends the lab with its next window.
    const stored = async <T>(answer: T): Promise<T> => {
      await this.lab.store?.().catch(() => undefined);
      return answer;
    };
    return {
      state: () => stored(this.state.run),
      status: () => stored({ virtualNs: this.lab.clock(), faults: this.faults.active(),
        ports: this.outside?.ports() ?? [], outside: this.outside?.figures() ?? null,
        console: this.console?.address ?? null, history: this.gauge.read(wallClock.nowMs()) }),
      packets: () =>
        stored(this.packets?.take(progressOf(this.lab)) ?? refuse('the packets of this lab are in other processes')),
      progress: () => stored(progressOf(this.lab)),
      step: ({ windows }) => {
        this.loop.step(windows);
        return null;
      },
      fault: ({ faults }) => {
        const trouble = this.faults.carryOut(faults);
        return trouble === undefined ? this.faults.lines().join('\n') : refuse(trouble);
      },
      attach: ({ host, container, rootless }) => outside().processes.attach(node(host), container, rootless),
      expect: async ({ host, container, machine, port }) => {
        await outside().machines.expect(node(host), container, machine, port);
        return null;
      },
      join: ({ host, container }) => outside().machines.joined(node(host), container),
      reset: async () => {
        await this.reset();
        return this.state.run;
      },
      down: () => {
        // The answer goes out first: it is the last thing this process says.
        setImmediate(() => { void this.down(); });
        return this.state.run;
      },
    };
  }
}

function refuse(reason: string): never {
  throw new Error(reason);
}

function tcpAddress(host: string, port: number): string {
  return `tcp://${host.includes(':') ? `[${host}]` : host}:${port}`;
}
