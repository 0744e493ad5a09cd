// Reads the frames of a recording. A damaged line is named, and is restored from the next one, which repeats it.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type Item, KINDS, clusterOf } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import { parseJson } from '@netreel/text';
import { checksummedLines, hasChecksums, matchesChecksum } from './checksum.js';
import { patched } from './delta.js';
import { isSoundFrame } from './frame-shape.js';
import { FORMAT, type Frame } from './segments.js';

/** Each edited item is under `put`. After a line that is lost, the next frame `isResumed`. */
export interface ReadFrame extends Frame {
  /** An earlier line of its segment is lost, so it has observations and no state. */
  readonly isStateUnknown?: boolean;
}

/** It is given successive segments. */
export class FrameReader {
  private lastNumber: number | undefined;
  private hasLostLine = false;
  /** The latest version of each item of the segment, unless its state is unknown. */
  private items: Map<string, Item> | undefined;

  constructor(private readonly gaps: string[] = []) {}

  /** A line without its end may still be written. */
  *framesOf(file: string): Generator<ReadFrame> {
    const text = readFileSync(file, 'utf8').trimStart();
    const isChecked = hasChecksums(text);
    const lines = isChecked ? checksummedLines(text) : text.split('\n');
    const damaged: number[] = [];
    let isRestored = true;
    try {
      for (const [place, line] of lines.entries()) {
        if (line.trim() === '') continue;
        const stored = isChecked && !matchesChecksum(line) ? undefined : (parseJson(line) as Frame | undefined);
        if ((stored?.format ?? FORMAT) > FORMAT) throw new UserError(EXIT.damaged, `${file} needs a newer netreel`);
        const frames = stored && (place > 0 || stored.format !== undefined) ? this.read(stored, isChecked) : undefined;
        if (frames) {
          isRestored = this.items !== undefined;
          yield* frames;
        } else if (place < lines.length - 1) {
          damaged.push(place + 1);
          isRestored = false;
          if (place === 0) this.items = undefined;
          // Otherwise the number of the next line shows how many are missing.
          if (!isChecked || stored) this.lose();
        }
      }
    } finally {
      if (damaged.length > 0) this.gaps.push(damageText(file, damaged, isRestored));
    }
  }

  /** The frame of a line, behind the one that it restores. Undefined if it is not sound. */
  private read({ previous, ...frame }: Frame, isChecked: boolean): ReadFrame[] | undefined {
    const missing = frame.isResumed === true ? 0 : (frame.number ?? 0) - (this.lastNumber ?? NaN) - 1;
    const restoresState = frame.format === undefined && this.items === undefined && previous?.format !== undefined;
    this.lastNumber = frame.number;
    if (missing > 1 || (missing < 0 && !restoresState)) this.lose();
    const restored = previous && (frame.format === undefined ? missing !== 0 : missing > 0) ? [previous] : [];
    try {
      return [...restored, frame].map((each) => this.resolved(each, isChecked));
    } catch {
      return undefined;
    }
  }

  /** Throws if the frame is not sound. */
  private resolved(stored: Frame, isChecked: boolean): ReadFrame {
    if (stored.format !== undefined) this.items = new Map();
    const frame = this.items ? withEditedItems(stored, this.items) : observationsOf(stored);
    if (!isChecked && !isSoundFrame(frame)) throw new Error('the frame is damaged');
    const marks = { ...(this.hasLostLine && { isResumed: true }), ...(!this.items && { isStateUnknown: true }) };
    this.hasLostLine = false;
    return { ...frame, ...marks };
  }

  private lose(): void {
    [this.items, this.hasLostLine] = [undefined, true];
  }
}

const observationsOf = ({ format: _format, put: _put, edit: _edit, drop: _drop, ...rest }: Frame): Frame => rest;

function withEditedItems(frame: Frame, items: Map<string, Item>): Frame {
  if ((frame.put ?? frame.edit) === undefined) return frame;
  const put = clusterOf((kind) => [
    ...(frame.put?.[kind] ?? []),
    ...(frame.edit?.[kind] ?? []).map(
      ([id, delta]) => JSON.parse(patched(JSON.stringify(items.get(`${kind} ${id}`)), delta)) as Item,
    ),
  ]);
  for (const kind of KINDS) {
    for (const item of put[kind]) items.set(`${kind} ${item.id}`, item);
  }
  return { ...frame, put: { ...frame.put, ...put } };
}

function damageText(file: string, [first, ...others]: readonly number[], isRestored: boolean): string {
  const lines = others.length === 0 ? `line ${first!}` : `${others.length + 1} lines from line ${first!} on`;
  const effect = isRestored ? 'nothing is lost' : 'later changes and outages in it may be missing';
  return `segment ${basename(file)} is damaged in ${lines}; ${effect}`;
}
