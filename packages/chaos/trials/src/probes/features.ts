// Collects the coverage features of one trial: pairs of consecutive event types, and table differences between hosts.

import { createHash } from 'node:crypto';
import { SECOND, type SimTime } from '@netreel/sim';
import { type LabFold, tableDifferences } from '@netreel/views';
import type { Probe, ProbedLab } from './probe.js';

/** Each a list of 24-bit hashes in base64, four characters a feature. */
export interface Features {
  readonly eventPairs: string;
  readonly tableDifferences: string;
}

export const FEATURE_KINDS = ['eventPairs', 'tableDifferences'] as const;

const SAMPLE_EVERY_NS = SECOND;
const HASH_BYTES = 3;

/** The features of each schedule. It starts at the first step, since the set-up is the same in every trial. */
export function featureProbe(
  { fold, firstStepAt = Infinity, lookaheadNs }: ProbedLab,
  _order: true,
): Probe<Features[]> {
  let collector: FeatureCollector | undefined;
  const taken: Features[] = [];
  return {
    watches: () => collector !== undefined,
    see: (node, { body }) => collector?.event(node, body.type),
    before(_now, next, begun) {
      if (next + lookaheadNs > firstStepAt) collector ??= new FeatureCollector(fold);
      if (collector !== undefined && taken.length + 1 < begun) taken.push(collector.take());
    },
    windowEnded: (until) => collector?.windowEnded(until),
    end: () => (collector === undefined ? taken : [...taken, collector.take()]),
  };
}

class FeatureCollector {
  /** By node: the hash of its last event type. */
  private readonly previous: Int32Array;
  private readonly pairs = new Set<number>();
  private readonly differences = new Set<number>();
  /** The differences at the last sample, and since when each has lasted. */
  private since = new Map<string, SimTime>();
  private sampledAt: SimTime = 0;

  constructor(private readonly fold: LabFold) {
    this.previous = new Int32Array(fold.nodes.length);
  }

  event(node: number, type: string): void {
    const hash = hashOf(type);
    this.pairs.add((this.previous[node]! >>> 1) ^ hash);
    this.previous[node] = hash;
  }

  /** A difference counts again each time its age doubles, which rewards schedules that make it last. */
  windowEnded(now: SimTime): void {
    if (now - this.sampledAt < SAMPLE_EVERY_NS) return;
    this.sampledAt = now;
    this.since = new Map([...tableDifferences(this.fold)].map((kind) => [kind, this.since.get(kind) ?? now]));
    for (const [kind, since] of this.since) this.differences.add(hashOf(kind) ^ Math.clz32((now - since) / SECOND));
  }

  /** The features since the last call. */
  take(): Features {
    return { eventPairs: drained(this.pairs), tableDifferences: drained(this.differences) };
  }
}

export function decodeFeatures(text: string): number[] {
  const bytes = Buffer.from(text, 'base64');
  return Array.from({ length: bytes.length / HASH_BYTES }, (_, index) =>
    bytes.readUIntBE(index * HASH_BYTES, HASH_BYTES),
  );
}

function drained(hashes: Set<number>): string {
  const bytes = Buffer.alloc(hashes.size * HASH_BYTES);
  let offset = 0;
  for (const hash of hashes) offset = bytes.writeUIntBE(hash, offset, HASH_BYTES);
  hashes.clear();
  return bytes.toString('base64');
}

const hashes = new Map<string, number>();

function hashOf(name: string): number {
  let hash = hashes.get(name);
  if (hash === undefined)
    hashes.set(name, (hash = createHash('sha256').update(name).digest().readUIntBE(0, HASH_BYTES)));
  return hash;
}
