// Runs as JUnit XML: a suite for each scenario, and a test case for each check.

import { type CheckOutcome, type Outcome, complaintOf, doubtLines } from '@netreel/lab';
import { type CheckState, anomalyLines, causeLines, describeCaveat, stateOf, summariseCaveats } from '@netreel/views';
import { whyLines } from './causes.js';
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
    cases: checks.map((check) => caseOf(check, [...whyLines(outcome), reproduce])),
    properties: [
      ...Object.entries({ run, seed, history }),
      ...caveats.map((caveat) => ['caveat', describeCaveat(caveat)] as const),
    ],
    output: lines.length === 0 ? '' : ['The verdict does not cover:', ...lines].join('\n'),
  };
}

/** CI systems pass a job that has `skipped` cases, so only a passed check is no failure. */
const ELEMENTS: Readonly<Record<CheckState, 'failure' | undefined>> = {
  passed: undefined,
  failed: 'failure',
  undecided: 'failure',
  skipped: 'failure',
};

function caseOf(check: CheckOutcome, commands: readonly string[]): TestCase {
  const { name, detail, anomaly, because = [] } = check;
  const element = ELEMENTS[stateOf(check)];
  if (element === undefined) return { name };
  const lines = [
    detail,
    ...(anomaly === undefined ? [] : anomalyLines(anomaly)),
    ...doubtLines(check),
    ...causeLines(check),
    ...because.map((line) => `because ${line}`),
    ...commands,
  ];
  return { name, text: lines.join('\n'), result: { element, message: complaintOf(check) } };
}
