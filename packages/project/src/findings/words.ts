// What reports say of a finding.

import { netreelLine } from '@netreel/lab';
import { counted } from '../drill/words.js';
import type { Finding, RemedyTrial, Severity } from './finding.js';

export const SEVERITY_MARKS: Readonly<Record<Severity, string>> = { failure: '✗', warning: '!' };

/** What follows the title: each label with its lines. */
export function findingParts({ action, evidence, remedy, location, trial, cells, file }: Finding):
  readonly (readonly [label: string, lines: readonly string[]])[] {
  const where = location === undefined ? '' : ` (${location.file}:${location.line})`;
  const rows = [...new Set(cells.map(({ service }) => service))].map((row) =>
    `${row} (${cells.filter(({ service }) => service === row).map(({ fault }) => fault).join(', ')})`);
  return Object.entries({
    when: [action],
    seen: evidence,
    remedy: remedy === undefined ? [] : [`${remedy}${where}`],
    tried: trial === undefined ? [] : trialLines(trial, cells.length),
    cells: [rows.join(', ')],
    open: file === undefined ? [] : [netreelLine('console', file)],
  }).filter(([, lines]) => lines.length > 0);
}

function trialLines({ helps, passed, uncovered, obstacle }: RemedyTrial, count: number): string[] {
  if (obstacle !== undefined) return [`it could not be tried: ${obstacle}`];
  if (!helps) return ['that change of the Compose file is not enough'];
  const rest = passed < count ? `; another cause remains in ${count - passed}` : '';
  return [`with this, ${counted(passed, 'cell')} ${passed === 1 ? 'passes' : 'pass'}${rest}`,
    ...uncovered.map(({ title, evidence }) => `it uncovers: ${title} (${evidence.join('; ')})`)];
}
