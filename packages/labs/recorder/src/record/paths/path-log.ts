// Collects what is measured on the paths between machines, and joins successive measurements that are alike.

import type { SeenFrame, Witness } from '../seen/seen.js';

/** The sender of watched requests. */
export const RECORDER = 'recorder';

export interface Path {
  readonly from: string;
  readonly to: string;
  /** For watched requests: the URL without its secrets. */
  readonly url?: string;
}

export interface Measurement {
  /** It covers `durationMs` from `atMs` on. */
  readonly atMs: number;
  readonly durationMs: number;
  /** Segments whose fate is known, at least one. All are lost in an outage. */
  readonly sent: number;
  readonly lost: number;
  readonly roundTripMs?: number | undefined;
  /** For watched requests: from their start to the end of the answer. */
  readonly answerMs?: number | undefined;
}

/** Without the nulls at its end. */
export type StoredMeasurement = readonly [
  atMs: number,
  durationMs: number,
  sent: number,
  lost: number,
  roundTripMs?: number | null,
  answerMs?: number | null,
];

export interface StoredPath extends Path {
  readonly samples: readonly StoredMeasurement[];
}

/** A sample is written with the first frame after this time. */
const SAMPLE_MS = 60_000;
/** A small change of the round trip ends only a sample of this length, so that jitter takes little space. */
const STEADY_MS = 10_000;
/** Times differ if they are this far apart, both by their ratio and in milliseconds. */
const CHANGES = { small: { ratio: 1.1, ms: 1 }, large: { ratio: 1.5, ms: 5 }, answer: { ratio: 2, ms: 100 } } as const;
/** More of one path wait only while there is no state to write them with. */
const UNWRITTEN_MAX = 100;

export class PathLog implements Witness {
  /** The last sample of each can still grow. */
  private readonly paths = new Map<string, { readonly path: Path; readonly samples: Sample[] }>();
  private isStopped = false;

  constructor(private readonly now: () => number) {}

  /** The measurements of one path come in the order of their times. */
  add(path: Path, measurement: Measurement): void {
    const key = JSON.stringify([path.from, path.to, path.url]);
    if (!this.paths.has(key)) this.paths.set(key, { path, samples: [] });
    const { samples } = this.paths.get(key)!;
    if (samples.at(-1)?.admits(measurement) !== true) samples.push(new Sample(measurement.atMs));
    samples.at(-1)!.add(measurement);
    if (samples.length > UNWRITTEN_MAX) samples.shift();
  }

  take(): SeenFrame {
    const paths: StoredPath[] = [];
    for (const [key, { path, samples }] of this.paths) {
      const isLastDue = this.isStopped || this.now() - samples.at(-1)!.atMs >= SAMPLE_MS;
      const due = samples.splice(0, samples.length - (isLastDue ? 0 : 1));
      if (isLastDue) this.paths.delete(key);
      if (due.length > 0) paths.push({ ...path, samples: due.map((sample) => sample.stored()) });
    }
    return paths.length === 0 ? {} : { paths };
  }

  async stop(): Promise<void> {
    this.isStopped = true;
  }
}

class Sample {
  private durationMs = 0;
  private sent = 0;
  private lost = 0;
  private readonly roundTrip = new Mean();
  private readonly answer = new Mean();

  constructor(readonly atMs: number) {}

  admits(next: Measurement): boolean {
    const change = next.atMs - this.atMs < STEADY_MS ? CHANGES.large : CHANGES.small;
    return (
      next.atMs - this.atMs < SAMPLE_MS
      && conditionOf(next.sent, next.lost) === conditionOf(this.sent, this.lost)
      && !this.roundTrip.differs(next.roundTripMs, change)
      && !this.answer.differs(next.answerMs, CHANGES.answer)
    );
  }

  add({ atMs, durationMs, sent, lost, roundTripMs, answerMs }: Measurement): void {
    this.durationMs = atMs + durationMs - this.atMs;
    this.sent += sent;
    this.lost += lost;
    this.roundTrip.add(roundTripMs);
    this.answer.add(answerMs);
  }

  stored(): StoredMeasurement {
    const counts = [this.atMs, this.durationMs, this.sent, this.lost] as const;
    const [roundTripMs, answerMs] = [this.roundTrip.rounded(), this.answer.rounded()];
    if (answerMs !== null) return [...counts, roundTripMs, answerMs];
    return roundTripMs === null ? counts : [...counts, roundTripMs];
  }
}

const conditionOf = (sent: number, lost: number): string => (lost === 0 ? 'clear' : lost < sent ? 'lossy' : 'down');

class Mean {
  private sumMs = 0;
  private count = 0;

  add(valueMs: number | undefined): void {
    if (valueMs === undefined) return;
    this.sumMs += valueMs;
    this.count++;
  }

  differs(valueMs: number | undefined, { ratio, ms }: { readonly ratio: number; readonly ms: number }): boolean {
    if (valueMs === undefined || this.count === 0) return false;
    const both = [valueMs, this.sumMs / this.count];
    const [low, high] = [Math.min(...both), Math.max(...both)];
    return high > low * ratio && high > low + ms;
  }

  rounded(): number | null {
    return this.count === 0 ? null : Number((this.sumMs / this.count).toPrecision(3));
  }
}
