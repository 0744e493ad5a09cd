// An inspected container as the options that create it again.

import { type Container, type Endpoint, type Image, type Option } from '../cluster.js';
import { maskedStartError } from '../privacy/start-error.js';
import {
  type ApiConfig,
  type ApiContainer,
  type ApiEndpoint,
  type ApiNetwork,
  type ApiPorts,
  type List,
  type Table,
  timeMs,
} from './api.js';
import {
  type Flags,
  healthOptions,
  imageIdIn,
  imageName,
  isAnonymousVolume,
  isSet,
  mountOption,
  option,
  optionsOf,
  those,
} from './options.js';
import { HEALTHCHECK, type Knowledge, MOUNT, known, unknownFields, usually } from './unknown-fields.js';

export interface Surroundings {
  readonly host: string;
  readonly networks: readonly ApiNetwork[];
  /** The present name of a container, by its id or name. */
  nameOf(reference: string): string | undefined;
}

const CONFIG_FLAGS: Flags = {
  Tty: 'tty',
  OpenStdin: 'interactive',
  Domainname: 'domainname',
  Env: 'env',
  Labels: 'label',
  WorkingDir: 'workdir',
  StopSignal: 'stop-signal',
  StopTimeout: 'stop-timeout',
  MacAddress: 'mac-address',
};
const HOST_FLAGS: Flags = {
  PublishAllPorts: 'publish-all',
  Dns: 'dns',
  DnsSearch: 'dns-search',
  DnsOptions: 'dns-option',
  ExtraHosts: 'add-host',
  CapAdd: 'cap-add',
  CapDrop: 'cap-drop',
  Privileged: 'privileged',
  Init: 'init',
  AutoRemove: 'rm',
  Sysctls: 'sysctl',
  Memory: 'memory',
};
const ADDRESS_FIELDS = 'Gateway IPAddress IPPrefixLen IPv6Gateway GlobalIPv6Address GlobalIPv6PrefixLen MacAddress';
const FIELDS: Knowledge = {
  ...known(`Id Name Created Path Args State Image ImageManifestDescriptor Platform RestartCount Driver GraphDriver
    Storage ResolvConfPath HostnamePath HostsPath LogPath MountLabel ProcessLabel AppArmorProfile ExecIDs`),
  Config: {
    ...known(
      ...Object.keys(CONFIG_FLAGS),
      `Image Hostname User Cmd Entrypoint ExposedPorts Volumes AttachStdin
    AttachStdout AttachStderr StdinOnce ArgsEscaped OnBuild Shell`,
    ),
    Healthcheck: HEALTHCHECK,
  },
  HostConfig: {
    ...known(
      ...Object.keys(HOST_FLAGS),
      `NetworkMode PortBindings Links Binds LogConfig MaskedPaths
    ReadonlyPaths ConsoleSize CgroupnsMode MemorySwap`,
    ),
    RestartPolicy: known('Name MaximumRetryCount'),
    Mounts: MOUNT,
    IpcMode: usually('', 'private'),
    ShmSize: usually(0, 64 << 20),
    Runtime: usually('', 'runc'),
    MemorySwappiness: usually(-1),
  },
  Mounts: known('Type Name Source Destination Driver Mode RW Propagation'),
  NetworkSettings: {
    ...known(
      `Bridge SandboxID SandboxKey Ports HairpinMode LinkLocalIPv6Address LinkLocalIPv6PrefixLen EndpointID
      SecondaryIPAddresses SecondaryIPv6Addresses`,
      ADDRESS_FIELDS,
    ),
    Networks: {
      '*': {
        ...known('Aliases Links NetworkID EndpointID DNSNames GwPriority', ADDRESS_FIELDS),
        IPAMConfig: known('IPv4Address IPv6Address LinkLocalIPs'),
      },
    },
  },
};

export function containerOf(raw: ApiContainer, image: ApiConfig, around: Surroundings): Container {
  const { Config: config, HostConfig: settings, State: state } = raw;
  const attached = Object.entries(raw.NetworkSettings.Networks ?? {}).filter(([name]) => !/^(host|none)$/.test(name));
  const endpoints = attached
    .flatMap(([name, endpoint]) => endpointOf(raw, name, endpoint, around) ?? [])
    .sort((a, b) => (a.network < b.network ? -1 : 1));
  const mode = modeOf(settings.NetworkMode, endpoints, around);
  const mounts = (raw.Mounts ?? []).map((each) =>
    mountOption(each.Type, each.Name ?? each.Source ?? '', each.Destination, !each.RW),
  );
  const entrypoint = unlessSame(config.Entrypoint, image.Entrypoint);
  return {
    id: `${around.host}/${raw.Id}`,
    name: raw.Name.slice(1),
    host: around.host,
    image: imageName(config.Image ?? ''),
    imageId: imageIdIn(raw.Image),
    entrypoint,
    command: unlessSame(config.Cmd, entrypoint.length > 0 ? [] : image.Cmd),
    options: [...settingOptions(raw, image), ...mounts.flatMap((mount) => mount ?? []).sort()],
    mode,
    ...(mode === 'none' && settings.NetworkMode.startsWith('container:') && { isStranded: true }),
    endpoints,
    ports: publishValues(raw.NetworkSettings.Ports),
    status: state.Status,
    health: state.Status === 'running' ? (state.Health?.Status ?? '') : '',
    exitCode: state.ExitCode,
    ...(state.OOMKilled && state.ExitCode !== 0 && { ending: 'out-of-memory' as const }),
    ...(state.Error && { ending: 'not-started' as const, startError: maskedStartError(state.Error) }),
    restarts: raw.RestartCount,
    createdMs: timeMs(raw.Created),
    startedMs: timeMs(state.StartedAt),
    finishedMs: timeMs(state.FinishedAt),
    omitted: [
      ...unknownFields(raw, FIELDS),
      ...those({
        'bind mounts': mounts.includes(undefined),
        'User': config.User,
        'LogConfig': isSet(settings.LogConfig?.Config) || (settings.LogConfig?.Type || 'json-file') !== 'json-file',
        'MemorySwap': ![0, 2 * Number(settings['Memory'])].includes(Number(settings['MemorySwap'] ?? 0)),
        'anonymous volumes': Object.keys(config.Volumes ?? {}).some(
          (path) =>
            image.Volumes?.[path] === undefined
            && raw.Mounts?.some(({ Name = '', Destination }) => Destination === path && isAnonymousVolume(Name)),
        ),
        'restart loop': state.Status === 'restarting',
        'exit code': state.Status === 'exited',
        'attachment to a removed network or container':
          endpoints.length < attached.length || (mode === 'none' && settings.NetworkMode.startsWith('container:')),
      }),
    ],
  };
}

