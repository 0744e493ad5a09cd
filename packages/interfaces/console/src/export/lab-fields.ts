// How each field of a lab is written as keys of a scenario. The compiler demands a row for a new field.

import { changeKeys, evidenceKeys, hostNames } from '@netreel/scenario';
import {
  type ImageDescription,
  LAB_SETTINGS,
  type LabImages,
  type LabSpec,
  type LinkSpec,
  type NodeSpec,
  hasSetting,
  isClusterHost,
  writeDuration,
} from '@netreel/sim';
import { formatCidr, formatIpv4 } from '@netreel/wire';

export type Keys = Readonly<Record<string, unknown>>;

interface Field<T> {
  /** The subject of the warning if an export lacks the field. */
  readonly what: string;
  /** Absent if only the text of the run's scenario can give the field. */
  readonly keys?: (value: T, lab: LabSpec) => Keys;
  /** What two labs must agree on, if not the field itself. */
  readonly meaning?: (lab: LabSpec) => unknown;
}

/** Null for a field that does not change what a scenario does. */
type Fields = { readonly [Name in keyof LabSpec]-?: Field<NonNullable<LabSpec[Name]>> | null };

const keyed = <T>(key: string, written: (value: T) => unknown = (value) => value): Field<T> => ({
  what: `the setting ${key}`,
  keys: (value) => ({ [key]: written(value) }),
});

const GOSSIP: Field<number> = {
  what: 'the setting gossip',
  keys: (_, { largestSyncBytes, syncEveryNs }) => ({
    gossip: {
      ...(largestSyncBytes !== undefined && { 'largest-sync': `${largestSyncBytes}B` }),
      ...(syncEveryNs !== undefined && { 'sync-every': writeDuration(syncEveryNs) }),
    },
  }),
};

export const LAB_FIELDS: Fields = {
  name: keyed('name'),
  seed: keyed('seed'),
  epochSeconds: keyed('began', (seconds) => new Date(seconds * 1000).toISOString()),
  nodes: { what: 'some settings of the hosts' },
  underlay: {
    what: 'some settings of the underlay',
    meaning: ({ underlay }) => ({
      ...underlay,
      caveats: undefined,
      switches: underlay.switches && { ...underlay.switches, coordinates: undefined },
    }),
  },
  engine: keyed('engine'),
  apiVersion: keyed('api'),
  fixed: keyed('behaviour', (fixed) => ({ fixed })),
  largestSyncBytes: GOSSIP,
  syncEveryNs: GOSSIP,
  unsynced: keyed('disk', (unsynced) => ({ unsynced })),
  diskSpeed: { what: 'the speed of the disks' },
  serviceTimes: { what: 'the service times' },
  settings: {
    what: 'the settings of pulls, disks and the overlay service',
    meaning: (lab) => LAB_SETTINGS.filter((name) => hasSetting(lab, name)),
    keys: (_, lab) =>
      Object.fromEntries(LAB_SETTINGS.filter((name) => hasSetting(lab, name)).map((name) => [name, true])),
  },
  startTimes: keyed('start-times', (times) => mapped(times, writeDuration)),
  startTimesFrom: keyed('start-times-from', writeDuration),
  images: { what: 'some settings of images', keys: imageKeys },
  outside: { what: 'the outside services' },
  // They follow from the steps.
  histories: null,
  clone: keyed('clone', ({ unseen, sshClient, sshPorts, readAt, tunnels, evidence, changes }) => ({
    'read-at': readAt,
    unseen,
    'ssh-client': sshClient,
    'ssh-ports': sshPorts,
    tunnels,
    'evidence': evidence && evidenceKeys(evidence),
    'changes': changes?.map(changeKeys),
  })),
  // Reading a scenario does not read its folders, so `labKeys` compares them itself.
  sharedFolders: null,
  programs: keyed('programs'),
  // The export takes its programs anew.
  programsDigest: null,
  // The scenario's text has them, also that of a run whose lab does not.
  files: null,
  shareOwner: keyed('share-owner', ({ uid, gid }) => `${uid}:${gid}`),
  bindOwners: { what: "the owners of a project's folders" },
  sharedStorage: keyed('shared-storage'),
  assertions: { ...keyed('assertions'), meaning: ({ assertions = false }) => assertions },
  processor: keyed('processor'),
  interleaving: keyed('interleaving'),
  computing: keyed('computing'),
  isComputingFree: keyed('computing', () => 'free'),
  userPorts: { what: 'the ports of up --open', meaning: ({ userPorts = [] }) => userPorts },
  realPrograms: { what: 'the programs of up --real', meaning: ({ realPrograms = [] }) => realPrograms },
  ownPrograms: { what: "the programs of a test's own images" },
  shortcuts: { what: 'the setting underlay.shortcuts' },
  // It follows from the measures.
  measured: null,
  flowCache: { ...keyed('flow-cache', (mode) => mode !== 'off'), meaning: ({ flowCache }) => flowCache === 'off' },
  stormLimit: null,
  isLive: null,
  restless: null,
  windowNs: null,
  privateVariables: null,
};

