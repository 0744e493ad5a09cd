// What a host has outside Docker, as plain data. Recordings store it, so fields are only ever added.

export type Family = 4 | 6;

export interface LinkSettings {
  readonly mtu: number;
  readonly isDown?: boolean;
  readonly master?: string | undefined;
}

export interface Link extends LinkSettings {
  readonly name: string;
  /** Such as `bridge` or `wireguard`; empty for hardware. */
  readonly kind: string;
  readonly hasCarrier: boolean;
  /** With prefix lengths. */
  readonly addresses: readonly string[];
  /** Of a macvlan or ipvlan device. */
  readonly parent?: string | undefined;
  readonly mode?: string | undefined;
  /** The host's end of a container's veth. */
  readonly peer?: LinkSettings;
  /** The addresses whose permanent ARP entries have another MAC than their holders. */
  readonly wrongNeighbours?: readonly string[];
  /** The same for learnt entries that the kernel still trusts. A recorder does not read them. */
  readonly staleNeighbours?: readonly string[];
}

export interface Route {
  readonly family: Family;
  readonly type: string;
  readonly destination: string;
  readonly gateway?: string | undefined;
  readonly link?: string | undefined;
  readonly source?: string | undefined;
  readonly metric?: number | undefined;
  /** Such as `initcwnd 40 quickack 1`. */
  readonly metrics?: string | undefined;
  readonly table: string;
}

/** A WireGuard device. An `id` stands for a key pair. */
export interface Tunnel {
  readonly link: string;
  readonly id: string;
  readonly port: string;
  readonly mark: string;
  readonly peers: readonly {
    readonly id: string;
    readonly endpoint: string;
    readonly allowed: readonly string[];
    readonly keepalive: string;
  }[];
}

/** Packets whose fate the clone cannot know. Without a further field, all of them. */
export interface BlindSpot {
  readonly reason: string;
  readonly family?: Family | undefined;
  /** Packets from and to it. */
  readonly subnet?: string | undefined;
  readonly link?: string | undefined;
  /** Such as `80/tcp`. */
  readonly port?: string;
  /** What is unknown can only drop them, so a closed port stays closed. */
  readonly onlyDrops?: boolean;
  /** Nothing suggests that it affects a packet, so answers only mention it. */
  readonly onlyNoted?: boolean;
}

/** The input of each tool's `restore`; absent if there is nothing to load. */
export type Firewall = Readonly<Partial<Record<'ipset' | 'iptables' | 'ip6tables' | 'nft', string>>>;

/** The tables of a network namespace. */
export interface Namespace {
  /** Without the ports of bridges. */
  readonly links: readonly Link[];
  readonly routes: readonly Route[];
  /** The routes could not be read. */
  readonly lacksRoutes?: boolean;
  /** The words after `ip rule add`, for all but {@link FIRST_RULES}. */
  readonly rules: readonly (readonly string[])[];
  /** Those of {@link FIRST_RULES} that are gone. */
  readonly deletedRules?: readonly string[];
  readonly tunnels: readonly Tunnel[];
  /** By their paths below /proc/sys/net. */
  readonly sysctls: Readonly<Record<string, string>>;
  readonly firewall: Firewall;
  readonly files: Readonly<Record<string, string>>;
  readonly blindSpots: readonly BlindSpot[];
}

export interface Machine extends Namespace {
  /** Linux draws a new one at each boot. */
  readonly bootId?: string | undefined;
  /** The keys of daemon.json that the API does not show. */
  readonly daemon: Readonly<Record<string, unknown>>;
  /** The sockets of programs outside Docker, as `stand-in --listen` takes them. */
  readonly listeners: readonly string[];
  /** `client` and `server` are the addresses of the connection by which the host was read. */
  readonly ssh: { readonly ports: readonly number[]; readonly client?: string; readonly server?: string };
  /** The addresses on docker_gwbridge, with the names of their containers or services, and those of balancers. */
  readonly gatewayAddresses: readonly (readonly [owner: string, address: string])[];
}

export const FIRST_RULES = ['0 local', '32766 main', '32767 default'];

export const isLinkLocal = (address: string): boolean => address.startsWith('fe80:');

export const familyOf = (address: string): Family => (address.includes(':') ? 6 : 4);

export const withoutPrefix = (cidr: string): string => cidr.split('/')[0]!;

/** A host of which nothing is known. */
export const unreadMachine = (reason: string): Machine => ({
  links: [],
  routes: [],
  rules: [],
  tunnels: [],
  sysctls: {},
  firewall: {},
  files: {},
  daemon: {},
  listeners: [],
  ssh: { ports: [] },
  gatewayAddresses: [],
  blindSpots: [{ reason }],
});
