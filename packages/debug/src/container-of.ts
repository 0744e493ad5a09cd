// Which container a running program belongs to.

import type { LiveNode } from '@netreel/host';

/** By their index. */
export type Hosts = ReadonlyMap<number, LiveNode>;

export interface PlacedContainer {
  readonly host: string;
  readonly name: string;
}

/** `names`: of the hosts. */
export function containerOf(hosts: Hosts, names: readonly string[], id: string | undefined):
PlacedContainer | undefined {
  if (id === undefined) return undefined;
  for (const [index, node] of hosts) {
    const row = 'engine' in node ? node.engine.tables.containers.get(id) : undefined;
    if (row !== undefined) return { host: names[index]!, name: row.name };
  }
  return undefined;
}
