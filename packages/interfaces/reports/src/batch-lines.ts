// The runs of a batch or a sweep, and their conclusion, as lines that a person reads.

import { EXIT, UserError } from '@netreel/errors';
import { type BatchResult, type Entry, type SweepResult, type Tally, isUndecided, labelOf } from '@netreel/requests';
import { limitLine } from './limit-line.js';
import { caveatLines } from './caveats.js';
import { explanationLines } from './causes.js';
import { measureLines } from './measure-lines.js';
import { computingLines, failureLines, markOf, undecidedRemark } from './outcome.js';
import { sweepLines } from './sweep/terminal.js';

/** One run of a batch. */
export const entryText = (entry: Entry): string => entryLines(entry).join('\n    ');

function entryLines({ ended, reproduce = '', ...run }: Entry): string[] {
  if (ended instanceof UserError) return [`! ${labelOf(run)}`, ...ended.message.split('\n')];
  const { outcome, worker } = ended;
  const head = `${labelOf(run)}  ${(outcome.wallMs / 1000).toFixed(1)} s${worker === undefined ? '' : ` on ${worker}`}`;
  const details = [...measureLines(outcome.measures), ...caveatLines(outcome.caveats), ...computingLines(outcome)];
  const mark = markOf(outcome.verdict === 'held');
  return mark === '✓'
    ? [`✓ ${head}`, ...details]
    : [`${mark} ${head}`, ...details, ...failureLines(outcome), `again    ${reproduce}`, `run      ${outcome.run}`];
}

/** What follows the runs of a batch. */
export function batchConclusion(result: BatchResult): string {
  return [...result.limits.map((limit) => `${limitLine(limit)} in ${limit.file}`), '', tallyLine(result)].join('\n');
}

export function sweepConclusion(result: SweepResult): string {
  const { entries, table, limits } = result;
  const shown =
    entries.find(({ ended }) => !(ended instanceof UserError) && ended.outcome.verdict === 'failed')
    ?? entries.find(isUndecided);
  const lines = [
    ...sweepLines(table),
    ...computingLines(...entries.flatMap(({ ended }) => (ended instanceof UserError ? [] : ended.outcome))),
    ...(shown ? [`again    ${shown.reproduce!}`] : []),
    ...limits.map(limitLine),
  ];
  return `${lines.join('\n').trimEnd()}\n\n${tallyLine(result)}`;
}

/** The causes of the first failure, under the name of its run. Empty if nothing is known. */
export const batchExplanation = ({ entries }: Tally): string[] =>
  entries.flatMap(({ ended, ...run }) => {
    const lines = ended instanceof UserError ? [] : explanationLines(ended.outcome);
    return lines.length === 0 ? [] : ['', `The first failure: ${labelOf(run)}`, ...lines];
  });

const tallyLine = ({ status, held, failed, errors, undecided, wallMs }: Tally): string =>
  `${markOf(status === EXIT.held)} ${held} held, ${failed} `
  + `failed${errors === 0 ? '' : `, ${errors} without a result`} in ${(wallMs / 1000).toFixed(1)} s`
  + undecidedRemark(undecided);
