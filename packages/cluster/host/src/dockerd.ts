// dockerd of one host: the engine, the API it answers at, the tasks it runs for a swarm, and the drivers that make
// links, rules, names and processes of what it decides.

import { DockerApi } from '@netreel/docker-api';
import { type ContainerRow, type ContainerUsage, ENGINE_SOCKET, ENGINE_SOCKET_MODE, Engine, type EngineEvent,
  mtuOf, netnsName, swarmObstacle } from '@netreel/engine';
import { DEFAULT_TUNABLES, type Kernel, type Tunables } from '@netreel/kernel';
import type { Gossip } from '@netreel/networkdb';
import type { Catalogue, ProcessTable } from '@netreel/process';
import { type EngineProfile, type Machine, MachinePart, type Operation, SECOND, hostProfile, isFixed,
  recordOf, hasSetting, reportCaveat, startOperation } from '@netreel/sim';
import { type TunnelEnd, ownTunnelEnd } from '@netreel/swarm';
import { putFirstFiles } from './client/given-files.js';
import { hostEvents } from './records.js';
import { type ApiHandler, ApiSide } from './api-side.js';
import { DockerSocket } from './client/socket.js';
import type { DaemonNetwork } from './control/daemon-network.js';
import { Announcer } from './drivers/announcer.js';
import { BalancerDriver } from './drivers/balancer.js';
import { Assertions } from './drivers/assertions.js';
import { BridgeDriver, HOST_NETNS } from './drivers/bridge.js';
import { Encryption } from './drivers/encryption.js';
import { farewells } from './drivers/farewell.js';
import { Firewall } from './drivers/firewall/firewall.js';
import { flushIptables } from './drivers/firewall/reload.js';
import { IngressMappings } from './drivers/ingress-mappings.js';
import { IngressPorts } from './drivers/ingress-ports.js';
import { IngressRules } from './drivers/ingress-rules.js';
import { NameServers } from './drivers/names.js';
import { OldNames } from './drivers/old-names.js';
import { OverlayDriver } from './drivers/overlay.js';
import { ParentDriver } from './drivers/parent.js';
import { ProcessDriver } from './drivers/process.js';
import { Publisher } from './drivers/publisher.js';
import { Reactor } from './drivers/reactor.js';
import { SandboxDriver } from './drivers/sandbox.js';
import { enginePort } from './engine-port.js';
import type { Guests } from './guests.js';
import { isFrom } from './fault/match.js';
import { NameFaults } from './fault/names.js';
import type { FaultMetObserver } from './fault/rule.js';
import type { OutsidePrograms } from './outside/programs.js';
import type { PublishedPorts } from './outside/published-ports.js';
import { NO_COUNTERS } from './process-port.js';
import { Plugins } from './plugins/plugins.js';
import { type SwarmSide, timeOf } from './swarm-side.js';
import type { HostTables } from './tables.js';
import { LogBroker } from './tasks/logs.js';
import { NodeTasks } from './tasks/tasks.js';

/** What of the host the daemon stands on. */
export interface Ground {
  readonly machine: Machine;
  /** The daemon as one of the machine's processes: its timers die with it. */
  readonly life: MachinePart;
  readonly tables: HostTables;
  readonly kernel: Kernel;
  readonly processes: ProcessTable;
  /** All that files of images can name. */
  readonly catalogue: Catalogue;
  readonly images: Guests['images'];
  readonly gossip: Gossip;
  readonly swarm: SwarmSide;
  readonly network: DaemonNetwork;
  /** Told which of its ports are published. */
  readonly ports: PublishedPorts;
  /** Told whose processes stand still. */
  readonly realPrograms: OutsidePrograms;
  readonly noteFaultMet: FaultMetObserver;
  /** A container has asked the engine for this name. */
  readonly lookedUp: (name: string) => void;
  isFaultFree(): boolean;
  /** A container or a network has come, or has a new name. */
  nameAppeared(): void;
  /** Looks for the hosts that this one took its leave of. */
  meetOthers(): void;
  /** The engine goes or returns without a fault, which its swarm notices only by heartbeats. */
  disturbSwarm(): void;
}

