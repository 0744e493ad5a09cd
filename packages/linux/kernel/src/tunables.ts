// The sysctls that hold for a whole namespace, with Linux's defaults and bounds
// (Documentation/networking/ip-sysctl.rst). A new namespace has the defaults, except for those that it inherits.

/** The values of one namespace. */
export type Tunables = { readonly [Key in TunableKey]: number } & { readonly [Key in BufferKey]: BufferSizes } & {
  readonly [PORT_RANGE]: PortRange;
  readonly [RESERVED_PORTS]?: readonly PortRange[];
  readonly [CONGESTION_SYSCTL]?: string;
};
/** The least, the first and the largest size of a buffer. */
type BufferSizes = readonly [least: number, initial: number, most: number];
type BufferKey = keyof typeof BUFFERS;
/** The first and the last port. */
export type PortRange = readonly [first: number, last: number];
type TunableKey = keyof typeof INTEGERS;

const BYTE_MAX = 255;
const INT_MAX = 2_147_483_647;
/** Linux keeps times as an int of jiffies; this is the limit at HZ=250. */
const SECONDS_MAX = Math.floor(INT_MAX / 250);
const PORT_MAX = 65_535;
const PORT_RANGE = 'net.ipv4.ip_local_port_range';
const RESERVED_PORTS = 'net.ipv4.ip_local_reserved_ports';
/** It takes any name, since a real host may have that module. One that is not simulated gives a caveat. */
export const CONGESTION_SYSCTL = 'net.ipv4.tcp_congestion_control';

/** How many flows each namespace may track; 0 for any number. */
export const FLOW_LIMIT_SYSCTL = 'net.netfilter.nf_conntrack_max';