/** 192.168.65.11, from which a scenario's hosts get their addresses by default. */
const FIRST_HOST_ADDRESS = 0xc0a8_410b;

/** The hosts and the underlay of a lab that has no scenario. */
export function topologyKeys({ nodes, underlay, shortcuts }: LabSpec): Keys {
  const hosts = nodes.filter(isClusterHost).sort((one, other) => one.address - other.address);
  const isUsual = hosts.every(
    ({ address, interfaces }, place) => address === FIRST_HOST_ADDRESS + place && !interfaces,
  );
  const addressKeys = ({ address, prefix = underlay.prefix, interfaces }: NodeSpec): Keys => ({
    address: formatCidr(address, prefix),
    interfaces:
      interfaces && Object.fromEntries(interfaces.map((nic) => [nic.name, formatCidr(nic.address, nic.prefix)])),
  });
  const names = hosts.map(({ name }) => name);
  const plain = hostNames(names.length).every((name, place) => name === names[place]) ? names.length : names;
  const links = [
    ...underlay.pairs.map(({ between, latencyNs, isOneWay }) => ({
      ...(isOneWay ? { from: between[0], to: between[1] } : { between }),
      latency: writeDuration(latencyNs),
    })),
    ...(underlay.links ?? []).flatMap(linkKeys),
  ];
  return {
    'hosts':
      isUsual && hosts.every(({ engine, cores }) => (engine ?? cores) === undefined)
        ? plain
        : Object.fromEntries(
            hosts.map((host) => [
              host.name,
              { ...(!isUsual && addressKeys(host)), engine: host.engine, cores: host.cores },
            ]),
          ),
    ...(!nodes.some(({ kind }) => kind === 'overlay') && { coordinator: false }),
    'host-names': hosts.every(({ isUnnamed }) => isUnnamed) ? false : undefined,
    'outside-host': nodes.find(({ isOutside }) => isOutside)?.isOutside,
    'underlay': {
      latency: writeDuration(underlay.latencyNs),
      bandwidth: `${underlay.bitsPerSecond}bit`,
      mtu: underlay.mtu,
      ...(underlay.subnet6 !== undefined && { subnet6: `${underlay.subnet6}/64` }),
      ...(!isUsual && { subnet: formatCidr(underlay.subnet, underlay.prefix), gateway: formatIpv4(underlay.gateway) }),
      ...(underlay.switches && {
        'switches': underlay.switches.names,
        'reroute-after': writeDuration(underlay.switches.rerouteAfterNs),
      }),
      ...(links.length > 0 && { links }),
      shortcuts,
    },
  };
}

/** Only a scenario's text has the file of a trace, so such a link is left out, and reported. */
function linkKeys(link: LinkSpec): Keys[] {
  const { from, to, bitsPerSecond, queue, ecnThreshold, policer, latencyNs, delayNs, jitterNs, lossPpm } = link;
  if (typeof bitsPerSecond === 'object' || typeof delayNs === 'object' || typeof lossPpm === 'object') return [];
  const fixedNs = latencyNs ?? delayNs;
  return [
    {
      'from': from?.name,
      'to': to?.name,
      'latency': fixedNs && writeDuration(fixedNs),
      'bandwidth': bitsPerSecond && `${bitsPerSecond}bit`,
      'queue': queueText(queue),
      'ecn-threshold': queueText(ecnThreshold),
      'police': policer && { rate: `${policer.bitsPerSecond}bit`, burst: `${policer.burstBytes}B` },
      'jitter': jitterNs && writeDuration(jitterNs),
      'loss': lossPpm === undefined ? undefined : `${lossPpm / 10_000}%`,
    },
  ];
}

const queueText = (queue: LinkSpec['queue']): string | number | undefined =>
  queue?.kind === 'pfifo' ? queue.limit : queue?.kind === 'bfifo' ? `${queue.limit}B` : queue?.kind;

function imageKeys({ any, real, ignoresVersions, described, chosen = {}, lookup }: LabImages): Keys {
  const named = [mapped(described, descriptionKeys), chosen].filter((each) => Object.keys(each).length > 0);
  const words = Object.entries({ any, real, catalogue: ignoresVersions }).flatMap(([word, isOn]) => (isOn ? word : []));
  return { 'images': [...words, ...named], 'image-lookup': lookup };
}

function descriptionKeys({ stopSignal, healthcheck, ...same }: ImageDescription): Keys {
  const duration = (ns: number | undefined) => (ns === undefined ? undefined : writeDuration(ns));
  return {
    ...same,
    'stop-signal': stopSignal,
    'healthcheck': healthcheck && {
      'test': healthcheck.test,
      'interval': duration(healthcheck.intervalNs),
      'timeout': duration(healthcheck.timeoutNs),
      'start-period': duration(healthcheck.startPeriodNs),
      'retries': healthcheck.retries,
    },
  };
}

const mapped = <T>(values: Readonly<Record<string, T>>, change: (value: T) => unknown): Keys =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(value)]));
