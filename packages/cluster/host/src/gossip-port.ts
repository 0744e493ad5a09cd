// What gossip gets from its host.

import { type GossipEvent, type GossipHost, SYNC_MAX_BYTES } from '@netreel/networkdb';
import { type EngineProfile, type Machine, type MachinePart, isFixed } from '@netreel/sim';
import type { Calm } from './calm.js';
import type { DaemonNetwork } from './control/daemon-network.js';
import type { Dockerd } from './dockerd.js';
import type { Faults } from './fault/faults.js';
import type { HostTables } from './tables.js';

/** Its parts are read at each call, since some are made after the gossip. */
interface Host {
  readonly tables: HostTables;
  readonly dockerd: Dockerd;
  readonly faults: Faults;
  readonly network: DaemonNetwork;
  profile(): EngineProfile;
}

export function gossipPort(machine: Machine, life: MachinePart, host: Host, calm: Calm): GossipHost {
  const { lab } = machine;
  return {
    now: () => life.now(),
    schedule: (at, handler, argument) => life.schedule(at, handler, argument),
    cancel: (ticket) => life.cancel(ticket),
    random: (purpose) => machine.random(purpose),
    emit: (event: GossipEvent) => machine.emit(event),
    entryChanged: (network, before, after) => host.dockerd.reactor.entryChanged(network, before, after),
    memberFailed: (node, endpoints) => host.faults.lostEndpoints.hostFailed(node, endpoints),
    idle: (network) => host.dockerd.reactor.settled(network),
    peerJoined: (network) => host.dockerd.reactor.peerJoined(network),
    networkChanged: (network) => host.dockerd.reactor.networkChanged(network),
    isFaultFree: () => calm.isFaultFree(),
    isWithoutFaults: () => calm.isWithoutFaults(),
    send: (target, message) => host.network.messenger.send(target, message),
    isFixed: (quirk) => isFixed(lab, quirk, host.profile()),
    managers: () => host.tables.swarm.member.managers,
    node: machine.index,
    nodes: lab.nodes,
    largestSyncBytes: lab.largestSyncBytes ?? SYNC_MAX_BYTES,
    syncEveryNs: lab.syncEveryNs,
  };
}
