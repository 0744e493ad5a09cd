// Reads the namespaces of a clone by the commands and the reader that have read the server, and compares both.

import { type KernelEvent, kernelEvents } from '@netreel/kernel';
import type { HistoryRecord } from '@netreel/sim';
import type { PastHost } from '@netreel/views';
import { type Fact, type Tables, compareTables } from './compare-tables.js';
import { runningIn } from './compare-tenants.js';
import type { Namespace } from './host/machine.js';
import { readFirewall } from './host/read-firewall.js';
import { NamespaceReader } from './host/read-namespace.js';
import { RESOLV_CONF } from './host/read-settings.js';
import { listenerWords, readSockets } from './host/read-sockets.js';
import { STATE_FORMAT, STATE_HEADING } from './host/script.js';
import { HostState } from './host/state.js';
import type { HostSetup } from './plan/host-setup.js';
import type { Tenant } from './tenants.js';

/** `owner` is empty for the host's own namespace. */
export type TableFact = Fact & { readonly host: string; readonly owner: string };

type Commands = Readonly<Record<string, string>>;

const FIREWALL_COMMANDS: Commands = {
  iptables: 'iptables-save',
  ip6tables: 'ip6tables-save',
  nft: 'nft -j list ruleset',
};
const COMMANDS: Commands = {
  links: 'ip -j -d address',
  neighbours: 'ip neighbour show nud permanent',
  routes4: 'ip -j -4 route show table all',
  routes6: 'ip -j -6 route',
  rules4: 'ip -4 rule',
  ...FIREWALL_COMMANDS,
  sockets: 'ss -Hlntu',
};
/** Only {@link FIREWALL_COMMANDS} show what these events change. */
const FIREWALL_EVENTS: ReadonlySet<string> = new Set<KernelEvent['type']>([
  'ChainCreated',
  'ChainDeleted',
  'PolicySet',
  'RuleAppended',
  'RuleInserted',
  'RuleDeleted',
  'NftTableSet',
  'NftChainsRewritten',
]);
const SEPARATOR = 'next-part';

/** Every fact of the host's namespace and of its containers', equal or not. */
export const readBack = (setup: HostSetup, twin: PastHost): TableFact[] =>
  new BackReader().facts(setup, twin, setup.insides());

/** Reads one host at successive moments. While its kernel changes only firewalls, it reads only the firewall again. */
export class BackReader {
  private last: { readonly tables: Tables; readonly sysctlCommand: string } | undefined;

  /** Takes each of the host's records after the first moment. */
  observe({ body: { type } }: HistoryRecord): void {
    if (!FIREWALL_EVENTS.has(type) && Object.hasOwn(kernelEvents, type)) this.last = undefined;
  }

  /** Every fact of the host's namespace and of those of `tenants`, equal or not. */
  facts(setup: HostSetup, twin: PastHost, tenants: readonly Tenant[]): TableFact[] {
    const host = setup.cluster.hosts.find(({ name }) => name === twin.name);
    if (!host?.machine?.links.length || twin.tables.kernel.netns.size === 0) return [];
    const rows = runningIn(twin);
    const pairs = tenants.flatMap((tenant) => {
      const row = rows.get(tenant.owner);
      return tenant.host === host.name && tenant.namespace && row ? { ...tenant, real: tenant.namespace, row } : [];
    });
    const real = setup.tablesOf(host);
    const sysctlCommand = sysctlCommandOf(real);
    const factsOfHost = (tables: Tables): TableFact[] => {
      this.last = { tables, sysctlCommand };
      return compareTables({ ...real, files: {} }, tables, false).map((fact) => ({
        ...fact,
        host: host.name,
        owner: '',
      }));
    };
    if (pairs.length === 0 && this.last?.sysctlCommand === sysctlCommand) {
      const firewall = readFirewall(stateOf(twin, partsOf(twin, undefined, FIREWALL_COMMANDS)), []);
      return factsOfHost({ ...this.last.tables, firewall });
    }
    const state = stateOf(twin, [
      ...partsOf(twin, undefined, { ...COMMANDS, sysctls: sysctlCommand }),
      ...pairs.flatMap(({ row, real: inside }) => [
        ...partsOf(twin, row.netns, { ...COMMANDS, sysctls: sysctlCommandOf(inside) }),
        partText(`${RESOLV_CONF}/${row.netns}`, row.files[RESOLV_CONF] ?? ''),
      ]),
    ]);
    const reader = new NamespaceReader(
      state,
      pairs.map(({ row }) => row.netns),
    );
    const listenersIn = (id: string): string[] => listenerWords(readSockets(state.within(id).lines('sockets')) ?? []);
    return [
      ...factsOfHost({ ...reader.host()!, listeners: listenersIn('') }),
      ...pairs.flatMap(({ owner, item, real: inside, row: { netns } }) =>
        compareTables(
          { ...inside, listeners: item.listeners ?? [] },
          { ...reader.container(netns)!, listeners: listenersIn(netns) },
          true,
        ).map((fact) => ({ ...fact, host: host.name, owner })),
      ),
    ];
  }
}

function sysctlCommandOf({ sysctls }: Namespace): string {
  const paths = Object.keys(sysctls).filter((path) => /^[\w./-]+$/.test(path));
  return `cd /proc/sys/net; grep -sH . ${paths.join(' ')}`;
}

const stateOf = ({ name }: PastHost, parts: readonly string[]): HostState =>
  new HostState(`the clone of ${name}`, [`${STATE_HEADING} ${STATE_FORMAT}`, ...parts, 'end'].join('\n'));

function partsOf(twin: PastHost, netns: string | undefined, byName: Commands): string[] {
  const commands = Object.entries(byName);
  const { stdout } = twin.shell(commands.map(([, command]) => `${command}; echo ${SEPARATOR}`).join('\n'), netns);
  const outputs = stdout.split(new RegExp(`^${SEPARATOR}\n`, 'm'));
  return commands.map(([name], place) => partText(netns ? `${name}/${netns}` : name, outputs[place] ?? ''));
}

const partText = (name: string, output: string): string => `${name}: read\n${output.replace(/^/gm, ' ')}`;
