// IFLA_LINKINFO: the type of a link, and the settings of that type.

import { type Refused, type VethEnd, netlinkRefusal } from '@netreel/kernel';
import type { LinkRow, NetView } from '@netreel/process';
import { ints } from '../../abi/structs.js';
import { CallError } from '../../contract.js';
import { type Body, message, text } from './attributes.js';
import { type Change, requiredLink } from './object-kind.js';

/** The offsets in `struct ifinfomsg`. */
export const LINK_HEAD = { NUMBER: 4, FLAGS: 8, CHANGE: 12, LENGTH: 16 } as const;
/** The attributes of a link. */
export const IFLA = {
  ADDRESS: 1,
  BROADCAST: 2,
  IFNAME: 3,
  MTU: 4,
  LINK: 5,
  QDISC: 6,
  STATS: 7,
  MASTER: 10,
  TXQLEN: 13,
  OPERSTATE: 16,
  LINKMODE: 17,
  LINKINFO: 18,
  NET_NS_PID: 19,
  STATS64: 23,
  GROUP: 27,
  NET_NS_FD: 28,
  LINK_NETNSID: 37,
} as const;
const INFO = { KIND: 1, DATA: 2 } as const;
const DATA = { PEER: 1, ID: 1, MODE: 1, IPVLAN_FLAGS: 2, VXLAN_LOCAL: 4, VXLAN_PORT: 15 } as const;
/** Each has one bit, in this order. */
const MACVLAN_MODES = ['private', 'vepa', 'bridge', 'passthru'] as const;
const IPVLAN_MODES = ['l2', 'l3', 'l3s'] as const;
const IPVLAN_FLAGS = ['bridge', 'private', 'vepa'] as const;
const VXLAN_DEFAULT_PORT = 8472;

/** The value of the attribute. */
export function linkInfo(link: LinkRow): Buffer {
  const data = settingsOf(link);
  return message(ints(), { [INFO.KIND]: text(link.kind), [INFO.DATA]: data && message(ints(), data) });
}

function settingsOf({ kind, base }: LinkRow): Record<number, Buffer> | undefined {
  const short = (value: number): Buffer => ints(value).subarray(0, 2);
  const placeOf = (names: readonly string[], name = ''): number => Math.max(0, names.indexOf(name));
  switch (kind) {
    case 'macvlan':
      return { [DATA.MODE]: ints(1 << placeOf(MACVLAN_MODES, base.mode)) };
    case 'ipvlan':
      return {
        [DATA.MODE]: short(placeOf(IPVLAN_MODES, base.mode)),
        [DATA.IPVLAN_FLAGS]: short(placeOf(IPVLAN_FLAGS, base.flag)),
      };
    case 'vlan':
      return { [DATA.ID]: short(base.vlan) };
    case 'vxlan':
      return { [DATA.ID]: ints(base.vni), [DATA.VXLAN_PORT]: short(base.port).swap16() };
    default:
      return undefined;
  }
}

/** Makes the link that a request describes. */
export function createLink(change: Change): LinkRow | Refused {
  const { net, body, control } = change;
  const info = body.nested(IFLA.LINKINFO);
  const [kind, data] = [info.text(INFO.KIND), info.nested(INFO.DATA)];
  if (kind === undefined) return netlinkRefusal('ENOTSUP');
  const spec = specOf(net, body, kind);
  const parent = (): LinkRow => requiredLink(net, valid(body.number(IFLA.LINK)));
  switch (kind) {
    case 'bridge':
      return control.addBridge(spec);
    case 'dummy':
      return control.addDummy(spec);
    case 'ifb':
      return control.addDummy({ ...spec, kind: 'ifb' });
    case 'veth':
      return createVeth(change, data.nested(DATA.PEER, LINK_HEAD.LENGTH));
    case 'vlan':
      return control.addVlan({ ...spec, parent: parent(), number: valid(data.number(DATA.ID, 2)) });
    case 'macvlan':
      return control.addMacvlan({
        ...spec,
        parent: parent(),
        mode: valid(MACVLAN_MODES[Math.log2(data.number(DATA.MODE) ?? 1 << MACVLAN_MODES.indexOf('vepa'))]),
      });
    case 'ipvlan':
      return control.addIpvlan({
        ...spec,
        parent: parent(),
        mode: valid(IPVLAN_MODES[data.number(DATA.MODE, 2) ?? IPVLAN_MODES.indexOf('l3')]),
        flag: valid(IPVLAN_FLAGS[data.number(DATA.IPVLAN_FLAGS, 2) ?? 0]),
      });
    case 'vxlan':
      return control.addVxlan({
        ...spec,
        vni: valid(data.number(DATA.ID)),
        underlayNetns: net.netns,
        local: data.ipv4(DATA.VXLAN_LOCAL) ?? 0,
        port: data.bytes(DATA.VXLAN_PORT, 2)?.readUInt16BE() ?? VXLAN_DEFAULT_PORT,
      });
    default:
      return change.unsupported(`the type ${kind}`);
  }
}

/** Linux makes the peer first. */
function createVeth({ net, body, control }: Change, peerBody: Body): LinkRow | Refused {
  const mtu = peerBody.number(IFLA.MTU);
  const peerSpec = specOf(net, peerBody, 'veth', body.text(IFLA.IFNAME));
  const peer = control.addVeth(peerSpec, specOf(net, body, 'veth', peerSpec.name));
  if ('refused' in peer) return peer;
  const refusal = mtu === undefined ? undefined : control.setMtu(peer, mtu);
  if (refusal !== undefined) control.deleteLink(peer);
  return refusal ?? net.link(peer.peer)!;
}

function specOf(net: NetView, body: Body, kind: string, takenName?: string): VethEnd {
  const taken = new Set([takenName, ...net.links().map(({ name }) => name)]);
  let number = 0;
  while (taken.has(`${kind}${number}`)) number++;
  const mac = body.mac(IFLA.ADDRESS);
  return { netns: net.netns, name: body.text(IFLA.IFNAME) ?? `${kind}${number}`, ...(mac !== undefined && { mac }) };
}

function valid<T>(value: T | undefined): T {
  if (value === undefined) throw new CallError('EINVAL');
  return value;
}
