// A search from a test: runs a scenario file or a function under many fault schedules, and throws what it finds.

import { relative } from 'node:path';
import { EXIT, UserError } from '@netreel/errors';
import { fileWord } from '@netreel/lab';
import { quirkNames } from '@netreel/sim';
import { shellWord } from '@netreel/text';
import { type RequestContext, type SearchResult, runSearch } from '@netreel/requests';
import { mustReplaceOnlyTheirKind, searchConclusion, searchReports } from '@netreel/reports';
import { warn } from '../options.js';
import {
  type Readers,
  SHARED_READERS,
  flag,
  listOf,
  milliseconds,
  mustFitTogether,
  oneOf,
  readOptions,
  refuse,
  text,
  whole,
} from '../option-readers.js';
import { inNearestHome } from '../request-context.js';
import { ExploredFunction } from './explored-function.js';
import { findingOf, undecidedRunsOf } from './finding.js';
import { callerOf } from './thrown.js';
import { ExploreFailed, type ExploreOptions, type ExploreOutcome, type Experiment, type Finding } from './types.js';

const OF_BOTH = {
  runs: whole(1),
  seed: whole(0),
  stopAtFirst: flag,
  time: milliseconds,
  vars: SHARED_READERS.vars,
  strict: flag,
  strategy: listOf(text),
  fixed: listOf(oneOf(quirkNames)),
  shrink: flag,
  coverage: flag,
  fromEngine: text,
};
/** `ExploredFunction` reads these. */
const OF_FUNCTIONS = { lab: () => undefined, explore: () => undefined };

export const EXPLORE_READERS = {
  ...SHARED_READERS,
  ...OF_BOTH,
  ...OF_FUNCTIONS,
  runTime: milliseconds,
  parallel: whole(0),
  record: flag,
  out: text,
  html: text,
} satisfies Readers<ExploreOptions>;

type Read = ReturnType<typeof readOptions<typeof EXPLORE_READERS>>;

/**
 * Runs a scenario file, the folder of a harness, or a function that gets a lab, under many fault schedules. Faults come
 * during the longest wait.
 * Throws {@link ExploreFailed} with each failure shrunk to the few faults that cause it, and the line that repeats it.
 */
export async function explore(subject: string | Experiment, options: ExploreOptions = {}): Promise<ExploreOutcome> {
  const read = readOptions('explore', options, EXPLORE_READERS);
  checkSubject(subject, read);
  const caller = callerOf(explore);
  return inNearestHome(read, async (context) => {
    if (typeof subject === 'string') return searched(context, subject, read);
    const explored = await ExploredFunction.of(subject, options, caller);
    const schedule = process.env['NETREEL_SCHEDULE'] ?? '';
    return schedule === '' ? searched(context, explored, read) : repeated(explored, schedule);
  });
}

function checkSubject(subject: unknown, read: Read): void {
  const keys = Object.keys(read);
  if (typeof subject === 'function') {
    const misplaced = keys.find((key) => !(key in OF_BOTH || key in OF_FUNCTIONS));
    if (misplaced === undefined) return;
    refuse(misplaced, "this option is for a file; a function runs in the test's thread, in the lab of the option lab");
  }
  if (typeof subject !== 'string') throw new UserError(EXIT.wrong, 'explore takes a scenario file or a function');
  const misplaced = keys.find((key) => key in OF_FUNCTIONS);
  if (misplaced !== undefined) refuse(misplaced, 'this option is for a function; a scenario says that in its file');
  mustFitTogether(read);
  if (read.html !== undefined) mustReplaceOnlyTheirKind([{ option: 'html', kind: 'page', path: read.html }], [subject]);
}

async function repeated(explored: ExploredFunction, schedule: string): Promise<ExploreOutcome> {
  const findings = await explored.repeat(schedule);
  if (findings.length > 0) throw new ExploreFailed(findings, 1);
  const conclusion = '✓ the run of NETREEL_SCHEDULE has passed';
  const counts = { faults: {}, strategies: {}, spoiltSetUps: 0 };
  return { runs: 1, notes: [], neverReached: [], properties: [], caveats: [], undecided: [], conclusion, ...counts };
}

async function searched(
  context: RequestContext,
  subject: string | ExploredFunction,
  { runs = 100, seed = 1, stopAtFirst = true, time, runTime, strategy, html, ...rest }: Read,
): Promise<ExploreOutcome> {
  const notes: string[] = [];
  const findings: Finding[] = [];
  const renamed = { timeMs: time, runTimeMs: runTime, strategies: strategy, reports: searchReports(context, html) };
  const result = await runSearch(
    context,
    { ...rest, ...renamed, subject, runs, seed, stopAtFirst },
    {
      note: (note) => notes.push(note),
      async found(finding, record, unmasked) {
        findings.push(
          typeof subject === 'string'
            ? findingOf(finding, againOf(record!.file), record!.recordedRun)
            : await subject.report(unmasked),
        );
      },
    },
  );
  return concluded(result, findings, notes);
}

const againOf = (file: string): string => `npx --no netreel run ${shellWord(fileWord(relative(process.cwd(), file)))}`;

function concluded(result: SearchResult, findings: readonly Finding[], notes: readonly string[]): ExploreOutcome {
  const { search, redaction, functions } = result;
  const lines = searchConclusion(result);
  const conclusion = lines.join('\n');
  const undecided = redaction.mask(result.undecided).map(undecidedRunsOf);
  const properties = redaction.mask(search.properties);
  if (result.status !== EXIT.held) throw new ExploreFailed(findings, search.runs, undecided, properties, conclusion);
  // A test that passes prints nothing, and would hide what the pass does not show.
  if (lines.some((line) => line.startsWith('!'))) warn(conclusion);
  const { sometimes } = search.coverage;
  const { faults, strategies, spoiltSetUps, history } = search.tried;
  const rest = redaction.mask({
    notes: [...notes, ...search.lateLines()],
    caveats: search.caveats,
    neverReached: Object.keys(sometimes).filter((name) => !sometimes[name]),
    ...(functions && { functions }),
    ...(history && { history }),
  });
  return { runs: search.runs, conclusion, faults, strategies, spoiltSetUps, undecided, properties, ...rest };
}
