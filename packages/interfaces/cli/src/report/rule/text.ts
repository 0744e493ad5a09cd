// The text that `netreel explain RULE` prints.

import { join } from 'node:path';
import { diff } from 'node:util';
import { type Rule, ruleOf } from '@netreel/drill';
import { wrapWords } from '@netreel/text';
import { readRuleExample, withoutHead } from './example.js';

const WIDTH = 100;
const CONTEXT_LINES = 3;
const DRILL_PAGE = 'docs/drills/drill.md';

export const UNEXPLAINED_SUMMARY = 'A test has failed, and no rule knows the cause.';

/** An id that is no rule's stands for `unexplained`. `root` is the folder that has the manual and the examples. */
export function ruleText(root: string, id: string): string {
  const rule = ruleOf(id);
  const blocks =
    rule === undefined ? unexplainedBlocks(root) : [...adviceBlocks(root, rule), ...exampleBlocks(root, id)];
  return `${[id, ...blocks].join('\n\n')}\n`;
}

function adviceBlocks(root: string, { docs, explains }: Rule): string[] {
  const severity =
    explains.length === 0
      ? 'Its finding is a warning, which fails the drill only with `--strict`.'
      : 'This rule fails the drill only if a test has failed for this reason. Otherwise its finding is a warning.';
  const accepting = `To keep the project as it is, [accept the finding](${DRILL_PAGE}).`;
  const caution =
    docs.caution === undefined
      ? []
      : ['On a running system', docs.caution, `The manual says [how to apply a fix](${DRILL_PAGE}).`];
  return [docs.summary, severity, 'Why', docs.why, 'Fix', docs.remedy, accepting, ...caution].map((text) =>
    paragraph(root, text),
  );
}

function exampleBlocks(root: string, id: string): string[] {
  const { folder, command, failing, changed } = readRuleExample(root, id);
  return [
    'A project that fails',
    ...Object.entries(failing).flatMap(([name, text]) => [`${name}:`, indented(linesOf(text))]),
    `Try it in a copy of ${folder}:`,
    indented([command]),
    'The fixed project',
    ...Object.entries(changed).flatMap(([name, text]) => [
      `${name}:`,
      indented(changeLines(linesOf(failing[name] ?? ''), linesOf(text))),
    ]),
  ];
}

function unexplainedBlocks(root: string): string[] {
  const hints = [
    '`seen` lists what was wrong at the end, and the gravest new log line of each container.',
    '`output` has the last lines of your own step, if that failed.',
    "The drill's page shows the test's requests over time, its new log lines and its lost packets.",
    'The command after `open` repeats the run in [the console](docs/replay/console.md).',
    '`netreel run` on the same file says [what the failure needs, and how it happened](docs/replay/causes.md).',
    'If the system may only be slow to recover, give it more time with `--within`.',
  ];
  return [
    paragraph(
      root,
      `${UNEXPLAINED_SUMMARY} The finding names the row that the fault hit, which need not be the service at fault.`,
    ),
    'Find the cause',
    hints.map((hint) => `- ${paragraph(root, hint).replaceAll('\n', '\n  ')}`).join('\n'),
    'Accept it',
    'An entry accepts every unexplained failure of that row, so name the columns too:',
    indented(['drill:', '  accept:', '    - { rule: unexplained, service: db, faults: [disk], reason: YOUR REASON }']),
    'A run that gave no result cannot be accepted.',
  ];
}

/** A link becomes its words and the path of its page. A path is never broken, even at a space. */
function paragraph(root: string, markdown: string): string {
  const words = markdown
    .replace(/\[([^\]]+)\]\((docs\/[^)]+)\)/g, '$1 ($2)')
    .split(' ')
    .map((word) => word.replace(/(?<=^\()docs\/[^)]+/, (page) => join(root, page)));
  return wrapWords(words, WIDTH).join('\n');
}

/** The lines of a unified diff, with `…` between its hunks. */
function changeLines(before: readonly string[], after: readonly string[]): string[] {
  const entries = diff(before, after);
  const isShown = entries.map((_, index) =>
    entries.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some(([change]) => change !== 0),
  );
  const first = isShown.indexOf(true);
  return entries.flatMap(([change, line], index) => {
    if (!isShown[index]) return [];
    const sign = change === 0 ? ' ' : change === 1 ? '-' : '+';
    return index === first || isShown[index - 1] ? [sign + line] : [' …', sign + line];
  });
}

const linesOf = (text: string): string[] => withoutHead(text).trimEnd().split('\n');

const indented = (lines: readonly string[]): string => lines.map((line) => `    ${line}`.trimEnd()).join('\n');
