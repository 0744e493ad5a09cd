// A drill as GitHub's Markdown, for the summary of a job.

import {
  type DrillReport,
  MARKS,
  harmOf,
  headlineOf,
  imitationWords,
  sectionsOf,
  toneOf,
  verdictWords,
  worstFindingWords,
} from '@netreel/drill';
import { visible } from '@netreel/text';
import { explanationLines, verdictLine } from './terminal.js';

/** Names come from the user's files, and must not become markup. */
const text = (given: string): string =>
  visible(given)
    .replace(/[\\`*_[\]<>|&~$#]/g, '\\$&')
    .replace(/\s+/g, ' ');

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

export function drillMarkdown(report: DrillReport): string {
  const imitations = imitationWords(report);
  const worst = worstFindingWords(report);
  const explanation = visible([...explanationLines(report, { showsAll: true }), verdictLine(report)].join('\n'));
  return [
    `### Drill of ${text(report.name)}: ${text(verdictWords(report))}`,
    '',
    ...(imitations === undefined ? [] : [`> **${text(imitations)}**`, '']),
    ...(worst === undefined ? [] : [`**${text(worst)}**`, '']),
    ...sectionsOf(report).flatMap(({ names, faults }) => [
      row(['', ...faults]),
      row(['---', ...faults.map(() => '---')]),
      ...names.map((name) => row([text(name), ...faults.map((fault) => cellText(report, name, fault))])),
      '',
    ]),
    // Unlike a fenced block, an indented one cannot be ended by a log line.
    explanation.replace(/^(?=.)/gm, '    '),
    '',
  ].join('\n');
}

function cellText({ cells }: DrillReport, service: string, fault: string): string {
  const cell = cells.find((each) => each.service === service && each.fault === fault);
  if (cell === undefined) return '';
  const tone = toneOf(cell);
  const headline = text(`${MARKS[tone]} ${headlineOf(cell)}`);
  return [tone === 'bad' ? `**${headline}**` : headline, ...harmOf(cell)].join('<br>');
}
