// Samples the moments of a trial at which a fault can be aimed: log lines, sends, file calls and passed assertions.

import type { SimTime } from '@netreel/sim';
import { type Moment, roleOf } from '@netreel/world';
import { withoutNumbers } from '../verdict.js';

const LABELS_MAX = 200;
const MOMENTS_PER_LABEL = 2;
/** So much of a text tells its sort. */
const LABEL_LENGTH = 48;
const VERBS = { log: 'printed', send: 'sent', file: 'called', assertion: 'reached' } as const;

export class MomentProbe {
  private readonly byLabel = new Map<string, Moment[]>();
  /** By container: the time of its last file call, and the number of calls at that time. */
  private readonly bursts = new Map<string, { readonly at: SimTime; calls: number }>();

  constructor(private readonly span: readonly [SimTime, SimTime]) {}

  wants(at: SimTime): boolean {
    return at >= this.span[0] && at <= this.span[1];
  }

  see(kind: Moment['kind'], container: string, what: string, at: SimTime): void {
    // A send begins with the peer's port, which is a random one in an answer.
    const start = (kind === 'send' ? what.replace(/^\d+ /, '') : what).slice(0, LABEL_LENGTH)
      .trim().replace(/[^\p{L}\p{N}\p{P}\p{S}]+|\ufffd+/gu, ' ');
    const label = `${kind} ${roleOf(container)} ${withoutNumbers(start)}`;
    const calls = kind === 'file' ? { calls: this.counted(container, at) } : {};
    const kept = this.byLabel.get(label) ?? [];
    if (kept.length === 0 && this.byLabel.size >= LABELS_MAX) return;
    const text = `${VERBS[kind]} ${kind === 'file' ? start : `"${start}"`}`;
    kept.push({ kind, label, container, at, text, ...calls });
    this.byLabel.set(label, kept.sort((a, b) => rankOf(a) - rankOf(b)).slice(0, MOMENTS_PER_LABEL));
  }

  moments(): Moment[] {
    return [...this.byLabel.values()].flat();
  }

  private counted(container: string, at: SimTime): number {
    const last = this.bursts.get(container);
    if (last?.at === at) return ++last.calls;
    this.bursts.set(container, { at, calls: 1 });
    return 1;
  }
}

/** A hash of the time. Keeping the lowest ranks is an even sample that needs no random numbers. */
export function rankOf({ at, calls = 0 }: Moment): number {
  const mixed = Math.imul((at % 0x7fff_ffff) + calls, 0x9e37_79b1);
  return Math.imul(mixed ^ (mixed >>> 15), 0x85eb_ca6b) >>> 0;
}
