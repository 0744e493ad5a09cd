// Single exchanges, segment by segment, against what Linux itself did over the same path (exchanges/, see README.md).

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { SimulatedExchange, type Line, type Step } from './exchange.js';

const FOLDER = join(__dirname, 'exchanges');
/** Linux's timers are late by up to an eighth of their time, and the machine adds some. */
const LATE_PART = 0.13;
const LATE_MS = 12;

interface Exchange { readonly title: string; readonly steps: readonly Step[]; readonly lines: readonly Line[] }

function read(file: string): Exchange {
  const title: string[] = [];
  const steps: Step[] = [];
  const lines: Line[] = [];
  for (const line of readFileSync(join(FOLDER, file), 'utf8').split('\n')) {
    const [at, who, ...words] = line.slice(2).split(' ');
    if (line.startsWith('# ')) title.push(line.slice(2));
    else if (line.startsWith('$ ')) steps.push({ at: Number(at), who: who!, verb: words[0]!, words: words.slice(1) });
    else if (line.startsWith('> ')) lines.push({ at: Number(at), who: who!, text: words.join(' ') });
  }
  return { title: title.join(' '), steps, lines };
}

/** What both are compared by: each side's own order, as both sides' frames may meet on the way. */
function comparable(lines: readonly Line[]): Record<string, string[]> {
  const sides: Record<string, string[]> = {};
  for (const { who, text } of lines) (sides[who] ??= []).push(withoutRoom(text));
  return sides;
}

/**
 * Windows are compared in SYNs, and by whether they are closed: beyond that Linux counts what its buffers weigh in its
 * memory.
 */
function withoutRoom(text: string): string {
  return /^S/.test(text) ? text : text.replace(/ win [1-9]\d*/, ' win open');
}

/** Complaints about moments: each line must come as long after the start, or after its side's last, as in Linux. */
function lateLines(ours: readonly Line[], linux: readonly Line[]): string[] {
  const complaints: string[] = [];
  for (const who of new Set(linux.map((line) => line.who))) {
    const own = ours.filter((line) => line.who === who);
    linux.filter((line) => line.who === who).forEach(({ at, text }, place, all) => {
      const gapMs = own[place]!.at - (own[place - 1]?.at ?? 0);
      const lateMs = at - (all[place - 1]?.at ?? 0) - gapMs;
      const nearMs = Math.min(Math.abs(lateMs), Math.abs(at - own[place]!.at));
      if (nearMs <= LATE_MS + LATE_PART * gapMs) return;
      complaints.push(`${who}, ${text}: at ${own[place]!.at}, in Linux at ${at}`);
    });
  }
  return complaints;
}

describe('as Linux does it', () => {
  it.each(readdirSync(FOLDER).filter((file) => file.endsWith('.exchange')))('%s', (file) => {
    const { steps, lines } = read(file);
    expect(lines.length).toBeGreaterThan(0);
    const ours = new SimulatedExchange().play(steps);
    expect(comparable(ours)).toEqual(comparable(lines));
    expect(lateLines(ours, lines)).toEqual([]);
  });
});
