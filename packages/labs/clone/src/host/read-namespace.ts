// Reads the network namespaces of a host alike: its own and its containers', on a server and in its clone.

import type { BlindSpot, Firewall, Namespace } from './machine.js';
import { readFirewall, rulesetText } from './read-firewall.js';
import { type LinkRow, type Surroundings, peerOf, readLinkRows } from './read-links.js';
import { readNetwork } from './read-network.js';
import { RESOLV_CONF, readFiles, readSysctls } from './read-settings.js';
import { EMBEDDED_DNS } from './read-sockets.js';
import type { HostState } from './state.js';

const DNS_CHAIN = /\bDOCKER_(OUTPUT|POSTROUTING)\b/;
const DNS_TABLE = '"docker-dns"';
const RESOLVER_LINE = /^((nameserver|search|domain|options)\s|# (ExtServers: |NO EXTERNAL NAMESERVERS))/;

export class NamespaceReader {
  /** By the id of a namespace; the host's is empty. */
  private readonly rows: ReadonlyMap<string, readonly LinkRow[] | undefined>;
  private readonly ports: NonNullable<Surroundings['ports']>;
  /** The name of the host's link that each link is, or is plugged into. */
  private readonly segments = new Map<LinkRow, string>();

  constructor(
    private readonly state: HostState,
    ids: readonly string[],
  ) {
    this.rows = new Map(['', ...ids].map((id) => [id, readLinkRows(state.within(id))]));
    this.ports = new Map(this.rows.get('')?.map((row) => [row.ifindex, row]));
    for (const [id, rows = []] of this.rows) {
      for (const row of rows) {
        const segment = id === '' ? row.ifname : peerOf(row, this.ports)?.master;
        if (segment !== undefined) this.segments.set(row, segment);
      }
    }
  }

  /** Undefined if its links are not known. */
  host(): Namespace | undefined {
    const tables = this.tables('', {});
    return tables && { ...tables, files: readFiles(this.state) };
  }

  container(id: string): Namespace | undefined {
    const tables = this.tables(id, { ports: this.ports });
    if (tables === undefined) return undefined;
    const state = this.state.within(id);
    const resolver = state.lines(RESOLV_CONF)?.filter((line) => RESOLVER_LINE.test(line));
    const hasDns = state.text('sockets')?.includes(`${EMBEDDED_DNS}:`) === true;
    return {
      ...tables,
      sysctls: Object.fromEntries(Object.entries(tables.sysctls).filter(([path]) => !path.startsWith('bridge/'))),
      firewall: withoutDnsRules(tables.firewall),
      files: resolver ? { [RESOLV_CONF]: resolver.join('\n') } : {},
      blindSpots: [
        ...tables.blindSpots.filter(({ onlyNoted }) => !onlyNoted),
        ...(hasDns ? dnsBlindSpots(tables.firewall) : []),
      ],
    };
  }

  private tables(id: string, around: Pick<Surroundings, 'ports'>): Omit<Namespace, 'files'> | undefined {
    const [state, rows] = [this.state.within(id), this.rows.get(id)];
    if (rows === undefined) return undefined;
    const blindSpots: BlindSpot[] = [];
    return {
      ...readNetwork(
        state,
        rows,
        { ...around, isWrongMac: this.isWrongMac, isFormerMac: this.isFormerMac },
        blindSpots,
      ),
      sysctls: readSysctls(state, blindSpots),
      firewall: readFirewall(state, blindSpots),
      blindSpots,
    };
  }

  private readonly isWrongMac = (address: string, mac: string): boolean => {
    const holders = [...this.rows.values()]
      .flat()
      .filter((row) => row?.addr_info.some(({ local }) => local === address));
    return holders.length > 0 && !holders.some((row) => row!.address === mac);
  };

  /** A machine on another link may have the same address, and one on the bridge may answer for another. */
  private readonly isFormerMac = (link: LinkRow, address: string, mac: string): boolean => {
    const own = this.segments.get(link);
    const near = [...this.segments].flatMap(([row, segment]) => (segment === own ? row : []));
    const isHeld = near.some((row) => row.address && row.addr_info.some(({ local }) => local === address));
    return isHeld && !near.some((row) => row.address === mac);
  };
}

/** Docker's DNS server listens on a random port, to which NAT rules lead. A simulated one needs no rules. */
function withoutDnsRules(firewall: Firewall): Firewall {
  const { iptables, nft, ...others } = firewall;
  const items = nft === undefined ? [] : (JSON.parse(nft) as { nftables: unknown[] }).nftables;
  const own = items.filter((item) => !JSON.stringify(item).includes(DNS_TABLE));
  const lines = iptables?.split('\n').filter((line) => !DNS_CHAIN.test(line));
  return { ...others, ...(lines && { iptables: lines.join('\n') }), ...(own.length > 0 && { nft: rulesetText(own) }) };
}

function dnsBlindSpots({ iptables = '', nft = '' }: Firewall): BlindSpot[] {
  const isLed = [/^-A OUTPUT .*-j DOCKER_OUTPUT/m, /^-A DOCKER_OUTPUT .*-p udp/m].every((rule) => rule.test(iptables));
  const isLedByNft = nft.split('\n').some((line) => line.includes(DNS_TABLE) && /"udp".*"dnat"/.test(line));
  if (!isLed && !isLedByNft) {
    return [{ reason: "the NAT rules that lead to Docker's DNS server, which are missing", subnet: EMBEDDED_DNS }];
  }
  // Filters see the random port on the server, and port 53 in the clone. Those that accept the loopback first agree.
  const first = /^-A (?!DOCKER_)\S+ (-o lo -j ACCEPT$|.*ports? (\S*,)?53\b)/m.exec(iptables)?.[1] ?? '-o lo -j ACCEPT';
  return first === '-o lo -j ACCEPT'
    ? []
    : [{ reason: "the port of Docker's DNS server, which a rule for port 53 does not match", subnet: EMBEDDED_DNS }];
}
