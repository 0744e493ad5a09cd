// What a verdict does not cover, as lines of a report.

import { type CaveatGroup, describeCaveat, summariseCaveats } from '@netreel/views';
import { visible } from '@netreel/text';
import { withCode } from './markup.js';

const LINES_MAX = 20;
const SUBJECTS_PER_LINE = 5;

/** No lines for no caveats. */
export function caveatLines(caveats: readonly CaveatGroup[] = []): string[] {
  if (caveats.length === 0) return [];
  const lines = summariseCaveats(caveats, SUBJECTS_PER_LINE);
  const more = lines.length - LINES_MAX;
  return [
    '! The result does not cover:',
    ...lines.slice(0, LINES_MAX).map((line) => `    ${line}`),
    ...(more > 0 ? [`    and ${more} more, which --json lists`] : []),
  ];
}

/** A page's section. Where its summary leaves something out, its details have every caveat. */
export function caveatSection(caveats: readonly CaveatGroup[] = [], notes: readonly string[] = []): string {
  const summary = [...notes, ...summariseCaveats(caveats)];
  if (summary.length === 0) return '';
  const all = caveats.map((caveat) => describeCaveat(caveat));
  const details = all.every((line) => summary.includes(line))
    ? ''
    : `<details><summary>All caveats</summary>${list(all)}</details>`;
  return `<section id="caveats"><h2>What the result does not cover</h2>${list(summary)}${details}</section>`;
}

const list = (lines: readonly string[]): string =>
  `<ul class="caveats">${lines.map((line) => `<li>${withCode(visible(line))}</li>`).join('')}</ul>`;
