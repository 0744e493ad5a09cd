// The bodies that routes take, as Go's decoder knows their types, and its complaint about one that does not fit.
//
//   Type                 a struct; members that are not listed are taken as they are
//     Name string        name and type of a member: string bool int64 …, []T, map[T] (of texts to T), or a struct;
//                        *T: the same, told with its star; words: a text or a list of texts; bytes: a text in base64;
//                        T=string: a text that Go calls T; any: nobody looks at it

import type { Json } from '@netreel/sim';
import { CLUSTER_SHAPES } from './cluster-shapes.js';
import { goKind } from './syntax.js';

const DESCRIPTION = `
ContainerConfigWrapper runconfig.ContainerConfigWrapper
  Hostname string
  Domainname string
  User string
  AttachStdin bool
  AttachStdout bool
  AttachStderr bool
  ExposedPorts nat.PortSet=map[struct {}]
  Tty bool
  OpenStdin bool
  StdinOnce bool
  Env []string
  Cmd words
  Entrypoint words
  Shell words
  Healthcheck HealthConfig
  Image string
  Volumes map[struct {}]
  WorkingDir string
  NetworkDisabled bool
  MacAddress string
  OnBuild []string
  Labels map[string]
  StopSignal string
  StopTimeout int
  HostConfig HostConfig
  NetworkingConfig NetworkingConfig
HealthConfig container.HealthConfig
  Test []string
  Interval time.Duration
  Timeout time.Duration
  StartPeriod time.Duration
  StartInterval time.Duration
  Retries int
HostConfig container.HostConfig
  Binds []string
  ContainerIDFile string
  LogConfig LogConfig
  NetworkMode container.NetworkMode=string
  PortBindings nat.PortMap=map[[]PortBinding]
  RestartPolicy RestartPolicy
  AutoRemove bool
  VolumeDriver string
  VolumesFrom []string
  CapAdd []string
  CapDrop []string
  Dns []string
  DnsOptions []string
  DnsSearch []string
  ExtraHosts []string
  GroupAdd []string
  Links []string
  OomScoreAdj int
  Privileged bool
  PublishAllPorts bool
  ReadonlyRootfs bool
  SecurityOpt []string
  Tmpfs map[string]
  ShmSize int64
  Sysctls map[string]
  Runtime string
  CpuShares int64
  Memory int64
  NanoCpus int64
  CgroupParent string
  BlkioWeight uint16
  CpuPeriod int64
  CpuQuota int64
  CpusetCpus string
  CpusetMems string
  MemoryReservation int64
  MemorySwap int64
  MemorySwappiness int64
  OomKillDisable bool
  PidsLimit int64
  Init bool
  Mounts []Mount
  Ulimits []*Ulimit
  Devices []DeviceMapping
  Annotations map[string]
Ulimit units.Ulimit
  Name string
  Hard int64
  Soft int64
DeviceMapping container.DeviceMapping
  PathOnHost string
  PathInContainer string
  CgroupPermissions string
LogConfig container.LogConfig
  Type string
  Config map[string]
RestartPolicy container.RestartPolicy
  Name string
  MaximumRetryCount int
PortBinding nat.PortBinding
  HostIp string
  HostPort string
NetworkingConfig network.NetworkingConfig
  EndpointsConfig map[*EndpointSettings]
EndpointSettings network.EndpointSettings
  IPAMConfig EndpointIPAMConfig
  Links []string
  Aliases []string
  NetworkID string
  EndpointID string
  MacAddress string
  DriverOpts map[string]
EndpointIPAMConfig network.EndpointIPAMConfig
  IPv4Address string
  IPv6Address string
  LinkLocalIPs []string
UpdateConfig container.UpdateConfig
  CpuShares int64
  Memory int64
  NanoCpus int64
  CpuPeriod int64
  CpuQuota int64
  CpusetCpus string
  CpusetMems string
  BlkioWeight uint16
  MemoryReservation int64
  MemorySwap int64
  PidsLimit int64
  RestartPolicy RestartPolicy
ExecConfig types.ExecConfig
  User string
  Privileged bool
  Tty bool
  AttachStdin bool
  AttachStderr bool
  AttachStdout bool
  Detach bool
  DetachKeys string
  Env []string
  WorkingDir string
  Cmd []string
ExecStartCheck types.ExecStartCheck
  Detach bool
  Tty bool
NetworkCreateRequest types.NetworkCreateRequest
  CheckDuplicate bool
  Driver string
  Scope string
  EnableIPv6 bool
  IPAM IPAM
  Internal bool
  Attachable bool
  Ingress bool
  ConfigOnly bool
  ConfigFrom ConfigReference
  Options map[string]
  Labels map[string]
  Name string
IPAM network.IPAM
  Driver string
  Options map[string]
  Config []IPAMConfig
IPAMConfig network.IPAMConfig
  Subnet string
  IPRange string
  Gateway string
  AuxiliaryAddresses map[string]
ConfigReference network.ConfigReference
  Network string
NetworkConnect types.NetworkConnect
  Container string
  EndpointConfig EndpointSettings
NetworkDisconnect types.NetworkDisconnect
  Container string
  Force bool
VolumeCreateBody volume.VolumeCreateBody
  Driver string
  DriverOpts map[string]
  Labels map[string]
  Name string
`;

