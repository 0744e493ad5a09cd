// Runs as JUnit XML: a suite for each scenario, and a test case for each check.

import { type CheckOutcome, type Outcome, complaintOf, doubtLines, hasPassed } from '@netreel/lab';
import { anomalyLines, describeCaveat, summariseCaveats } from '@netreel/views';
import { type TestCase, type TestSuite, junitXml } from './junit.js';

interface Ran {
  readonly name: string;
  readonly outcome: Outcome;
  readonly reproduce: string;
}
/** A scenario that has no result. */
interface Refused {
  readonly name: string;
  readonly error: string;
}

export function runJunit(scenarios: readonly (Ran | Refused)[]): string {
  const suites = scenarios.map((each) => ('outcome' in each ? runSuite(each) : errorSuite(each)));
  return junitXml(
    suites,
    suites.reduce((sum, { wallMs = 0 }) => sum + wallMs, 0),
  );
}

function errorSuite({ name, error }: Refused): TestSuite {
  const result = { element: 'error', message: error } as const;
  return { name, wallMs: 0, cases: [{ name: 'the scenario runs', text: error, result }] };
}

function runSuite({ name, outcome, reproduce }: Ran): TestSuite {
  const { run, seed, history, wallMs, checks, caveats = [] } = outcome;
  const lines = summariseCaveats(caveats);
  return {
    name,
    wallMs,
    cases: checks.map((check) => caseOf(check, reproduce)),
    properties: [
      ...Object.entries({ run, seed, history }),
      ...caveats.map((caveat) => ['caveat', describeCaveat(caveat)] as const),
    ],
    output: lines.length === 0 ? '' : ['The verdict does not cover:', ...lines].join('\n'),
  };
}

function caseOf(check: CheckOutcome, reproduce: string): TestCase {
  const { name, held, detail, anomaly, because = [] } = check;
  if (hasPassed(check)) return { name };
  const lines = [
    detail,
    ...(anomaly === undefined ? [] : anomalyLines(anomaly)),
    ...doubtLines(check),
    ...because.map((line) => `because ${line}`),
    reproduce,
  ];
  return {
    name,
    text: lines.join('\n'),
    result: { element: held ? 'skipped' : 'failure', message: complaintOf(check) },
  };
}
