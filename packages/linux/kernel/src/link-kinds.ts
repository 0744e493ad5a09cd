// The kinds of link, and everything about them that does not need a device. A new kind is a row here, a device in
// `device` and a function in `control` that creates it.

interface LinkTraits {
  /**
   * What decides whether a link has carrier. `cable`: `setCarrier`. `peer`: both ends are up. `ports`: one of the
   * bridge's ports works. `parent`: the link below works.
   */
  readonly carrier: 'always' | 'cable' | 'peer' | 'ports' | 'parent';
  /** Whether `ip link add` creates it. Only such links can be deleted, and they have no transmit queue. */
  readonly isVirtual: boolean;
  /** Whether it can move to another namespace; false for Linux's NETIF_F_NETNS_LOCAL. */
  readonly isMovable: boolean;
  /** Whether its driver maintains the operational state. If not, a working link is in state UNKNOWN. */
  readonly hasOperState: boolean;
  /** The flags of netdevice(7) that describe its medium. A POINTOPOINT link has no link layer: no MAC and no ARP. */
  readonly flags: readonly ('LOOPBACK' | 'BROADCAST' | 'POINTOPOINT' | 'MULTICAST')[];
  /** The driver that `ethtool -i` names. */
  readonly driver: string;
  /** Whether `ethtool` shows a speed. */
  readonly hasSpeed: boolean;
  /** `numtxqueues` and `tso_max_size` of `ip -d link`. */
  readonly queues: number;
  readonly tsoMaxBytes: number;
}

const USUAL = {
  isVirtual: true,
  isMovable: true,
  hasOperState: true,
  hasSpeed: true,
  flags: ['BROADCAST', 'MULTICAST'],
  queues: 1,
  tsoMaxBytes: 65_536,
} as const;

const TABLE = {
  loopback: {
    ...USUAL,
    carrier: 'always',
    driver: '',
    flags: ['LOOPBACK'],
    isVirtual: false,
    isMovable: false,
    hasOperState: false,
    hasSpeed: false,
  },
  veth: { ...USUAL, carrier: 'peer', driver: 'veth', queues: 2, tsoMaxBytes: 524_280 },
  bridge: { ...USUAL, carrier: 'ports', driver: 'bridge', isMovable: false, tsoMaxBytes: 524_280 },
  vxlan: { ...USUAL, carrier: 'always', driver: 'vxlan', hasOperState: false },
  nic: { ...USUAL, carrier: 'cable', driver: 'virtio_net', isVirtual: false },
  tun: { ...USUAL, carrier: 'cable', driver: 'tun', flags: ['POINTOPOINT', 'MULTICAST'], hasOperState: false },
  macvlan: { ...USUAL, carrier: 'parent', driver: 'macvlan' },
  vlan: { ...USUAL, carrier: 'parent', driver: '802.1Q VLAN Support' },
  dummy: { ...USUAL, carrier: 'always', driver: 'dummy', hasOperState: false, hasSpeed: false },
  ipvlan: { ...USUAL, carrier: 'parent', driver: 'ipvlan', hasOperState: false },
  wireguard: {
    ...USUAL,
    carrier: 'always',
    driver: 'wireguard',
    flags: ['POINTOPOINT'],
    hasOperState: false,
    hasSpeed: false,
  },
  ifb: { ...USUAL, carrier: 'always', driver: 'ifb', flags: ['BROADCAST'], hasOperState: false, hasSpeed: false },
} satisfies Record<string, LinkTraits>;

/** `LinkAdded` records these names, so they never change. */
export type LinkKind = keyof typeof TABLE;

/** The traits of each kind. A link's row has room for 16 kinds. */
export const LINK_KINDS: Readonly<Record<LinkKind, LinkTraits>> = TABLE;

/** Whether a link resolves its neighbours' MACs; false for Linux's IFF_NOARP. */
export function hasArp({ kind, base }: { readonly kind: LinkKind; readonly base: { readonly mode: string } }): boolean {
  return kind === 'ipvlan' ? base.mode === 'l2' : kind !== 'ifb' && hasLinkLayer({ kind });
}

/** False for Linux's ARPHRD_NONE, which `ip` shows as `link/none`. */
export function hasLinkLayer({ kind }: { readonly kind: LinkKind }): boolean {
  return !LINK_KINDS[kind].flags.includes('POINTOPOINT');
}