interface Shape {
  readonly title: string;
  readonly members: ReadonlyMap<string, string>;
}

const SHAPES: ReadonlyMap<string, Shape> = readShapes();

function readShapes(): ReadonlyMap<string, Shape> {
  const shapes = new Map<string, { title: string; members: Map<string, string> }>();
  let members = new Map<string, string>();
  for (const line of `${DESCRIPTION}${CLUSTER_SHAPES}`.split('\n').filter((each) => each !== '')) {
    const [, indent, name, rest] = /^( *)(\S+) (.+)$/.exec(line)!;
    if (indent !== '') members.set(name!, rest!);
    else shapes.set(name!, { title: rest!, members: members = new Map() });
  }
  return shapes;
}

/** Stands for a type where the text of a value is at fault. */
const BASE64 = 'base64';

/** What Go says of `value` where a `type` is expected; undefined when it fits. */
export function shapeFlaw(value: Json | undefined, type: string): string | undefined {
  const found = find(value, type, '', '');
  if (found === undefined) return undefined;
  if (found.type === BASE64) return `illegal base64 data at input byte ${found.kind}`;
  const place = found.path === '' ? `Go value of type ${found.type}`
    : `Go struct field ${titleOf(found.struct)}.${found.path} of type ${found.type}`;
  return `json: cannot unmarshal ${found.kind} into ${place}`;
}

/** A struct is called by its name without its package. */
function titleOf(struct: string): string {
  return SHAPES.get(struct)!.title.replace(/^.*\./, '');
}

interface Misfit {
  readonly kind: string;
  readonly type: string;
  /** The innermost struct, and the way to the member from the outermost. */
  readonly struct: string;
  readonly path: string;
}

function find(value: Json | undefined, given: string, struct: string, path: string): Misfit | undefined {
  if (value === null || value === undefined) return undefined;
  const type = given.startsWith('*') ? given.slice(1) : given;
  const named = type.includes('=') ? /^([\w.]+)=(.+)$/.exec(type) : null;
  if (named !== null) {
    const found = find(value, named[2]!, struct, path);
    return found?.path === path ? { ...found, type: named[1]! } : found;
  }
  if (type.startsWith('[]')) {
    if (!Array.isArray(value)) return misfit(value, type, struct, path);
    return firstAmong(value as readonly Json[], type.slice(2), struct, path);
  }
  const isObject = typeof value === 'object' && !Array.isArray(value);
  if (type.startsWith('map[')) {
    if (!isObject) return misfit(value, type, struct, path);
    return firstAmong(Object.values(value as object) as Json[], type.slice(4, -1), struct, path);
  }
  const shape = SHAPES.get(type);
  if (type === 'bytes' && typeof value === 'string') {
    const at = value.search(/[^A-Za-z0-9+/=\r\n]/);
    return at < 0 ? undefined : { kind: String(at), type: BASE64, struct, path };
  }
  if (shape === undefined) {
    return fits(value, type) ? undefined : misfit(value, type, struct, path);
  }
  if (!isObject) return misfit(value, type, struct, path);
  const members = value as { readonly [key: string]: Json };
  for (const name of Object.keys(members)) {
    const wanted = shape.members.get(name);
    if (wanted === undefined) continue;
    const found = find(members[name], wanted, type, path === '' ? name : `${path}.${name}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

function firstAmong(items: readonly Json[], type: string, struct: string, path: string): Misfit | undefined {
  for (const item of items) {
    const found = find(item, type, struct, path);
    if (found !== undefined) return found;
  }
  return undefined;
}

function misfit(value: Json, type: string, struct: string, path: string): Misfit {
  // A number of the wrong kind is told with its digits.
  const kind = typeof value === 'number' && NUMBERS.test(type) ? `number ${String(value)}` : goKind(value);
  return { kind, struct, path, type: goType(type) };
}

const NUMBERS = /^(u?int\d*|time\.Duration)$/;

function fits(value: Json, type: string): boolean {
  const whole = Number.isInteger(value);
  switch (type) {
    case 'any': return true;
    case 'string': return typeof value === 'string';
    case 'words': return typeof value === 'string' || areTexts(value);
    case 'bytes': return Array.isArray(value) && value.every((each: Json) => Number.isInteger(each));
    case 'bool': return typeof value === 'boolean';
    case 'struct {}': return typeof value === 'object' && !Array.isArray(value);
    case 'float32': return typeof value === 'number';
    case 'uint16': return whole && (value as number) >= 0 && (value as number) <= 65_535;
    case 'uint32': case 'uint64': return whole && (value as number) >= 0;
    default: return whole;
  }
}

function areTexts(value: Json): boolean {
  return Array.isArray(value) && value.every((each: Json) => typeof each === 'string' || each === null);
}

/** As Go writes it. */
function goType(type: string): string {
  if (type.startsWith('*')) return `*${goType(type.slice(1))}`;
  if (type.startsWith('[]')) return `[]${goType(type.slice(2))}`;
  if (type.startsWith('map[')) return `map[string]${goType(type.slice(4, -1))}`;
  if (type === 'words') return 'string';
  return type === 'bytes' ? '[]uint8' : SHAPES.get(type)?.title ?? type;
}
