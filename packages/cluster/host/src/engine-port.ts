// What the engine of a host asks of everything around it: time, ids, its host's network and files, processes, proxies,
// the other hosts.

import type { EngineEvent, EnginePort } from '@netreel/engine';
import { DEFAULT_TUNABLES, isReservedPort, isTunable, parentRefusal, parseLinkSysctl,
  withTunable } from '@netreel/kernel';
import { canStart } from '@netreel/process';
import { type LabSpec, hasSetting, imagesOfLab, isFixed, measuredCores } from '@netreel/sim';
import { hostProgramsOf } from './client/machine-programs.js';
import type { Dockerd, Ground } from './dockerd.js';
import { HOST_NETNS } from './drivers/bridge.js';
import { asFound } from './drivers/records.js';
import { gatewayOf } from './fabric.js';
import { isFrom } from './fault/match.js';
import { overlayTasks } from './overlay-tasks.js';
import { overlayPeers } from './peers.js';
import { hostFiles } from './process-port.js';
import { replicateStorage } from './shared-storage.js';
import { startTimeNs, turnDelayNs } from './start-timing.js';

export function enginePort(dockerd: Dockerd): EnginePort {
  const { machine, life, tables, kernel, gossip, swarm, catalogue, images } = dockerd.ground;
  const { lab, index, name } = machine;
  return {
    hostName: name,
    profile: () => dockerd.profile(),
    nameServer: gatewayOf(lab, index),
    measuredCores: (host = name) => measuredCores(lab, host),
    ...labFacts(lab),
    get settings() { return tables.engine.settings ?? lab.nodes[index]!.daemon; },
    now: () => machine.now(),
    clockStepNs: () => tables.wallClock.stepNs,
    schedule: (at, handler, argument) => life.schedule(at, handler, argument),
    cancel: (ticket) => life.cancel(ticket),
    random: (purpose) => machine.random(purpose),
    newId: (kind, digits) => machine.newId(kind, digits),
    emit: (event: EngineEvent) => {
      machine.emit(event);
      replicateStorage(machine, event);
      dockerd.decided(event);
    },
    usage: (container) => dockerd.usageOf(container),
    isUsedUp: (resource) => isUsedUp(dockerd.ground, resource),
    turnDelayNs: (container) => turnDelayNs(dockerd.ground, tables.engine.containers.get(container)!),
    startTimeNs: (container) => startTimeNs(dockerd.ground, tables.engine.containers.get(container)!),
    ephemeralPorts: () => {
      const [first, last] = dockerd.tunables['net.ipv4.ip_local_port_range'];
      return { first, last, isReserved: (port) => isReservedPort(dockerd.tunables, port) };
    },
    hostRoutes: () => tables.kernel.netns.get(HOST_NETNS)!.routes.filter((route) => route.prefix > 0)
      .map((route) => ({ address: route.destination, prefix: route.prefix })),
    refusesSysctl: (key, value) => isTunable(key) && withTunable(DEFAULT_TUNABLES, key, value) === undefined,
    hasLink: (link, netns = HOST_NETNS) => kernel.linkByName(netns, link) !== undefined,
    parentRefusal: (name, driver, mode) =>
      parentRefusal(kernel, kernel.linkByName(HOST_NETNS, name)!, driver, mode)?.refused,
    isLinkSysctl: (key) => parseLinkSysctl(key) !== undefined,
    isLinkDown: (link) => kernel.linkByName(HOST_NETNS, link)?.up === false,
    isBridge: (link) => kernel.linkByName(HOST_NETNS, link)?.kind === 'bridge',
    hasProgram: (container, program, path, cwd) => canStart(program,
      { files: dockerd.engine.files.of(container)!, path, cwd, packages: [] }, catalogue),
    hostFiles: hostFiles(lab, index), sharedFolders: lab.sharedFolders, shareOwner: lab.shareOwner,
    bindOwners: lab.bindOwners, hostPrograms: hostProgramsOf(lab, catalogue),
    sharedStorage: lab.sharedStorage,
    realPrograms: lab.realPrograms, images: imagesOfLab(lab),
    realImages: images && { ...images,
      lookUp: (image) => images.lookUp({ host: name, at: machine.trueNow(), name: image }, lab) },
    signal: (target, signal) => dockerd.processDriver.signal(target, signal),
    input: (target, text) => dockerd.processDriver.input(target, text),
    endInput: (target) => dockerd.processDriver.endInput(target),
    resize: (target, rows, columns) => dockerd.processDriver.resize(target, rows, columns),
    missingChain: (only) => dockerd.firewall.missingChain(only),
    forwardingProblem: (version) => dockerd.firewall.forwardingProblem(version),
    isMeshPort: (protocol, port) => dockerd.ingress.isAllocated(protocol, port),
    openProxy: (port, target) => dockerd.publisher.openProxy(port, target),
    closeProxy: (port) => dockerd.publisher.closeProxy(port),
    remoteEndpoints: (network) => [...gossip.recordsOf(network).map(asFound), ...dockerd.oldNames.of(network),
      ...dockerd.plugins.names(network)],
    plugin: (driver) => dockerd.plugins.find(driver),
    overlayPeers: (network) => overlayPeers(tables.gossip, network),
    overlayTasks: (network) => overlayTasks(tables, network),
    hasQuirk: (quirk) => !isFixed(lab, quirk, dockerd.profile()),
    isSandboxClosing: (network) => dockerd.overlay.isClosing(network),
    ...(isFixed(lab, 'sync-answers-mixed-up') ? {} : { untilCompared: (network: string) => gossip.compared(network) }),
    store: swarm.client,
    swarm: swarm.engineClient(),
  };
}

function labFacts(lab: LabSpec) {
  return {
    isLive: lab.isLive,
    isClone: lab.clone !== undefined,
    diskKind: hasSetting(lab, 'strict-disk') ? 'strict' : 'ext4',
    hasInstantPulls: hasSetting(lab, 'instant-pulls'),
    hasChosenCoordinator: hasSetting(lab, 'coordinator'),
  } as const;
}

/** Whether a fault took all ports of the host, or all addresses of a network. The engine asks when it needs one. */
function isUsedUp({ machine, tables, noteFaultMet }: Ground, resource: string): boolean {
  const rules = [...tables.faults.values()].filter((rule) => isFrom(rule, machine.name)
    && (rule.effect.kind === 'ports-taken' ? resource === 'ports'
      : rule.effect.kind === 'addresses-taken' && rule.effect.network === resource));
  for (const { id } of rules) noteFaultMet(id);
  return rules.length > 0;
}
