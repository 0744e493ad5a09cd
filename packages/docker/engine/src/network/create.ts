// docker network create.

import { MILLISECOND, type Operation, SPREAD_BRIDGE_LABEL, reportCaveat } from '@netreel/sim';
import { parseCidr } from '@netreel/wire';
import type { EngineCore } from '../core.js';
import type { EngineEvent } from '../events.js';
import { defaultBridgePlan } from '../ipam/plan.js';
import { subnetRefusal } from '../ipam/subnet-faults.js';
import type { OverlayNetworkSpec } from '../port.js';
import { fromStore, isRefusal, refuse, type Refusal } from '../refusal.js';
import { announcementRefusal } from './announcements.js';
import { withFamilies } from './families.js';
import { gatewayBridge } from './gateway-bridge.js';
import { BRIDGE_NAME } from './bridge-options.js';
import { type CreatedNetwork, createBridge, emitLocal } from './local.js';
import { findNetwork, isPredefined } from './lookup.js';
import { createOnParent } from './parent.js';
import { createOfPlugin } from './plugin.js';
import { scopeRefusal } from './scope.js';
import type { NetworkIpam, NetworkSpec } from './spec.js';

/** How long an engine looks for a plugin of an unknown driver's name. */
const PLUGIN_SEARCH_NS = 15_000_000_000;
/** From the look for a network's name to the bridge and its rules. */
const CREATION_NS = 20 * MILLISECOND;
const IPAM_DRIVERS = ['default', 'null'];

/** Makes a network: a bridge on this host, or an overlay in the store. */
export function* createNetwork(core: EngineCore, asked: NetworkSpec): Operation<CreatedNetwork | Refusal> {
  const { has } = core.port.profile();
  const malformed = has('settings-checked-together') ? subnetRefusal(asked) : undefined;
  if (malformed !== undefined) return malformed;
  // No name means the default network, and that is there already.
  if (asked.name === '' && asked.checkDuplicate) return nameTaken('');
  if (asked.name.trim() === '') return refuse('System', `invalid name: ${asked.name}`);
  if (isPredefined(asked.name)) {
    return refuse('Forbidden', `operation is not permitted on predefined ${asked.name} network`);
  }
  if (has('container-name-reserved') && /^container(:|$)/.test(asked.name)) {
    return refuse('Forbidden', `network name ${JSON.stringify(asked.name)} is reserved and cannot be created`);
  }
  const twin = [...core.tables.networks.values()].find((network) => network.name === asked.name);
  if (twin !== undefined && (asked.checkDuplicate || twin.scope === 'swarm')) return nameTaken(asked.name);
  const warning = twin === undefined ? '' : `Network with name ${twin.name} (id : ${twin.id}) already exists`;
  const settled = withFamilies(withDefaultOptions(core, asked), core.port.profile());
  const spec = isRefusal(settled) || settled.configOnly ? settled : withConfigFrom(core, settled);
  if (isRefusal(spec)) return spec;
  if (spec.configOnly) return configOnly(core, spec, warning);
  const refusal = scopeRefusal(core, spec)
    ?? (core.port.profile().has('address-announcements') ? announcementRefusal(spec.options) : undefined);
  if (refusal !== undefined) return refusal;
  if (!IPAM_DRIVERS.includes(spec.ipamDriver) && core.port.plugin?.(spec.ipamDriver) === undefined) {
    return yield* missingPlugin(core, spec.ipamDriver);
  }
  if (spec.driver === 'overlay' || spec.scope === 'swarm') return yield* createInSwarm(core, spec);
  switch (spec.driver) {
    case '': case 'bridge':
      // Whoever asks for the same name meanwhile has looked for it already, and found it free.
      if (core.port.hasQuirk?.('names-checked-early') === true) yield* core.sleep(CREATION_NS);
      return createBridge(core, spec, warning);
    case 'host': case 'null': return refuse('Forbidden', `only one instance of "${spec.driver}" network is allowed`);
    case 'macvlan': case 'ipvlan': return createOnParent(core, spec, spec.driver, warning);
    default: {
      const plugin = core.port.plugin?.(spec.driver);
      return plugin === undefined ? yield* missingPlugin(core, spec.driver)
        : createOfPlugin(core, spec, plugin, warning);
    }
  }
}

function* missingPlugin(core: EngineCore, name: string): Operation<Refusal> {
  yield* core.sleep(PLUGIN_SEARCH_NS);
  return refuse('NotFound', `plugin "${name}" not found`);
}

function nameTaken(name: string): Refusal {
  return refuse('Conflict', `network with name ${name} already exists`);
}

/** The daemon's default-network-opts of a driver hold where a network of this host does not set that option. */
function withDefaultOptions({ port }: EngineCore, spec: NetworkSpec): NetworkSpec {
  const defaults = spec.configFrom === '' && !spec.configOnly
    ? port.settings?.networkOptions?.[spec.driver || 'bridge'] : undefined;
  return defaults === undefined ? spec : { ...spec, options: { ...defaults, ...spec.options } };
}

/** The settings of a configuration-only network take the place of one's own. */
function withConfigFrom(core: EngineCore, spec: NetworkSpec): NetworkSpec | Refusal {
  if (spec.configFrom === '') return spec;
  const behind = 'are not supported if the network depends on a configuration network';
  if (spec.ipam.length > 0 || spec.ipv6 || spec.ipamDriver !== 'default' || Object.keys(spec.labels).length > 0 ||
    Object.keys(spec.ipamOptions ?? {}).length > 0) {
    return refuse('Forbidden', `user specified configurations ${behind}`);
  }
  if (Object.keys(spec.options).length > 0) return refuse('Forbidden', `network driver options ${behind}`);
  const source = findNetwork(core.tables, spec.configFrom);
  if (isRefusal(source) || !source.configOnly) {
    return refuse('NotFound', `configuration network "${spec.configFrom}" does not exist`);
  }
  return { ...spec, ipam: source.ipam.config, ipamOptions: source.ipam.options, options: source.options,
    labels: source.labels, ipv6: source.ipv6, ipv4: source.ipam.withoutIpv4 !== true, configFrom: source.name };
}