export function imageOf(reference: string, config: ApiConfig): Image {
  const name = imageName(reference);
  return {
    id: name,
    name,
    host: '',
    entrypoint: config.Entrypoint ?? [],
    command: config.Cmd ?? [],
    omitted: [],
    options: [...option('expose', portsOf(config.ExposedPorts)), ...healthOptions(config.Healthcheck)],
  };
}

/** Compose writes `6379` for `6379/tcp`. */
const portsOf = (ports: Table<unknown>): string[] =>
  [...new Set(Object.keys(ports ?? {}).map((port) => port.toLowerCase().replace(/^[^/]+$/, '$&/tcp')))].sort();

const unlessSame = (own: List<string>, inherited: List<string>): readonly string[] =>
  JSON.stringify(own) === JSON.stringify(inherited) ? [] : (own ?? []);

function settingOptions({ Id: id, Config: config, HostConfig: settings }: ApiContainer, image: ApiConfig): Option[] {
  const inherited = new Set(optionsOf(image, CONFIG_FLAGS).map(String));
  // Podman lists this variable, which Docker adds only to the process.
  inherited.add(String(['env', `HOSTNAME=${config.Hostname}`]));
  const { Name: policy = '', MaximumRetryCount: retries = 0 } = settings.RestartPolicy ?? {};
  const implied = [...portsOf(image.ExposedPorts), ...portsOf(settings.PortBindings)];
  const hasOwnNamespace = !/^(host$|container:)/.test(settings.NetworkMode);
  return [
    ...option('hostname', hasOwnNamespace && config.Hostname !== id.slice(0, 12) && config.Hostname),
    ...option('restart', policy !== 'no' && (retries > 0 ? `${policy}:${retries}` : policy)),
    ...option('publish', publishValues(settings.PortBindings)),
    ...option(
      'expose',
      portsOf(config.ExposedPorts).filter((port) => !implied.includes(port)),
    ),
    // The engine stores a link as /db:/app/alias.
    ...option('link', settings.Links?.map((link) => link.replace(/^\/([^:]+):.*\//, '$1:')).sort()),
    ...optionsOf(settings, HOST_FLAGS),
    ...optionsOf(config, CONFIG_FLAGS).filter((each) => !inherited.has(String(each))),
    ...healthOptions(config.Healthcheck),
  ];
}

/** A binding to all addresses is listed once, although the engine lists it for IPv4 and for IPv6. */
function publishValues(ports: ApiPorts): string[] {
  return [
    ...new Set(
      Object.entries(ports ?? {}).flatMap(([port, bindings]) =>
        (bindings ?? [])
          .filter(({ HostIp }) => HostIp !== '::' || bindings!.length === 1)
          .map(({ HostIp: ip = '', HostPort: hostPort = '' }) => {
            const address = ip === '0.0.0.0' ? '' : ip.includes(':') ? `[${ip}]` : ip;
            return `${address}:${hostPort}:${port.replace('/tcp', '')}`.replace(/^:+/, '');
          }),
      ),
    ),
  ].sort();
}

function endpointOf(
  { Id: id, Config: config }: ApiContainer,
  name: string,
  endpoint: ApiEndpoint,
  { networks }: Surroundings,
): Endpoint | undefined {
  const network = networks.find(({ Name, Id }) => Name === name || Id === name);
  if (network === undefined) return undefined;
  // On an overlay, IPAMConfig holds the assigned address even if the user asked for none.
  const requested = network.Scope === 'swarm' ? undefined : endpoint.IPAMConfig;
  const aliases = [...new Set(endpoint.Aliases)].filter((each) => each !== id.slice(0, 12) && each !== config.Hostname);
  return {
    network: network.Name,
    address: endpoint.IPAddress,
    address6: endpoint.GlobalIPv6Address,
    options: [
      ...option('alias', aliases.sort()),
      ...option('link', name !== 'bridge' && endpoint.Links),
      ...option('gw-priority', endpoint.GwPriority),
      ...optionsOf(requested, { IPv4Address: 'ip', IPv6Address: 'ip6', LinkLocalIPs: 'link-local-ip' }),
    ],
  };
}

function modeOf(mode: string, endpoints: readonly Endpoint[], around: Surroundings): string {
  if (mode === 'host') return mode;
  const owner = mode.startsWith('container:') ? around.nameOf(mode.slice('container:'.length)) : undefined;
  if (owner !== undefined) return `container:${owner}`;
  const first = mode === 'default' ? 'bridge' : (around.networks.find(({ Id }) => Id === mode)?.Name ?? mode);
  return (endpoints.find(({ network }) => network === first) ?? endpoints[0])?.network ?? 'none';
}
