// What reports say of a finding.

import { netreelLine } from '@netreel/lab';
import type { Cause } from '../judge/causes.js';
import type { Finding, RemedyTrial } from '../judge/findings.js';
import { MARKS, counted } from './words.js';

export function markOf({ severity, accepted }: Cause): string {
  if (accepted !== undefined) return MARKS.accepted;
  return severity === 'failure' ? MARKS.bad : '!';
}

/** What follows the title: each label with its lines. */
export function findingParts(finding: Finding): readonly (readonly [label: string, lines: readonly string[]])[] {
  const { rule, service, accepted, action, evidence, output = [] } = finding;
  const { remedy, location, trial, cells, file } = finding;
  const where = location === undefined ? '' : ` (${location.file}:${location.line})`;
  const rows = [...new Set(cells.map((cell) => cell.service))].map(
    (row) =>
      `${row} (${cells
        .filter((cell) => cell.service === row)
        .map(({ fault }) => fault)
        .join(', ')})`,
  );
  return Object.entries({
    reason: accepted === undefined ? [] : [`accepted: ${accepted}`],
    when: [action],
    seen: evidence,
    output,
    remedy: remedy === undefined ? [] : [`${remedy}${where}`],
    tried: trial === undefined ? [] : trialLines(trial, cells.length),
    cells: [rows.join(', ')],
    rule: [`${rule}, of ${service}: \`${netreelLine('explain', rule)}\``],
    open: file === undefined ? [] : [netreelLine('console', file)],
  }).filter(([, lines]) => lines.length > 0);
}

function trialLines({ helps, passed, uncovered, obstacle }: RemedyTrial, count: number): string[] {
  if (obstacle !== undefined) return [`it could not be tried: ${obstacle}`];
  if (!helps) return ['the usual change of the Compose file did not help, and is not advised'];
  const rest = passed < count ? `; another cause remains in ${count - passed}` : '';
  return [
    `with this, ${counted(passed, 'cell')} ${passed === 1 ? 'passes' : 'pass'}${rest}`,
    ...uncovered.map(({ title, evidence }) => `it uncovers: ${title} (${evidence.join('; ')})`),
  ];
}