/** Settings alone: whatever driver was named, it has none. */
function configOnly(core: EngineCore, spec: NetworkSpec, warning: string): CreatedNetwork | Refusal {
  if (spec.ingress || spec.internal || spec.attachable || (spec.scope ?? '') !== '') {
    return refuse('Forbidden', 'configuration network can only contain network specific fields. Network operator ' +
      'fields like [ ingress | internal | attachable | scope ] are not supported.');
  }
  if (spec.configFrom !== '') {
    return refuse('Forbidden', 'a configuration network cannot depend on another configuration network');
  }
  const ipam: NetworkIpam = { driver: spec.ipamDriver, options: spec.ipamOptions, config: spec.ipam, pools: [],
    defaultPool: -1, ...(spec.ipv4 === false ? { withoutIpv4: true } : {}) };
  return { id: emitLocal(core, spec, 'null', ipam, ''), warning };
}

function* createInSwarm(core: EngineCore, spec: NetworkSpec): Operation<CreatedNetwork | Refusal> {
  if (core.port.swarm.membership().role === 'worker') {
    return refuse('Forbidden', 'Cannot create a multi-host network from a worker node. Please create the network ' +
      'from a manager node.');
  }
  const odd = spec.ipam.find(({ subnet }) => subnet !== '' && !subnet.includes(':') && parseCidr(subnet) === undefined);
  if (odd !== undefined) {
    return refuse('InvalidParameter', `Invalid subnet ${odd.subnet} : invalid CIDR address: ${odd.subnet}`);
  }
  const answer = fromStore(yield* core.port.store.createNetwork({
    name: spec.name, attachable: spec.attachable, internal: spec.internal, encrypted: 'encrypted' in spec.options,
    ...(spec.ipv6 ? { ipv6: true } : {}),
    ingress: spec.ingress,
    ...(spec.driver === 'overlay' ? overlaySettings(core, spec) : localSettings(spec)), labels: spec.labels }));
  if (isRefusal(answer)) return answer;
  const { has, release } = core.port.profile();
  const lacksSwarm = core.port.swarm.membership().role === '' && core.port.hasChosenCoordinator !== true;
  if (has('no-outside-store') && lacksSwarm && !(SPREAD_BRIDGE_LABEL in spec.labels)) {
    reportCaveat(['coordinator-as-swarm', String(release)], { subject: `network ${spec.name}` });
  }
  gatewayBridge(core);
  return { id: answer.value.id, warning: '' };
}

type DriverSettings = Pick<OverlayNetworkSpec, 'subnets' | 'options' | 'lowestSubnet' | 'driver' | 'configFrom'>;

function overlaySettings(core: EngineCore, { ipam, options }: NetworkSpec): DriverSettings {
  return { ...(core.port.profile().has('lowest-overlay-subnet') ? { lowestSubnet: true } : {}),
    subnets: ipam.filter(({ subnet }) => subnet !== '')
      .map(({ subnet, gateway, range }) => ({ subnet, gateway, range })),
    options };
}

/** A swarm drops the subnets and options of such a network: hosts take them from their configuration networks. */
function localSettings({ name, driver, configFrom, ipam, options }: NetworkSpec): DriverSettings {
  if (configFrom === '' && ipam.length + Object.keys(options).length > 0) {
    reportCaveat(['dropped-network-options'], { subject: `network ${name}` });
  }
  return { driver: driver || 'bridge', configFrom, subnets: [], options: {} };
}

const predefined = ({ port }: EngineCore) => ({ type: 'NetworkCreated', id: port.newId('network'), scope: 'local',
  internal: false, attachable: false, ingress: false, ipv6: false, labels: {}, vni: 0, createdAt: port.now(),
  configOnly: false, configFrom: '' }) as const;

/** The three networks that every engine comes up with. */
export function defaultNetworks(core: EngineCore): readonly EngineEvent[] {
  const ipam: NetworkIpam = { driver: 'default', options: null, config: [], pools: [], defaultPool: -1 };
  return [
    { ...predefined(core), name: 'none', driver: 'null', ipam, options: {}, bridge: '' },
    { ...predefined(core), name: 'host', driver: 'host', ipam, options: {}, bridge: '' },
    defaultBridge(core),
  ];
}

export function defaultBridge(core: EngineCore): EngineEvent {
  const ipam: NetworkIpam = { driver: 'default', options: null, ...defaultBridgePlan(core) };
  const { icc = true, mtu = 1500, iptables = true, masquerade = true, bindingAddress } = core.port.settings ?? {};
  return { ...predefined(core), name: 'bridge', driver: 'bridge', ipam, bridge: 'docker0',
    ipv6: ipam.pools6 !== undefined,
    options: {
      'com.docker.network.bridge.default_bridge': 'true',
      'com.docker.network.bridge.enable_icc': String(icc),
      'com.docker.network.bridge.enable_ip_masquerade': String(iptables && masquerade),
      'com.docker.network.bridge.host_binding_ipv4': bindingAddress ?? '0.0.0.0',
      [BRIDGE_NAME]: 'docker0',
      'com.docker.network.driver.mtu': String(mtu),
    } };
}
