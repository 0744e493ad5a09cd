// Applies the events of tc to a namespace's qdiscs.

import type { KernelEvent } from '../events.js';
import type { NetnsRow } from '../tables.js';
import { parseHtbClass } from './htb-options.js';
import { parseQdisc } from './options.js';
import { type FilterExtension, type HtbSettings, type QdiscRow, isLeafClass } from './tables.js';
import { parseU32Keys } from './u32.js';

type QdiscEvent = Extract<KernelEvent, { readonly type: `Qdisc${string}` | `Traffic${string}` }>;

/** Applies one event. */
export function evolveQdiscs(netns: NetnsRow | undefined, event: QdiscEvent): void {
  if (netns !== undefined) netns.qdiscs = rowsAfter(netns.qdiscs, event);
}

/** A link that leaves its namespace loses its qdiscs. */
export function forgetQdiscs(netns: NetnsRow | undefined, link: number): void {
  if (netns !== undefined && netns.qdiscs.length > 0) netns.qdiscs = netns.qdiscs.filter((row) => row.link !== link);
}

/** A row always stands behind its parent. */
function rowsAfter(rows: readonly QdiscRow[], event: QdiscEvent): readonly QdiscRow[] {
  const { link, handle } = event;
  if (event.type === 'QdiscAdded') {
    const settings = parseQdisc(event.kind, wordsOf(event.options));
    const { parent, band } = event;
    return typeof settings === 'string' ? rows : rows.concat({ link, handle, parent, band, settings, filters: [] });
  }
  const kept: QdiscRow[] = [];
  for (const row of rows) {
    const isOrphan =
      row.link === link
      && row.parent !== 0
      && row.settings.kind !== 'ingress'
      && !kept.some((above) => above.link === link && above.handle === row.parent && isLeafClass(above, row.band));
    if (isOrphan) continue;
    if (row.link !== link || row.handle !== handle) kept.push(row);
    else if (event.type !== 'QdiscDeleted') kept.push(changed(row, event));
  }
  return kept;
}

function changed(row: QdiscRow, event: Exclude<QdiscEvent, { type: 'QdiscAdded' | 'QdiscDeleted' }>): QdiscRow {
  if (event.type === 'QdiscChanged') {
    const settings = parseQdisc(row.settings.kind, wordsOf(event.options), row.settings);
    return typeof settings === 'string' ? row : { ...row, settings };
  }
  const { classes = [] } = row;
  if (event.type === 'TrafficClassDeleted') {
    return { ...row, classes: classes.filter(({ band }) => band !== event.band) };
  }
  if (event.type === 'TrafficClassSet') {
    const settings = parseHtbClass(wordsOf(event.options), row.settings as HtbSettings);
    if (typeof settings === 'string') return row;
    const set = { ...settings, band: event.band, parent: event.parent };
    const place = classes.findIndex(({ band }) => band === set.band);
    return { ...row, classes: place < 0 ? [...classes, set] : classes.map((each, at) => (at === place ? set : each)) };
  }
  const { priority, node } = event;
  if (event.type === 'TrafficFilterExtended') {
    const extension = event.extension as FilterExtension;
    const filters = row.filters.map((each) =>
      each.priority === priority && each.node === node ? { ...each, ...extension } : each,
    );
    return { ...row, filters };
  }
  if (event.type === 'TrafficFilterDeleted') {
    return { ...row, filters: row.filters.filter((filter) => filter.priority !== priority || filter.node !== node) };
  }
  const { etherType, table, band } = event;
  const added = { priority, etherType, table, node, band, keys: parseU32Keys(event.keys) };
  return { ...row, filters: row.filters.concat(added).sort((a, b) => a.priority - b.priority) };
}

function wordsOf(options: string): readonly string[] {
  return options === '' ? [] : options.split(' ');
}
