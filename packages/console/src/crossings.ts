// Who talked to whom over the underlay, from the frames that a history holds. They are there at once; what was lost,
// and what stayed on one host, is known once the run has been executed again.

import type { FrameBytes, HistoryRecord } from '@netreel/sim';
import { type ItemChange, markOf } from '@netreel/views';
import { formatIpv4 } from '@netreel/wire';
import type { Flow, Station } from './api.js';
import { type Sent, flowsBetween } from './flows.js';

/** The last so many are kept. */
const KEPT = 50_000;

export class Crossings {
  private list: Sent[] = [];
  /** Whose an address is; the key of an endpoint on its host leads there too. */
  private readonly holders = new Map<string, Station>();
  private readonly addresses = new Map<string, string>();

  /** Learns who has which address. */
  note(node: number, changes: readonly ItemChange[]): void {
    for (const [key, item] of changes) {
      const place = `${node}/${key}`;
      const before = this.addresses.get(place);
      if (before !== undefined && this.holders.get(before)?.[0] === node) this.holders.delete(before);
      this.addresses.delete(place);
      if (item?.kind !== 'endpoint' || item.address === '') continue;
      this.addresses.set(place, item.address);
      this.holders.set(item.address, [node, item.container]);
    }
  }

  take(node: number, record: HistoryRecord): void {
    if (record.kind !== 'envelope' || record.omitted !== undefined) return;
    const { frame } = record.body as unknown as { readonly frame?: FrameBytes };
    const mark = frame && markOf(frame.buffer, frame.start, frame.end);
    if (mark === undefined || mark.source === 0) return;
    this.list.push({ at: record.at, from: this.holders.get(formatIpv4(mark.source)) ?? [node, ''],
      to: this.holders.get(formatIpv4(mark.target)) ?? [record.target, ''], lost: '' });
    if (this.list.length >= 2 * KEPT) this.list = this.list.slice(-KEPT);
  }

  /** Flows of a span. */
  between(from: number, to: number): Flow[] {
    return flowsBetween(this.list, from, to);
  }
}
