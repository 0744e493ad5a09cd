// `ip link add link PARENT`: macvlan and ipvlan devices and VLANs, and `type dummy` for them to stand on.

import type { Mac } from '@netreel/wire';
import { DummyDevice } from '../device/dummy.js';
import { IfbDevice } from '../device/ifb.js';
import { IpvlanDevice, type IpvlanFlag, type IpvlanMode } from '../device/ipvlan.js';
import { LoopbackDevice } from '../device/loopback.js';
import { MacvlanDevice, type MacvlanMode } from '../device/macvlan.js';
import { VlanDevice } from '../device/vlan.js';
import type { Kernel, LinkReference } from '../kernel.js';
import { FILE_EXISTS, INVALID_ARGUMENT, NO_SUCH_DEVICE, type Refused, netlinkRefusal } from '../refusal.js';
import type { LinkRow } from '../tables.js';
import { ETHERNET_MTU, createLink, macRefusal, nameRefusal, randomMac } from './create.js';
import { deviceOf, refreshCarrier } from './state.js';

export interface MacvlanSpec {
  readonly netns: string; readonly name: string; readonly parent: LinkReference;
  readonly mac?: Mac; readonly mtu?: number;
  /** Bridge when absent. */
  readonly mode?: MacvlanMode;
}

/** What `ip link add type ipvlan` takes. */
export interface IpvlanSpec {
  readonly netns: string; readonly name: string; readonly parent: LinkReference;
  readonly mode: IpvlanMode;
  /** That of the parent's other ipvlan devices when absent, or else bridge. */
  readonly flag?: IpvlanFlag;
}

export interface VlanSpec {
  readonly netns: string; readonly name: string; readonly parent: LinkReference;
  readonly number: number;
}

/** A link without another end: a dummy, or with `kind` an ifb device. */
export interface DummySpec { readonly netns: string; readonly name: string; readonly mac?: Mac; readonly kind?: 'ifb' }

const VLAN_NUMBER_MAX = 4094;

export function addMacvlan(kernel: Kernel, spec: MacvlanSpec): LinkRow | Refused {
  const refusal = nameRefusal(kernel, spec.netns, spec.name) ?? macRefusal(spec.mac);
  if (refusal !== undefined) return refusal;
  const parent = kernel.link(spec.parent);
  if (parent === undefined) return NO_SUCH_DEVICE;
  const mode = spec.mode ?? 'bridge';
  const unfit = parentRefusal(kernel, parent, 'macvlan', mode);
  if (unfit !== undefined) return unfit;
  const below = deviceOf(kernel, parent);
  const row = createLink(kernel, {
    netns: spec.netns, name: spec.name, kind: 'macvlan', mac: spec.mac ?? randomMac(kernel),
    mtu: spec.mtu ?? parent.mtu, parent: parent.index,
  }, (own, stack) => new MacvlanDevice(kernel, own, stack, below));
  kernel.port.emit({ type: 'MacvlanModeSet', link: row.index, mode });
  refreshCarrier(kernel, row);
  return row;
}

/** The new device's mode and flag hold for all of its parent's from now on. */
export function addIpvlan(kernel: Kernel, spec: IpvlanSpec): LinkRow | Refused {
  const named = kernel.link(spec.parent);
  const parent = named?.kind === 'ipvlan' ? kernel.link(named.base.parent) : named;
  if (parent === undefined) return NO_SUCH_DEVICE;
  const { netns, name, mode } = spec;
  const refusal = nameRefusal(kernel, netns, name) ?? parentRefusal(kernel, parent, 'ipvlan', mode);
  if (refusal !== undefined) return refusal;
  const below = deviceOf(kernel, parent);
  const siblings = (below.stacked?.ipvlans ?? []).map((device) => device.row);
  const flag = spec.flag ?? siblings[0]?.base.flag ?? 'bridge';
  const row = createLink(kernel, { netns, name, kind: 'ipvlan', mac: parent.mac, mtu: parent.mtu,
    parent: parent.index }, (own, stack) => new IpvlanDevice(kernel, own, stack, below));
  const unusedId = 1 + siblings.reduce((most, { base }) => Math.max(most, base.deviceId ?? 0), 0);
  for (const { index, base } of [...siblings, row]) {
    if (base.mode === mode && base.flag === flag) continue;
    kernel.port.emit({ type: 'IpvlanModeSet', link: index, mode, flag, deviceId: base.deviceId ?? unusedId });
  }
  refreshCarrier(kernel, row);
  return row;
}

/** Why no such device can stand on `parent`. A link hands its frames to one taker: a bridge, macvlan or ipvlan. */
export function parentRefusal(kernel: Kernel, parent: LinkRow, kind: 'macvlan' | 'ipvlan',
  mode: string): Refused | undefined {
  if (parent.kind === 'loopback') return INVALID_ARGUMENT;
  const { macvlans = [], ipvlans = [] } = deviceOf(kernel, parent).stacked ?? {};
  const rivals = kind === 'macvlan' ? ipvlans : macvlans;
  if (parent.master !== 0 || rivals.length > 0) return netlinkRefusal('EBUSY');
  const [first] = macvlans;
  return first !== undefined && (mode === 'passthru' || first.row.base.mode === 'passthru') ? INVALID_ARGUMENT
    : undefined;
}

export function addVlan(kernel: Kernel, spec: VlanSpec): LinkRow | Refused {
  const refusal = nameRefusal(kernel, spec.netns, spec.name);
  if (refusal !== undefined) return refusal;
  const parent = kernel.link(spec.parent);
  if (parent === undefined) return NO_SUCH_DEVICE;
  const below = deviceOf(kernel, parent);
  if (below instanceof LoopbackDevice) return INVALID_ARGUMENT;
  if (!Number.isInteger(spec.number) || spec.number < 1 || spec.number > VLAN_NUMBER_MAX) return INVALID_ARGUMENT;
  if (below.stacked?.vlans.has(spec.number) === true) return FILE_EXISTS;
  const row = createLink(kernel, { netns: spec.netns, name: spec.name, kind: 'vlan', mac: parent.mac, mtu: parent.mtu,
    parent: parent.index }, (own, stack) => new VlanDevice(kernel, own, stack, below, spec.number));
  kernel.port.emit({ type: 'VlanNumbered', link: row.index, vlan: spec.number });
  refreshCarrier(kernel, row);
  return row;
}

export function addDummy(kernel: Kernel, spec: DummySpec): LinkRow | Refused {
  const refusal = nameRefusal(kernel, spec.netns, spec.name) ?? macRefusal(spec.mac);
  if (refusal !== undefined) return refusal;
  const { netns, name, kind = 'dummy' } = spec;
  return createLink(kernel, { netns, name, kind, mac: spec.mac ?? randomMac(kernel), mtu: ETHERNET_MTU },
    (row, stack) => new (kind === 'ifb' ? IfbDevice : DummyDevice)(kernel, row, stack));
}
