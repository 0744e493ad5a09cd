// Reads a stretch of a recording as the series of states that the cluster went through.

import { readFileSync } from 'node:fs';
import { EXIT, UserError } from '@netreel/errors';
import { engineProfile } from '@netreel/sim';
import { type Cluster, type Host, type Item, KINDS, byId, clusterOf, merged } from '../cluster.js';
import { FORMAT, type Frame, HEARTBEAT_MS, segmentsIn } from './segments.js';

export interface State {
  readonly atMs: number;
  readonly cluster: Cluster;
}

export interface Stretch {
  /** The first is the state at the start. Unchanged items are the same objects in successive states. */
  readonly states: readonly State[];
  readonly endMs: number;
  readonly gaps: readonly string[];
}

const STATES_MAX = 10_000;
const DAYS_MAX = 90;
const SILENCE_MS = 3 * HEARTBEAT_MS;

export const clockTime = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, '');

/** When the recording ends, so far. */
export function recordedUntilMs(folder: string): number {
  for (const { file } of segmentsIn(folder).reverse()) {
    const last = framesOf(file, []).at(-1);
    if (last !== undefined) return last.atMs;
  }
  throw new UserError(
    EXIT.missing,
    `${folder} holds no recording; name engines to start one, or its folder with --dir`,
  );
}

/** `rename` is applied to items as they are read. */
export function readStretch(folder: string, fromMs: number, toMs: number, rename = (items: Cluster) => items): Stretch {
  const endMs = Math.min(toMs, recordedUntilMs(folder));
  const segments = segmentsIn(folder);
  const firstMs = segments[0]!.startMs;
  if (Math.max(fromMs, firstMs) > endMs) {
    throw new UserError(
      EXIT.missing,
      `nothing is recorded in that stretch; the recording covers ${clockTime(firstMs)} `
        + `to ${clockTime(recordedUntilMs(folder))}`,
    );
  }
  const gaps = fromMs > 0 && fromMs < firstMs ? [`nothing is recorded before ${clockTime(firstMs)}`] : [];
  const states: State[] = [];
  let [cluster, lastMs, missed] = [merged([]), Infinity, 0];
  const overlapping = segments.filter((_, place) => (segments[place + 1]?.startMs ?? Infinity) > fromMs);
  for (const frame of framesIn(overlapping, gaps)) {
    const { atMs } = frame;
    if (atMs > fromMs && lastMs < endMs && (frame.isResumed === true || atMs - lastMs > SILENCE_MS)) {
      gaps.push(`nothing is recorded from ${clockTime(lastMs)} to ${clockTime(atMs)}; only the net change is replayed`);
    }
    if (atMs > endMs) break;
    lastMs = atMs;
    if (atMs > fromMs) missed += frame.missed ?? 0;
    if ((frame.put ?? frame.drop) === undefined) continue;
    cluster = applied(cluster, frame, rename);
    if (atMs <= fromMs) states.length = 0;
    if (states.push({ atMs: Math.max(atMs, fromMs), cluster }) > STATES_MAX) throw tooLong(`${STATES_MAX} changes`);
  }
  if (states.length === 0) throw new UserError(EXIT.damaged, `that stretch cannot be read: ${gaps.join('; ')}`);
  if (endMs - states[0]!.atMs > DAYS_MAX * 86_400_000) throw tooLong(`${DAYS_MAX} days`);
  if (missed > 0) gaps.push(`${missed} short-lived containers were removed before they could be inspected`);
  return { states, endMs, gaps };
}

const tooLong = (limit: string): UserError =>
  new UserError(EXIT.wrong, `a replay covers at most ${limit}; choose a shorter stretch with --from and --to`);

function applied(
  cluster: Cluster,
  { format, put = {}, drop = {} }: Frame,
  rename: (items: Cluster) => Cluster,
): Cluster {
  const items = clusterOf((kind) => put[kind] ?? []);
  const changed = rename({ ...items, hosts: items.hosts.map(withRelease) });
  return format !== undefined
    ? changed
    : clusterOf((kind) =>
        (put[kind] ?? drop[kind]) === undefined
          ? cluster[kind]
          : [...byId<Item>([...cluster[kind], ...changed[kind]]).values()].filter(
              ({ id }) => !drop[kind]?.includes(id),
            ),
      );
}

/** Netreel 0.1.0 recorded the API version of an engine in place of its release. */
const withRelease = ({ api, ...host }: Host & { readonly api?: string }): Host =>
  api === undefined ? host : { ...host, release: engineProfile(undefined, api).release };

function* framesIn(segments: readonly { readonly file: string }[], gaps: string[]): Generator<Frame> {
  for (const { file } of segments) yield* framesOf(file, gaps);
}

/** Up to the first damaged line. A last line without its end may still be being written. */
function framesOf(file: string, gaps: string[]): Frame[] {
  const lines = readFileSync(file, 'utf8').trimStart().split('\n');
  const frames: Frame[] = [];
  for (const [place, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const frame = frameOf(line);
    if ((frame?.format ?? FORMAT) > FORMAT) throw new UserError(EXIT.damaged, `${file} needs a newer netreel`);
    if (frame === undefined || (place === 0 && frame.format === undefined)) {
      if (place < lines.length - 1) gaps.push(`segment ${file.split('/').at(-1)} is damaged from line ${place + 1} on`);
      break;
    }
    frames.push(frame);
  }
  return frames;
}

function frameOf(line: string): Frame | undefined {
  try {
    const frame = JSON.parse(line) as Frame;
    const isItem = ({ id, options }: Item): boolean => typeof id === 'string' && Array.isArray(options);
    return Number.isInteger(frame.atMs) && KINDS.every((kind) => frame.put?.[kind]?.every(isItem) ?? true)
      ? frame
      : undefined;
  } catch {
    return undefined;
  }
}
