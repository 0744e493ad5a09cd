// Which services of a project work only on the same host.

import { type ComposeService, NAMESPACE_KEYS, serviceIn } from '@netreel/docker-cli';
import { isWithin, type Snapshot } from './snapshot.js';

/** Services whose containers stay together. */
export interface Tie {
  readonly services: readonly string[];
  /** Completes "they …". */
  readonly reason: string;
  /** Whether they cannot start apart. Otherwise `placement` may separate them, with a caveat. */
  readonly isStrict: boolean;
}

const DISCOVERY_LABEL = /^(?:traefik|caddy)(?:[._]|$)/;

/** Whether a service can ask its host's engine about other containers. */
export const usesEngine = ({ volumes = [], use_api_socket: socket }: ComposeService): boolean =>
  socket === true || volumes.some(({ source = '' }) => source.endsWith('/docker.sock'));

/** All ties of a project. */
export function tiesOf({ project, used }: Snapshot): readonly Tie[] {
  const all = Object.entries(project.services);
  const where = (test: (service: ComposeService) => boolean): string[] =>
    all.filter(([, service]) => test(service)).map(([name]) => name);
  const tie = (services: readonly string[], reason: string, isStrict = true): Tie =>
    ({ services: [...new Set(services)], reason, isStrict });
  const ofVolumes = Object.keys(project.volumes).map((key) => tie(where(({ volumes = [] }) =>
    volumes.some(({ type, source }) => type === 'volume' && source === key)), `share the volume ${key}`));
  const ofNetworks = Object.entries(project.networks).filter(([, { driver = '' }]) => /^(?:mac|ip)vlan$/.test(driver))
    .map(([key]) => tie(where(({ networks = {} }) => Object.hasOwn(networks, key)), `share the local network ${key}`));
  const files = new Set(used.filter(({ isFile }) => isFile).map(({ place }) => place));
  const foldersOf = ({ volumes = [] }: ComposeService) => volumes.filter(({ type, source = '' }) =>
    type === 'bind' && !files.has(source) && !/^\/(?:etc|dev|proc|sys)(?:\/|$)|\.sock$/.test(source));
  const ofServices = all.flatMap(([name, service]) => [
    ...NAMESPACE_KEYS.flatMap((key) => [serviceIn(service[key])].filter((other) => other !== undefined)
      .map((other) => tie([other, name], `share a namespace (${key})`))),
    ...(service.volumes_from ?? []).filter((each) => !each.startsWith('container:'))
      .map((each) => tie([each.split(':')[0]!, name], 'share volumes (volumes_from)')),
    ...(service.network_mode === 'bridge' ? service.links ?? [] : [])
      .map((link) => tie([link.split(':')[0]!, name], 'are linked on the default bridge')),
    ...foldersOf(service).filter((mount) => mount.read_only !== true).map(({ source: written = '' }) =>
      tie(where((other) => foldersOf(other).some(({ source = '' }) => isWithin(source, written) || isWithin(written, source))),
        `share the writable folder ${written}`, false)),
    ...reachesHost(service) ? [tie([name, ...where(({ ports = [], network_mode: mode }) => ports.length > 0 || mode === 'host')],
      'reach each other through ports of their host', false)] : [],
    ...usesEngine(service) ? [tie([name, ...where(isDiscovered)], `are found by ${name} through its engine`, false)] : [],
  ]);
  return [...ofVolumes, ...ofNetworks, ...ofServices];
}

const reachesHost = ({ network_mode: mode, environment, command }: ComposeService): boolean =>
  mode === 'host' || JSON.stringify([environment, command]).includes('host.docker.internal');

const isDiscovered = ({ labels = {}, environment = {} }: ComposeService): boolean =>
  Object.keys(labels).some((label) => DISCOVERY_LABEL.test(label)) || 'VIRTUAL_HOST' in environment;
