// What a recorder knows of one host: its latest state joined with its engine's, or why it could not be read.

import {
  type ApiListedContainer,
  type AskSecret,
  type Cluster,
  type Container,
  type EngineApi,
  type EngineState,
  FIRST_EPHEMERAL_PORT,
  type Host,
  type HostFacts,
  HostMirror,
  type HostOptions,
  HostReader,
  type HostShell,
  type Machine,
  type Runnable,
  SERVICE_LABEL,
  type Space,
  checkHostname,
  gatewayAddresses,
  hasOption,
  shellFor,
  valuesOf,
  withHosts,
} from '@netreel/clone';
import { KernelPaths, type RoundTrips } from './paths/kernel-paths.js';
import type { PathLog } from './paths/path-log.js';
import { TrafficWatch } from './traffic-watch.js';

const SURVEY_MS = 10_000;
/** A UDP socket of the host on an ephemeral port is a server's once it is this old. */
const SERVER_AGE_MS = 60_000;

export interface HostSurroundings {
  readonly paths: PathLog;
  readonly roundTrips: RoundTrips;
  readonly cluster: () => Cluster;
  readonly onChange: (atMs: number) => void;
  readonly now: () => number;
}

export class HostWatch {
  blindness: string | undefined;
  private readonly shell: HostShell;
  private readonly traffic: TrafficWatch;
  private readonly paths: KernelPaths;
  private mirror: HostMirror | undefined;
  private name = '';
  private facts: HostFacts | undefined;
  /** Ids of the containers whose processes have been seen. */
  private seen = new Set<string>();
  /** When the processes of a container were missed, by the id of its item, while the engine has not said so. */
  private gone = new Map<string, number>();
  private committed: EngineState | undefined;
  private udpSinceMs: ReadonlyMap<string, number> | undefined;
  private isEngineDown = false;
  private hasSeenEngine = false;
  private surveyMs = 0;

  constructor(
    private readonly api: EngineApi,
    options: HostOptions,
    private readonly around: HostSurroundings,
  ) {
    this.shell = shellFor(api.url, options);
    this.traffic = new TrafficWatch(around.cluster, around.now);
    this.paths = new KernelPaths(around.paths, around.roundTrips, around.now);
  }

  /** Adds to what the engines report. */
  static joined(cluster: Cluster, watches: readonly HostWatch[]): Cluster {
    const whole = withHosts(cluster, new Map(watches.flatMap(({ name, facts }) => (facts ? [[name, facts]] : []))));
    const gone = new Map(watches.flatMap((watch) => [...watch.gone]));
    const withTraffic = <T extends Runnable>(item: T): T => {
      const facts = watches.map(({ traffic }) => traffic.factsOf(item.id));
      const lists = {
        peers: [...new Set(facts.flatMap(({ peers }) => peers))].sort(),
        callers: [...new Set(facts.flatMap(({ callers }) => callers))].sort(),
        silences: facts.flatMap(({ silences }) => silences),
      };
      const filled = Object.entries(lists).filter(([, { length }]) => length > 0);
      return { ...item, ...Object.fromEntries(filled), failing: facts.find(({ failing }) => failing)?.failing };
    };
    return {
      ...whole,
      hosts: whole.hosts.map((host): Host => {
        const watch = watches.find(({ name }) => name === host.name);
        const [blindness, isEngineDown] = [watch?.blindness, watch?.isEngineDown];
        return { ...host, ...(blindness && { blindness }), ...(isEngineDown && { isEngineDown }) };
      }),
      containers: whole.containers.map((each) => withTraffic(ended(each, gone.get(each.id)))),
      services: whole.services.map(withTraffic),
    };
  }

  /** A request would make systemd start the engine that somebody has stopped. */
  get isEngineStopped(): boolean {
    return this.hasSeenEngine && this.runsEngine() === false;
  }

  /** Differs for each start of the engine. */
  get engineProcess(): string | undefined {
    return this.mirror?.state.lines('engines')?.join();
  }

  /** Starts with what an earlier recording knew of the host. */
  resume(name: string, { hosts, namespaces, containers }: Cluster): void {
    this.name = name;
    const machine = hosts.find((each) => each.name === name)?.machine;
    const own = containers.filter(({ host }) => host === name);
    this.facts = machine && {
      machine,
      listeners: new Map(),
      namespaces: namespaces.filter(({ host }) => host === name),
    };
    this.seen = new Set(own.filter(({ listeners }) => listeners).map(idOf));
    for (const { id, peers, callers } of own) {
      if (peers) this.traffic.acquaintances.peers.set(id, peers);
      if (callers) this.traffic.acquaintances.callers.set(id, callers);
    }
  }

  /** Says whether the user has given a password, with which the host has to be read again. */
  async askPassword(ask: AskSecret): Promise<boolean> {
    const state = this.mirror?.state;
    if (state === undefined || (await this.shell.completed(state, ask)) === state) return false;
    await this.close();
    return true;
  }

  /** Adds what only a host's reader needs of its engine. */
  async completed(engine: EngineState): Promise<EngineState> {
    const networks = engine.items.networks ?? [];
    return { ...engine, gatewayAddresses: await gatewayAddresses(this.api, engine.running, { networks }) };
  }

  invalidate(containers?: Iterable<string>): void {
    this.mirror?.invalidate(containers);
  }