/** How long the sandbox of an overlay stands after its last container has left. */
const SANDBOX_CLOSES_NS = SECOND / 2;

export class Dockerd {
  readonly engine: Engine;
  readonly api: ApiSide;
  /** Where programs of the host ask it. */
  readonly socket: DockerSocket;
  readonly nameFaults: NameFaults;
  readonly oldNames: OldNames;
  readonly publisher: Publisher;
  readonly ingress: IngressPorts;
  readonly processDriver: ProcessDriver;
  readonly tasks: NodeTasks;
  readonly logs: LogBroker;
  readonly encryption: Encryption;
  readonly firewall: Firewall;
  readonly names: NameServers;
  readonly reactor: Reactor;
  readonly overlay: OverlayDriver;
  readonly plugins: Plugins;
  /** Whoever waits for an answer will get none. */
  onGone: (() => void) | undefined = undefined;
  /** The host's sysctls when the daemon started, which is when it reads the ephemeral ports. */
  tunables: Tunables = DEFAULT_TUNABLES;
  /** What an orderly end left to be started. */
  private stopped: readonly ContainerRow[] = [];
  /** Whether the engine looks through what an earlier life left behind. */
  private finding = false;
  private restarting = false;

  constructor(readonly ground: Ground) {
    const { machine, life, tables, kernel, processes, gossip, swarm } = ground;
    const { lab, index, name } = machine;
    const { address } = lab.nodes[index]!;
    const { member } = tables.swarm;
    const tunnelEnd = (): TunnelEnd => ownTunnelEnd(member, address);
    this.oldNames = new OldNames(machine, index, tables);
    const flowsStay = !isFixed(lab, 'flows-outlive-containers');
    this.engine = new Engine(enginePort(this), tables.engine);
    this.logs = new LogBroker(machine, this.engine, member, (target, message) => swarm.send(target, message));
    this.nameFaults = new NameFaults(name, tables.faults, this.engine, ground.noteFaultMet, ground.lookedUp);
    this.tasks = new NodeTasks(life, this.engine, member, swarm.client);
    const routes = new DockerApi(this.engine);
    const api: ApiHandler = { handle: (request, call) => swarm.client.forClient(routes.handle(request, call)) };
    this.api = new ApiSide(api, (event) => machine.emit(event));
    this.socket = new DockerSocket(api, () => this.answers);
    this.processDriver = new ProcessDriver(processes, this.engine, tables.engine,
      { whenAlive: (action) => life.whenAlive(action), afterFarewell: farewells(machine, kernel.tables) },
      lab.assertions === true ? new Assertions(machine, hasSetting(lab, 'antithesis')) : undefined,
      lab.outside?.services.length ? lab.outside.authority : undefined,
      (skip) => machine.emit(recordOf(hostEvents, { type: 'ProgramSkipped', ...skip })));
    const firewall = this.firewall = new Firewall(kernel, HOST_NETNS, this.profile,
      () => this.engine.port.settings);
    this.publisher = new Publisher(kernel, processes, tables.engine, name, this.engine.files.host, ground.ports,
      firewall, flowsStay);
    this.encryption = new Encryption(kernel, () => member.keys, () => this.profile(), tunnelEnd);
    this.names = new NameServers(kernel, life, this.engine, this.nameFaults);
    const bridge = new BridgeDriver(kernel, machine, firewall, flowsStay);
    const overlay = new OverlayDriver(kernel, bridge, gossip, tables.gossip, index,
      this.encryption, tunnelEnd, (bug) => !isFixed(lab, bug, this.profile()),
      isFixed(lab, 'sandboxes-close-late') ? undefined : (close) =>
        void machine.schedule(machine.now() + SANDBOX_CLOSES_NS, { fire: close }, undefined));
    this.overlay = overlay;
    this.plugins = new Plugins({ ...timeOf(machine), node: index, nodes: lab.nodes, isFaultFree: ground.isFaultFree,
      isFixed: (quirk) => isFixed(lab, quirk), newId: (kind, digits) => machine.newId(kind, digits),
      emit: (event) => machine.emit(event), send: (target, message) => ground.network.sendForPlugin(target, message) },
    tables.plugins, kernel, bridge);
    const ingress = this.ingress = new IngressPorts(new IngressRules(kernel, ground.ports, firewall),
      new IngressMappings(this.publisher, firewall), this.profile);
    this.reactor = new Reactor(kernel, tables.engine, {
      sandbox: new SandboxDriver(kernel, () => this.profile()),
      bridge,
      overlay,
      balancer: new BalancerDriver(kernel, life, tables.gossip, { overlay, bridge, ingress, firewall,
        mtuOf: (network) => mtuOf(network, this.engine.port), profile: this.profile,
        isBroken: () => this.isBalancerBroken() }),
      parent: new ParentDriver(kernel, () => this.profile()),
      process: this.processDriver,
      names: this.names,
      oldNames: this.oldNames,
      publisher: this.publisher,
      plugins: this.plugins,
      announcer: new Announcer(kernel, life, () => this.profile()),
    });
  }