/** A new namespace copies these from its host's. */
export const INHERITED_SYSCTLS = [CONGESTION_SYSCTL, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'] as const;
/** These exist once in a machine. Other namespaces can only read them. */
export const GLOBAL_SYSCTLS = ['net.core.rmem_max', 'net.core.wmem_max', FLOW_LIMIT_SYSCTL] as const;

const BUFFERS = {
  'net.ipv4.tcp_rmem': [4096, 131_072, 6_291_456],
  'net.ipv4.tcp_wmem': [4096, 16_384, 4_194_304],
} as const;

const INTEGERS = {
  'net.bridge.bridge-nf-call-ip6tables': { initial: 1, min: 0, max: INT_MAX },
  'net.bridge.bridge-nf-call-iptables': { initial: 1, min: 0, max: INT_MAX },
  'net.core.rmem_max': { initial: 212_992, min: 2304, max: INT_MAX },
  'net.core.somaxconn': { initial: 4096, min: 0, max: INT_MAX },
  'net.core.wmem_max': { initial: 212_992, min: 4608, max: INT_MAX },
  'net.ipv4.conf.all.route_localnet': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.conf.all.rp_filter': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.conf.all.src_valid_mark': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.conf.default.route_localnet': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.conf.default.rp_filter': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.conf.default.src_valid_mark': { initial: 0, min: 0, max: INT_MAX },
  'net.ipv4.icmp_echo_ignore_all': { initial: 0, min: 0, max: 1 },
  'net.ipv4.icmp_ratelimit': { initial: 1000, min: 0, max: INT_MAX },
  'net.ipv4.ip_nonlocal_bind': { initial: 0, min: 0, max: BYTE_MAX },
  // Docker sets 0 in the namespace of each container.
  'net.ipv4.ip_unprivileged_port_start': { initial: 0, min: 0, max: PORT_MAX },
  'net.ipv4.tcp_abort_on_overflow': { initial: 0, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_autocorking': { initial: 1, min: 0, max: 1 },
  'net.ipv4.tcp_base_mss': { initial: 1024, min: 0, max: INT_MAX },
  'net.ipv4.tcp_early_retrans': { initial: 3, min: 0, max: 4 },
  'net.ipv4.tcp_ecn': { initial: 2, min: 0, max: 5 },
  'net.ipv4.tcp_ecn_fallback': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_fin_timeout': { initial: 60, min: 0, max: SECONDS_MAX },
  'net.ipv4.tcp_frto': { initial: 2, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_keepalive_intvl': { initial: 75, min: 0, max: SECONDS_MAX },
  'net.ipv4.tcp_keepalive_probes': { initial: 9, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_keepalive_time': { initial: 7200, min: 0, max: SECONDS_MAX },
  'net.ipv4.tcp_max_syn_backlog': { initial: 256, min: 0, max: INT_MAX },
  'net.ipv4.tcp_min_tso_segs': { initial: 2, min: 1, max: BYTE_MAX },
  'net.ipv4.tcp_moderate_rcvbuf': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_mtu_probe_floor': { initial: 48, min: 48, max: PORT_MAX },
  'net.ipv4.tcp_mtu_probing': { initial: 0, min: 0, max: BYTE_MAX },
  // No connection here learns from an earlier one. Linux's default passes on only a first timeout and the reordering.
  'net.ipv4.tcp_no_metrics_save': { initial: 0, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_notsent_lowat': { initial: 0xffff_ffff, min: 0, max: 0xffff_ffff },
  'net.ipv4.tcp_orphan_retries': { initial: 0, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_probe_interval': { initial: 600, min: 0, max: 0xffff_ffff },
  'net.ipv4.tcp_probe_threshold': { initial: 8, min: 0, max: INT_MAX },
  // After this many timeouts a connection suspects a black hole.
  'net.ipv4.tcp_retries1': { initial: 3, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_retries2': { initial: 15, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_sack': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_slow_start_after_idle': { initial: 1, min: 0, max: BYTE_MAX },
  // 0 is the behaviour before Linux 6.5. The hosts of today's engines set its default of 4.
  'net.ipv4.tcp_syn_linear_timeouts': { initial: 0, min: 0, max: 127 },
  'net.ipv4.tcp_syn_retries': { initial: 6, min: 1, max: 127 },
  'net.ipv4.tcp_synack_retries': { initial: 5, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_syncookies': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_timestamps': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv4.tcp_tw_reuse': { initial: 2, min: 0, max: 2 },
  'net.ipv4.tcp_window_scaling': { initial: 1, min: 0, max: BYTE_MAX },
  'net.ipv6.ip_nonlocal_bind': { initial: 0, min: 0, max: BYTE_MAX },
  [FLOW_LIMIT_SYSCTL]: { initial: 65_536, min: 0, max: INT_MAX },
} as const;

/** What a namespace starts with. */
export const DEFAULT_TUNABLES = {
  ...Object.fromEntries(Object.entries(INTEGERS).map(([key, { initial }]) => [key, initial])),
  ...BUFFERS,
  [PORT_RANGE]: [32_768, 60_999] as PortRange,
  [RESERVED_PORTS]: [] as readonly PortRange[],
  [CONGESTION_SYSCTL]: 'cubic',
} as Tunables;

/** The name of a machine's first namespace. */
export const HOST_NETNS = 'host';
const HOST_TUNABLES: Tunables = { ...DEFAULT_TUNABLES, 'net.ipv4.ip_unprivileged_port_start': 1024 };

/** What the namespace of that name starts with. */
export const initialTunables = (netns: string): Tunables => (netns === HOST_NETNS ? HOST_TUNABLES : DEFAULT_TUNABLES);

/** Linux has the limit of flows under two names. */
export const canonicalSysctl = (key: string): string => (key === 'net.nf_conntrack_max' ? FLOW_LIMIT_SYSCTL : key);

/** Whether `key`, as sysctl(8) writes it, is one of the tunables. */
export function isTunable(key: string): key is keyof Tunables {
  return Object.hasOwn(DEFAULT_TUNABLES, key);
}

/** A value as /proc/sys shows it, without the newline. */
export function formatTunable(tunables: Tunables, key: keyof Tunables): string {
  if (key === RESERVED_PORTS) {
    return (tunables[key] ?? []).map(([first, last]) => (first === last ? first : `${first}-${last}`)).join(',');
  }
  return [tunables[key] ?? DEFAULT_TUNABLES[key]].flat().join('\t');
}

/** `tunables` after `text` was written to the file of `key`; undefined where Linux answers EINVAL. */
export function withTunable(tunables: Tunables, key: keyof Tunables, text: string): Tunables | undefined {
  if (key === CONGESTION_SYSCTL) return { ...tunables, [key]: text.trim() };
  if (key === RESERVED_PORTS) {
    const ranges = parsePortList(text.trim());
    return ranges && { ...tunables, [key]: ranges };
  }
  // Linux reads as many numbers as it needs, and ignores the rest.
  const numbers = text.trim().split(/\s+/, 3).map(parseUnsigned);
  const [first = NaN, second] = numbers;
  if (key === 'net.ipv4.tcp_rmem' || key === 'net.ipv4.tcp_wmem') {
    const sizes = tunables[key].map((size, place) => numbers[place] ?? size);
    return sizes.every((size) => size >= 1 && size <= INT_MAX) ? { ...tunables, [key]: sizes } : undefined;
  }
  if (key === PORT_RANGE) {
    const last = second ?? tunables[key][1];
    return first >= 1 && first <= last && last <= PORT_MAX ? { ...tunables, [key]: [first, last] } : undefined;
  }
  const { min, max } = INTEGERS[key];
  return first >= min && first <= max ? { ...tunables, [key]: first } : undefined;
}

/** Whether ip_local_reserved_ports keeps a port from being chosen automatically. */
export function isReservedPort(tunables: Tunables, port: number): boolean {
  return tunables[RESERVED_PORTS]?.some(([first, last]) => port >= first && port <= last) === true;
}

/** `8080,9000-9010`. Linux keeps a bitmap, so the ranges come out sorted and joined. */
function parsePortList(text: string): PortRange[] | undefined {
  const typed = text === '' ? [] : text.split(',').map((item) => item.split('-').map(parseUnsigned));
  const ranges: [number, number][] = [];
  for (const [first = NaN, last = first, extra] of typed.sort((a, b) => a[0]! - b[0]!)) {
    if (!(first <= last && last <= PORT_MAX) || extra !== undefined) return undefined;
    const before = ranges.at(-1);
    if (before !== undefined && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else ranges.push([first, last]);
  }
  return ranges;
}

/** strtoul(3) with base 0. */
function parseUnsigned(word: string): number {
  if (/^0[0-7]*$/.test(word)) return parseInt(word, 8);
  return /^(?:[1-9]\d*|0x[\da-f]+)$/i.test(word) ? Number(word) : NaN;
}