  /** Reports stale parts to `onChange`, and says whether anything else has changed. */
  async look(isEngineLost: boolean, isLast: boolean): Promise<boolean> {
    const { mirror } = this;
    if (mirror === undefined) return false;
    await mirror.look();
    if (this.committed !== undefined) await this.paths.read(this.name, this.around.cluster(), mirror);
    const hasChanged = isEngineLost && mirror.state.update(await mirror.session.ask(['engines']));
    const isSurvey = this.around.now() - this.surveyMs >= SURVEY_MS && this.udpSinceMs !== undefined;
    if (isSurvey) {
      this.surveyMs = this.around.now();
      await mirror.survey();
    }
    return (await this.traffic.read(mirror, isSurvey || isLast, isLast)) || hasChanged;
  }

  /** Reads the stale parts, and says whether any differs. Nothing shows before {@link commit}. */
  async read({ info, running, items }: EngineState): Promise<boolean> {
    const mirror = (this.mirror ??= new HostMirror(this.shell, this.around.onChange, this.around.now));
    const ports = running.flatMap(({ Ports }) => Ports ?? []).filter(({ Type }) => Type === 'udp');
    mirror.sockets.udpPorts = new Set(ports.map(({ PrivatePort }) => PrivatePort));
    const hasChanged = await mirror.read((items.containers ?? []).filter(mayFilter).map(idOf));
    if (this.udpSinceMs === undefined && info.Name !== '') checkHostname(mirror.state, info.Name);
    return hasChanged;
  }

  /** Whether the engine has yet to report that a container has ended. */
  isAheadOf({ running }: EngineState): boolean {
    return running.some((each) => this.isGone(each));
  }

  commit(cluster: Cluster, engine: EngineState, atMs: number): void {
    const { mirror, name } = this;
    if (mirror === undefined) return;
    const host = cluster.hosts.find((each) => each.name === name)!;
    // A new process has unknown addresses and ports until the engine answers again.
    const hasEnded = (each: ApiListedContainer): boolean =>
      this.isGone(each) || (engine === this.committed && this.gone.has(`${name}/${each.Id}`));
    const ids = engine.running.filter(hasEnded).map(({ Id }) => `${name}/${Id}`);
    const running = engine.running.filter((each) => !hasEnded(each));
    this.committed = engine;
    this.gone = new Map(ids.map((id) => [id, this.gone.get(id) ?? atMs + host.clockOffsetMs]));
    this.seen = new Set(engine.running.map(({ Id }) => Id).filter((id) => this.seen.has(id) || mirror.members.has(id)));
    const containers = cluster.containers.map((each) => ended(each, this.gone.get(each.id)));
    const facts = new HostReader({ ...cluster, containers }, host, mirror.state, true).read(
      running,
      engine.gatewayAddresses ?? this.facts?.machine.gatewayAddresses ?? [],
    );
    const isServed = (word: string): boolean => !isEphemeral(word) || mirror.sockets.udpPorts.has(portIn(word));
    this.facts = {
      machine: { ...this.withoutClients(facts.machine, atMs), bootId: mirror.state.text('boot') },
      namespaces: facts.namespaces,
      listeners: new Map([...facts.listeners].map(([id, all]) => [id, all.map((words) => words?.filter(isServed))])),
    };
    this.hasSeenEngine ||= this.runsEngine() === true && !host.isPodman;
    this.isEngineDown = host.contact === 'lost' && !host.isPodman && this.runsEngine() === false;
    const owners = running.flatMap(({ Id, Labels, HostConfig }): [Space, string][] => {
      const space = mirror.members.get(Id);
      const service = cluster.services.find((each) => each.name === Labels?.[SERVICE_LABEL]);
      const isOwner = space && !/^(host$|container:)/.test(HostConfig?.NetworkMode ?? '');
      return isOwner ? [[space, service?.id ?? `${name}/${Id}`]] : [];
    });
    this.traffic.follow(new Map(owners), new Set([...containers, ...cluster.services].map(({ id }) => id)));
    this.blindness = undefined;
  }

  /** A later {@link read} connects again. */
  async close(): Promise<void> {
    const { mirror } = this;
    this.mirror = undefined;
    await mirror?.session.close();
  }

  private isGone({ Id: id, State: status }: ApiListedContainer): boolean {
    const members = this.mirror?.members;
    return status !== 'restarting' && this.seen.has(id) && members?.has('host') === true && !members.has(id);
  }

  /** Undefined if the host's processes are hidden. An engine inside a container is another one. */
  private runsEngine(): boolean | undefined {
    const state = this.mirror?.state;
    const inside = state?.rows('processes');
    return state?.lines('engines')?.some((path) => !inside!.has(path.split('/')[2]!));
  }

  private withoutClients(machine: Machine, atMs: number): Machine {
    const before = this.udpSinceMs;
    const sinceMs = (word: string): number => (before === undefined ? 0 : (before.get(word) ?? atMs));
    this.udpSinceMs = new Map(machine.listeners.filter(isEphemeral).map((word) => [word, sinceMs(word)]));
    const listeners = machine.listeners.filter((word) => !isEphemeral(word) || atMs - sinceMs(word) > SERVER_AGE_MS);
    return { ...machine, listeners };
  }
}

const idOf = ({ id }: Container): string => id.slice(id.indexOf('/') + 1);
const portIn = (listener: string): number => parseInt(listener.slice(listener.lastIndexOf(':') + 1), 10);
const isEphemeral = (listener: string): boolean =>
  listener.endsWith('/udp') && portIn(listener) >= FIRST_EPHEMERAL_PORT;

const mayFilter = (container: Container): boolean =>
  hasOption(container, 'privileged') || valuesOf(container, 'cap-add').some((name) => /NET_ADMIN|ALL/i.test(name));

function ended(container: Container, finishedMs: number | undefined): Container {
  if (finishedMs === undefined) return container;
  const endpoints = container.endpoints.map((each) => ({ ...each, address: '', address6: '' }));
  return { ...container, status: 'exited', health: '', finishedMs, endpoints, ports: [] };
}