  /** The version that the host runs now. Drivers get this function and call it at each use: an upgrade changes it. */
  readonly profile = (): EngineProfile =>
    hostProfile(this.ground.machine.lab, this.ground.machine.index, this.ground.tables.engine.upgradedTo);

  get isAlive(): boolean {
    return this.ground.life.isAlive;
  }

  /** Whether it is past its start as well. */
  get answers(): boolean {
    return this.isAlive && !this.restarting;
  }

  /** Reads daemon.json. Returns why the daemon cannot start. */
  configure(): string | undefined {
    const { lab, index } = this.ground.machine;
    return this.engine.configure(lab.nodes[index]!.daemon) ?? this.nftablesProblem() ?? this.swarmProblem();
  }

  private nftablesProblem(): string | undefined {
    const { firewall } = this;
    if (!firewall.usesNftables) return undefined;
    const hasIpv6 = firewall.settings.ipv6 === true;
    const forwarding = firewall.forwardingProblem(4) ?? (hasIpv6 ? firewall.forwardingProblem(6) : undefined);
    return forwarding
      && `failed to start daemon: Error initializing network controller: error creating default "bridge" network: ${
        forwarding}`;
  }

  private swarmProblem(): string | undefined {
    const obstacle = this.engine.port.swarm.membership().cluster === '' ? undefined : swarmObstacle(this.engine.port);
    return obstacle && `failed to start cluster component: ${obstacle}`;
  }

  /** The same at the end of a fault, which always brings the daemon back. */
  configureOrKeep(): void {
    const problem = this.configure();
    if (problem !== undefined) reportCaveat(['invalid-daemon-settings', problem]);
  }

  boot(): void {
    this.firewall.boot();
    this.engine.boot();
    putFirstFiles(this.engine.files.host, this.ground.machine.lab.files);
  }

  /** Takes up what it finds on the disk of a machine that has power again. Returns what {@link goOn} starts. */
  find(): ReturnType<Engine['find']> {
    this.tunables = DEFAULT_TUNABLES;
    this.firewall.boot();
    // What ran has left nothing in this kernel that could be taken away.
    this.finding = true;
    const again = this.engine.find();
    this.finding = false;
    this.reactor.networksFound();
    return again;
  }

  goOn(again: ReturnType<Engine['find']>): void {
    this.tasks.revise();
    startOperation(this.engine.startAgain(again), () => undefined);
  }

