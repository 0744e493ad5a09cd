// Tables of a host or a container at any moment, as text: lines in a fixed order, so that two moments can be compared.

import { HOST_NETNS, type HostTables, balancerSandboxOf, sandboxOf } from '@netreel/host';
import { type OpenedRun, pastHost } from '@netreel/lab';
import { Scene, missingTasks } from '@netreel/reach';
import { shellWord } from '@netreel/text';
import { EXIT, UserError } from '@netreel/errors';
import { type LabFold, Names, askShell, balancedServices } from '@netreel/views';
import { formatAddress, formatIpv4, formatMac } from '@netreel/wire';
import type { Balancer, Namespace, Printed } from './api.js';

export interface TablePlace {
  readonly host: string;
  /** Both are empty for the host itself. */
  readonly container: string;
  readonly namespace: string;
}

/** The host's programs print these inside the namespace, so an image need not have them. */
const COMMANDS: Readonly<Record<string, string>> = {
  addresses: 'ip -o addr',
  routes: 'ip route',
  neighbours: 'ip neigh',
  forwarding: 'bridge fdb',
  nat: 'iptables -t nat -S',
  filter: 'iptables -S',
  sockets: 'ss -tuna',
};

type Rows = readonly (readonly string[])[];

/** What no command on a host prints: it stands in namespaces of networks, or came by gossip. */
const FOLDED: Readonly<Record<string, (tables: HostTables, names: readonly string[]) => Rows>> = {
  tunnels: ({ kernel, engine }) =>
    [...kernel.links.values()]
      .filter(({ kind }) => kind === 'vxlan')
      .flatMap(({ base }) => {
        const network = [...engine.networks.values()].find(({ vni }) => vni === base.vni)?.name ?? `VNI ${base.vni}`;
        return [...base.remotes].flatMap(([mac, ends]) =>
          ends.map((end) => [network, mac === 0 ? 'all others' : formatMac(mac), 'at', formatAddress(end)]),
        );
      }),
  balancers: (tables) =>
    balancedServices(tables).flatMap(({ networkId, name, address, servers }) =>
      servers.map((server) => [
        nameOf(tables.engine, networkId),
        name,
        address,
        '->',
        formatIpv4(server.address),
        `weight ${server.weight}`,
      ]),
    ),
  gossip: ({ gossip, engine }, names) => [
    ...[...gossip.members.values()].map(({ node, state, incarnation }) => [
      'member',
      names[node]!,
      state,
      `incarnation ${incarnation}`,
    ]),
    ...[...gossip.networks].flatMap(([id, { entries }]) =>
      [...entries.overlay_peer_table.values()].flatMap(({ value, node, lamport }) =>
        value === null
          ? []
          : [[nameOf(engine, id), formatIpv4(value.address), `on ${names[node]!}`, `lamport ${lamport}`]],
      ),
    ),
  ],
  names: ({ gossip, engine }) =>
    [...gossip.networks].flatMap(([id, { entries }]) =>
      [...entries.endpoint_table.values()].flatMap(({ value }) =>
        value === null
          ? []
          : [
              ...value.names.map((name) => [nameOf(engine, id), name, formatIpv4(value.address)]),
              ...value.vipNames.map((name) => [nameOf(engine, id), name, `${formatIpv4(value.vip)} (virtual)`]),
            ],
      ),
    ),
};

export const TABLES: readonly string[] = [...Object.keys(COMMANDS), 'resolver', ...Object.keys(FOLDED)];

const nameOf = ({ networks }: HostTables['engine'], id: string): string => networks.get(id)?.name ?? id.slice(0, 12);

/** Undefined where there is no such table. */
export async function tableAt(
  opened: OpenedRun,
  at: number,
  table: string,
  { host, container, namespace }: TablePlace,
): Promise<Printed | undefined> {
  if (!TABLES.includes(table)) return undefined;
  if (table === 'resolver') {
    const prefix = container === '' ? '' : `docker exec ${shellWord(container)} `;
    return shellAt(opened, at, host, `${prefix}cat /etc/resolv.conf`);
  }
  const { tables } = await hostAt(opened, at, host);
  const rows = FOLDED[table]?.(
    tables,
    opened.lab.nodes.map(({ name }) => name),
  );
  if (rows !== undefined) return { isOk: true, text: aligned(rows) };
  const netns =
    container === ''
      ? namespace || HOST_NETNS
      : [...tables.engine.containers.values()].find(({ name, id }) => name === container || id === container)?.netns;
  return netns !== undefined && tables.kernel.netns.has(netns)
    ? shellAt(opened, at, host, COMMANDS[table]!, netns)
    : { isOk: false, text: `${container || namespace || host} has no network namespace at this moment` };
}

export async function namespacesAt(opened: OpenedRun, at: number, host: string): Promise<Namespace[]> {
  const { fold, node, tables } = await hostAt(opened, at, host);
  const names = new Names(fold, node);
  const ofNetworks = new Map(
    [...tables.engine.networks.values()].flatMap((network) => [
      [sandboxOf(network), `network ${network.name}`],
      [balancerSandboxOf(network), `balancer of ${network.name}`],
    ]),
  );
  return [...tables.kernel.netns.keys()].map((id) => ({ id, owner: ofNetworks.get(id) ?? names.place(id) }));
}

export async function balancerAt(opened: OpenedRun, at: number, host: string, service: string): Promise<Balancer> {
  const { fold, node } = await hostAt(opened, at, host, [...opened.lab.nodes.keys()]);
  return { missing: missingTasks(new Scene(fold), node, () => service) ?? null };
}

/** The fold has the tables of the host, or of `nodes`. */
async function hostAt(
  { lab, seeker }: OpenedRun,
  at: number,
  host: string,
  nodes?: readonly number[],
): Promise<{ readonly fold: LabFold; readonly node: number; readonly tables: HostTables }> {
  const node = lab.nodes.findIndex(({ name, kind }) => name === host && kind === 'host');
  if (node < 0) throw new UserError(EXIT.missing, `no host ${JSON.stringify(host)} in run ${seeker.run}`);
  const { fold } = await seeker.tablesAt(at, nodes ?? [node]);
  return { fold, node, tables: fold.host(host)! };
}

/** What a line that is typed on a host would have printed then; `docker` is among its programs. */
export async function shellAt(
  opened: OpenedRun,
  at: number,
  host: string,
  line: string,
  netns?: string,
): Promise<Printed> {
  const { exit, stdout, stderr } = askShell(await pastHost(opened, at, host), line, netns);
  return { isOk: exit === 0, text: stdout + stderr };
}

function aligned(rows: Rows): string {
  const widths: number[] = [];
  for (const row of rows)
    row.forEach((text, column) => {
      widths[column] = Math.max(widths[column] ?? 0, text.length);
    });
  const lines = rows.map((row) =>
    row
      .map((text, column) => text.padEnd(widths[column]! + 2))
      .join('')
      .trimEnd(),
  );
  return [...new Set(lines)].sort().join('\n');
}
