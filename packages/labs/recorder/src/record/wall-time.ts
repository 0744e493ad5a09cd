// Reads a recording in the times of the recorder's wall clock. One stretch has one offset: that at its end.

import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import type { Host, Item, Runnable } from '@netreel/clone';
import { parseJson } from '@netreel/text';
import { checksummedLines, hasChecksums, matchesChecksum } from './checksum.js';
import type { ClockSetting } from './clock.js';
import { FrameReader, type ReadFrame } from './frame-reader.js';
import { segmentsIn } from './segments.js';

export interface ClockStep extends Pick<ClockSetting, 'isLowerBound'> {
  readonly atMs: number;
  readonly byMs: number;
}

const HEAD_BYTES = 256;

/** All its times are by the wall clock as it was set at `endMs`. Of a time that came twice, the later one counts. */
export class WallTimeView {
  readonly segments: ReturnType<typeof segmentsIn>;
  readonly steps: readonly ClockStep[];
  private readonly offsetMs: number;

  constructor(folder: string, endMs: number) {
    const stored = segmentsIn(folder);
    const settings: ClockSetting[] = [];
    for (const { file, startMs } of stored) {
      const setting = settingOf(file);
      // Only a step is worth reading a whole segment for its checksum.
      if (setting !== undefined && setting.offsetMs === settings.at(-1)?.offsetMs) continue;
      const intact = intactSetting(file, setting);
      if (intact) settings.push({ ...intact, sinceMs: Math.min(intact.sinceMs, startMs) });
    }
    const current = settings.filter(({ sinceMs, offsetMs }) => sinceMs + offsetMs <= endMs).at(-1) ?? settings[0];
    const offsetMs = (this.offsetMs = current?.offsetMs ?? 0);
    this.segments = stored.map(({ file, startMs }) => ({ file, startMs: startMs + offsetMs }));
    this.steps = settings.flatMap(({ sinceMs, isLowerBound = false, ...each }, place) => {
      const byMs = each.offsetMs - (settings[place - 1] ?? each).offsetMs;
      return byMs === 0 ? [] : { atMs: sinceMs + offsetMs, byMs, isLowerBound };
    });
  }

  /** Of successive segments. */
  *framesIn(segments: readonly { readonly file: string }[], gaps?: string[]): Generator<ReadFrame> {
    const reader = new FrameReader(gaps);
    for (const { file } of segments) {
      for (const frame of reader.framesOf(file)) yield this.offsetMs === 0 ? frame : shifted(frame, this.offsetMs);
    }
  }
}

/** A segment has one setting, which precedes the state in its first line. Undefined if that line is damaged. */
function settingOf(file: string): ClockSetting | undefined {
  const [descriptor, bytes] = [openSync(file, 'r'), Buffer.alloc(HEAD_BYTES)];
  try {
    const head = bytes.toString('utf8', 0, readSync(descriptor, bytes));
    const [, atMs, text] = /^\s*\{"atMs":(\d+),"format":\d+(?:,"clock":(\{.*?}))?/.exec(head) ?? [];
    if (text === undefined) return atMs === undefined ? undefined : { offsetMs: 0, sinceMs: Number(atMs) };
    const setting = parseJson(text) as ClockSetting | undefined;
    return [setting?.offsetMs, setting?.sinceMs].every(Number.isInteger) ? setting : undefined;
  } finally {
    closeSync(descriptor);
  }
}

/** Where the first line is damaged, the setting is that of its copy in the second. */
function intactSetting(file: string, setting: ClockSetting | undefined): ClockSetting | undefined {
  const text = readFileSync(file, 'utf8').trimStart();
  if (!hasChecksums(text) || matchesChecksum(checksummedLines(text)[0]!)) return setting;
  const [first] = new FrameReader().framesOf(file);
  return first?.format === undefined ? undefined : (first.clock ?? { offsetMs: 0, sinceMs: first.atMs });
}

/** The times that engines report stay as they are, and their hosts' offsets make up for the shift. */
function shifted(frame: ReadFrame, byMs: number): ReadFrame {
  const { put, watched, logged, paths } = frame;
  const dated = <T extends { readonly atMs: number }>(each: T): T => ({ ...each, atMs: each.atMs + byMs });
  const host = (item: Item): Host => ({ ...(item as Host), clockOffsetMs: (item as Host).clockOffsetMs - byMs });
  const runnable = (item: Item & Partial<Runnable>): Item => {
    const { edits, failing } = item;
    const silences = item.silences?.map(({ firstMs, lastMs, answeredMs, ...rest }) => ({
      ...rest,
      firstMs: firstMs + byMs,
      lastMs: lastMs + byMs,
      answeredMs: answeredMs && answeredMs + byMs,
    }));
    return {
      ...item,
      ...(edits && { edits: edits.map(dated) }),
      ...(silences && { silences }),
      ...(failing?.sinceMs && { failing: { ...failing, sinceMs: failing.sinceMs + byMs } }),
    };
  };
  return {
    ...dated(frame),
    ...(put && {
      put: {
        ...put,
        hosts: put.hosts?.map(host) ?? [],
        containers: put.containers?.map(runnable) ?? [],
        services: put.services?.map(runnable) ?? [],
      },
    }),
    ...(watched && { watched: watched.map((url) => ({ ...url, outcomes: url.outcomes.map(dated) })) }),
    ...(paths && {
      paths: paths.map((path) => ({ ...path, samples: path.samples.map(([atMs, ...rest]) => [atMs + byMs, ...rest]) })),
    }),
    ...(logged && { logged: Object.fromEntries(Object.entries(logged).map(([id, all]) => [id, all.map(dated)])) }),
  };
}