  /** It is killed: its name servers and proxies die with it; containers, links and rules stay. */
  kill(): void {
    this.ground.life.kill();
    this.ground.network.revise();
    this.names.die();
    this.publisher.die();
    this.socket.hangUp();
    this.onGone?.();
  }

  /** It is told to end: its containers do first, and the other hosts hear that this one leaves them. */
  *stop(): Operation<void> {
    this.stopped = yield* this.tasks.leaveDuring(this.engine.shutDown());
    this.ground.disturbSwarm();
    this.ground.gossip.leave();
    this.kill();
  }

  /**
   * It is started again. Without live restore it ends the containers that it finds running first. As dockerd tells
   * systemd, it is `ready` once it has started the containers that are to run.
   */
  start(ready: () => void = () => undefined): void {
    const { stopped } = this;
    this.stopped = [];
    this.restarting = true;
    this.configureOrKeep();
    this.tunables = this.ground.kernel.tables.netns.get(HOST_NETNS)!.tunables;
    this.firewall.restart();
    this.ingress.restart();
    this.reactor.daemonRestarted();
    if (this.engine.port.settings?.liveRestore === true) {
      this.names.restore();
      this.publisher.restore();
    }
    this.ground.life.revive();
    this.ground.network.revise();
    // Somebody may have taken it away; where it still is, nothing happens.
    this.engine.files.host.makeSocket(ENGINE_SOCKET, ENGINE_SOCKET_MODE);
    this.ground.meetOthers();
    if (this.tasks.resume()) this.ground.disturbSwarm();
    startOperation(this.engine.restart(stopped), (again) => {
      this.restarting = false;
      startOperation(this.engine.startAgain(again), ready);
    });
  }

  /** Returns how many rules firewalld has flushed. A daemon that is away misses the signal. */
  reloadFirewalld(): number {
    const rules = flushIptables(this.ground.kernel);
    if (this.isAlive) this.firewall.reloaded();
    if (!this.isAlive || !this.profile().has('reload-restores-encryption')) this.overlay.encryptionRulesLost();
    return rules;
  }

  /** Asked at each attempt, which the faults then count as met. */
  private isBalancerBroken(): boolean {
    const { machine, tables, noteFaultMet } = this.ground;
    const rules = [...tables.faults.values()]
      .filter((rule) => rule.effect.kind === 'balancer-broken' && isFrom(rule, machine.name));
    for (const { id } of rules) noteFaultMet(id);
    return rules.length > 0;
  }

  /** The engine decided something, and its tables say so. */
  decided(event: EngineEvent): void {
    if (!this.finding) this.reactor.react(event);
    const { type } = event;
    if (type === 'ContainerRemoved') this.forgetDraws(event.id);
    else if (type === 'ContainerPaused' || type === 'ContainerUnpaused') {
      this.ground.realPrograms.paused(event.id, type === 'ContainerPaused');
    } else if (type === 'ContainerStarted' || type === 'ContainerRenamed' || type === 'NetworkCreated') {
      this.ground.nameAppeared();
    }
  }

  /** Of containers that come and go for weeks nothing stays. */
  private forgetDraws(container: string): void {
    const { machine } = this.ground;
    machine.forgetDraws(container);
    for (let generation = 1; machine.forgetDraws(netnsName(container, generation)); generation++);
  }

  leftSwarm(): void {
    this.tasks.revise();
    this.engine.swarmLeft();
  }

  usageOf(container: string): ContainerUsage {
    const { tables, processes, kernel } = this.ground;
    const netns = tables.kernel.netns.get(tables.engine.containers.get(container)?.netns ?? '');
    const links = (netns?.links ?? []).map((index) => tables.kernel.links.get(index)!)
      .filter(({ name }) => name !== 'lo');
    return { processes: processes.list(container), cpu: processes.cpuStat(container),
      interfaces: links.map((link) => ({ name: link.name, ...(kernel.counters(link) ?? NO_COUNTERS) })) };
  }
}
