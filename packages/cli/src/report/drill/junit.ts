// A drill as JUnit XML: a suite for each service, and a test case for each fault.

import { type Cell, type DrillReport, changeOf, consoleLineOf, failsDrill, imitationWords, storyOf,
  toneOf, unnoticedWords } from '@netreel/drill';
import { describeCaveat } from '@netreel/views';
import { escaped } from '../junit.js';
import { findingLines } from './terminal.js';

interface TestCase {
  readonly name: string;
  readonly text: string;
  /** Absent for one that passed. */
  readonly result?: { readonly element: 'failure' | 'skipped'; readonly message: string };
}

/** Cells that tested nothing, were not reached, or fail as the baseline does, count as skipped. */
export function drillJunit(report: DrillReport): string {
  const suites = report.rows.map(({ name: service, faults }): [string, TestCase[]] => [service, faults.map((fault) => {
    const cell = report.cells.find((each) => each.service === service && each.fault === fault);
    return cell !== undefined ? caseOf(report, cell)
      : { name: fault, text: '', result: { element: 'skipped', message: 'the drill was interrupted' } };
  })]);
  const remarks = [...report.notes, ...report.caveats.map((caveat) => describeCaveat(caveat))];
  if (remarks.length > 0) {
    const element = report.strict && report.caveats.length > 0 ? 'failure' : 'skipped';
    suites.push(['coverage', [{ name: 'what the verdict does not cover', text: remarks.join('\n'),
      result: { element, message: remarks[0]! } }]]);
  }
  return ['<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${counts(suites.flatMap(([, cases]) => cases))} time="${(report.wallMs / 1000).toFixed(3)}">`,
    ...imitationLines(report),
    ...suites.flatMap(([service, cases]) => {
      const name = escaped(`${report.name}.${service}`);
      return [`  <testsuite name="${name}" ${counts(cases)}>`, ...cases.flatMap((each) => caseLines(name, each)),
        '  </testsuite>'];
    }),
    '</testsuites>', ''].join('\n');
}

/** A suite without cases, so that the counts stay those of the cells. Viewers show its name. */
function imitationLines(report: DrillReport): string[] {
  const words = imitationWords(report);
  if (words === undefined) return [];
  return [`  <testsuite name="${escaped(words)}" ${counts([])}>`, `    <system-out>${escaped(words)}</system-out>`,
    '  </testsuite>'];
}

function caseOf(report: DrillReport, cell: Cell): TestCase {
  const story = storyOf(cell);
  const name = cell.fault;
  const findings = report.findings
    .filter(({ cells }) => cells.some(({ service, fault }) => service === cell.service && fault === name));
  const text = [imitationWords(report) ?? [], cell.action, ...story, ...cell.doubts, ...cell.notes,
    consoleLineOf(cell) ?? [], ...findings.map(findingLines)].flat().join('\n');
  const change = changeOf(report, cell);
  const tone = toneOf(cell);
  const warning = report.strict ? findings.find(({ severity }) => severity === 'warning') : undefined;
  const why = tone === 'bad' || cell.state === 'skipped' ? story[0]! : cell.doubts[0] ?? unnoticedWords(cell.service);
  if (failsDrill(report, cell)) {
    return { name, text, result: { element: 'failure', message: change?.kind === 'worse' ? change.detail : why } };
  }
  if (warning !== undefined) return { name, text, result: { element: 'failure', message: warning.title } };
  return tone === 'good' || tone === 'hurt' ? { name, text }
    : { name, text, result: { element: 'skipped', message: tone === 'bad' ? `as in the baseline: ${why}` : why } };
}

function caseLines(suite: string, { name, text, result }: TestCase): string[] {
  const start = result && `      <${result.element} message="${escaped(result.message.split('\n')[0]!)}"`;
  return [`    <testcase classname="${suite}" name="${name}">`,
    ...(result?.element === 'failure' ? [`${start}>${escaped(text)}</failure>`]
      : [...(start === undefined ? [] : [`${start}/>`]), `      <system-out>${escaped(text)}</system-out>`]),
    '    </testcase>'];
}

function counts(cases: readonly TestCase[]): string {
  const count = (element: string): number => cases.filter(({ result }) => result?.element === element).length;
  return `tests="${cases.length}" failures="${count('failure')}" skipped="${count('skipped')}"`;
}
