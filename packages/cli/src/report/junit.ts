// The checks of a run as JUnit XML, which build servers show.

import type { Outcome } from '@netreel/lab';
import { anomalyLines, describeCaveat } from '@netreel/views';

interface RunSuite { readonly name: string; readonly outcome: Outcome; readonly reproduce: string }
/** A scenario that has no result. */
interface ErrorSuite { readonly name: string; readonly error: string }

export function junitXml(suites: readonly (RunSuite | ErrorSuite)[]): string {
  const outcomes = suites.flatMap((suite) => ('outcome' in suite ? [suite.outcome] : []));
  const checks = outcomes.flatMap((outcome) => outcome.checks);
  const errors = suites.length - outcomes.length;
  const seconds = (outcomes.reduce((sum, { wallMs }) => sum + wallMs, 0) / 1000).toFixed(3);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites tests="${checks.length + errors}" failures="${checks.filter(({ held }) => !held).length}"${
      errors === 0 ? '' : ` errors="${errors}"`} time="${seconds}">`,
    ...suites.flatMap((suite) => ('outcome' in suite ? runSuite(suite) : errorSuite(suite))),
    '</testsuites>',
    '',
  ].join('\n');
}

function errorSuite({ name, error }: ErrorSuite): string[] {
  return [
    `  <testsuite name="${escaped(name)}" tests="1" failures="0" errors="1" time="0">`,
    `    <testcase classname="${escaped(name)}" name="the scenario runs">`,
    `      <error message="${escaped(error.split('\n')[0]!)}">${escaped(error)}</error>`,
    '    </testcase>',
    '  </testsuite>',
  ];
}

function runSuite({ name, outcome, reproduce }: RunSuite): string[] {
  const { checks } = outcome;
  const failed = checks.filter(({ held }) => !held).length;
  const seconds = (outcome.wallMs / 1000).toFixed(3);
  const caveats = (outcome.caveats ?? []).map((caveat) => describeCaveat(caveat));
  const cases = checks.map((check) => {
    const head = `    <testcase classname="${escaped(name)}" name="${escaped(check.name)}"`;
    if (check.held) return `${head}/>`;
    const text = [check.detail, ...(check.anomaly === undefined ? [] : anomalyLines(check.anomaly)),
      ...(check.because ?? []).map((line) => `because ${line}`), reproduce].join('\n');
    return `${head}>\n      <failure message="${escaped(check.detail.split('\n')[0]!)}">${escaped(text)}</failure>\n` +
      '    </testcase>';
  });
  return [
    `  <testsuite name="${escaped(name)}" tests="${checks.length}" failures="${failed}" time="${seconds}">`,
    '    <properties>',
    ...Object.entries({ run: outcome.run, seed: outcome.seed, history: outcome.history }).map(([key, value]) =>
      `      <property name="${key}" value="${escaped(String(value))}"/>`),
    ...caveats.map((caveat) => `      <property name="caveat" value="${escaped(caveat)}"/>`),
    '    </properties>',
    ...cases,
    ...(caveats.length === 0 ? []
      : [`    <system-out>The verdict does not cover:\n${escaped(caveats.join('\n'))}</system-out>`]),
    '  </testsuite>',
  ];
}

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** For XML and HTML; characters that XML cannot hold at all are left out. */
export function escaped(text: string): string {
  return text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '').replace(/[&<>"]/g, (each) => ESCAPES[each]!);
}
