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
  const { remedy, location, trial, cells, file, caution, instruction, commands = [] } = finding;
  const unsafe = trial?.rollout?.state === 'failed' ? trial.rollout : undefined;
  const where = location === undefined ? '' : ` (${location.file}:${location.line})`;
  const rows = [...new Set(cells.map((cell) => cell.service))].map(
    (row) =>
      `${row} (${cells
        .filter((cell) => cell.service === row)
        .map(({ fault }) => fault)
        .join(', ')})`,
  );
  return Object.entries({
    caution: [unsafe ? unsafeWords(unsafe.reason) : [], caution ?? [], instruction ?? []].flat(),
    run: commands,
    reason: accepted === undefined ? [] : [`accepted: ${accepted}`],
    when: [action],
    seen: evidence,
    output,
    remedy: remedy === undefined ? [] : [`${remedy}${where}`],
    tried: [...(trial === undefined ? [] : trialLines(trial, cells.length)), ...rolloutLines(finding)],
    cells: [rows.join(', ')],
    rule: [`${rule}, of ${service}: \`${netreelLine('explain', rule)}\``],
    open: [file ?? [], unsafe?.file ?? []].flat().map((each) => netreelLine('console', each)),
  }).filter(([, lines]) => lines.length > 0);
}

export const unsafeWords = (reason: string): string =>
  `This change is not safe for a running system. In the lab, ${reason}. Take a backup first.`;

function rolloutLines({ trial, commands }: Finding): string[] {
  if (trial?.rollout === undefined) return commands === undefined ? [] : ['the commands were not tried'];
  const { state, reason, file } = trial.rollout;
  const applied = `applied to a running system${commands === undefined ? '' : ' by these commands'}`;
  if (state === 'held') return [`${applied}: ${reason}`];
  if (file === undefined) return [`not ${applied}, so its data was not checked: ${reason}`];
  if (state === 'unknown') return [`${applied}, but its data was not checked: ${reason}`];
  return [`${applied}, it does harm`];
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
