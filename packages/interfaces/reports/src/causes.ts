// The causes of a run's failed checks, as the lines that follow its verdict and as a part of a page.

import type { Outcome } from '@netreel/lab';
import { counted, visible } from '@netreel/text';
import { type ExplainedCheck, causeLines, causeRows, conclusionOf } from '@netreel/views';
import { escaped } from './markup.js';
import { waitLines } from './waits.js';

/** Checks with one cause share its lines. Empty if nothing is known. */
export function explanationLines(outcome: Pick<Outcome, 'run' | 'checks' | 'why' | 'timelines'>): string[] {
  const { run, checks, timelines } = outcome;
  const groups = Map.groupBy(conclusionOf(checks).failed, (check) => causeLines(check).join('\n'));
  groups.delete('');
  const lines = [...groups.values()].flatMap(([first, ...others]) => [
    `✗ ${visible(first!.name)}${others.length === 0 ? '' : `, and ${counted(others.length, 'other check')}`}`,
    ...indentedCause(first!),
  ]);
  return [...lines, ...waitLines(run, timelines), ...whyLines(outcome)];
}

export const indentedCause = (check: ExplainedCheck): string[] =>
  causeLines(check).map((line) => `      ${visible(line)}`);

export const whyLines = ({ why }: { readonly why?: string | undefined }): string[] =>
  why === undefined ? [] : [`cause    ${why}`];

/** `linkTo` makes the link to a moment of the console. */
export function causeList(check: ExplainedCheck, linkTo: (at: number) => string = () => ''): string {
  const rows = causeRows(check).map(
    ({ label, text, at }) => `<dt>${label}</dt><dd>${escaped(text)}${at === undefined ? '' : linkTo(at)}</dd>`,
  );
  return rows.length === 0 ? '' : `<dl class="cause">${rows.join('')}</dl>`;
}
