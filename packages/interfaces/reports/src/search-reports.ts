// The conclusion of a search: its lines, its JSON and its page. All of them are masked.

import { relative } from 'node:path';
import { mustBeWritable } from '@netreel/errors';
import { describeSignature, jsonOfFailure, readSearch } from '@netreel/explore';
import { writtenStep } from '@netreel/schedules';
import { counted } from '@netreel/text';
import type { Reports, RequestContext, SearchResult } from '@netreel/requests';
import { caveatLines } from './caveats.js';
import { coverageLines, triedLines } from './findings.js';
import { functionLines } from './functions.js';
import { historyLines, playedRemark } from './history-lines.js';
import { undecidedRemark } from './outcome.js';
import { propertyLines } from './properties.js';
import { writeMasked } from './report-files.js';

/** What follows the findings and the undecided runs. A line that begins with `!` limits what the result shows. */
export function searchConclusion(result: SearchResult): string[] {
  const { search, redaction } = result;
  const { findings, undecided } = search;
  const verdict =
    findings.length > 0
      ? `✗ ${findings.length} found`
      : undecided.summary
        ? '✗ undecided runs fail the search'
        : `✓ no run failed${playedRemark(search.tried.history)}`;
  const lines = [
    ...evidenceLines(result),
    ...caveatLines(search.caveats),
    `${verdict}: ${search.runs} runs, ${result.runsPerSecond.toFixed(1)} a second`
      + `${result.isInterrupted ? ', interrupted' : ''}${undecidedRemark(undecided.summary?.runs ?? 0)}`,
  ];
  return [
    ...idleLines(result),
    ...propertyLines(redaction.mask(search.properties)),
    ...lines.map((line) => redaction.mask(line)),
    ...(result.isRefused ? ['✗ --strict: the runs have caveats'] : []),
  ];
}

const idleLines = ({ idleStrategies }: SearchResult): string[] =>
  idleStrategies.map(
    (name) => `! --strategy ${name}: it made no run, since it got no turn or found nothing to work on`,
  );

function evidenceLines({ search, functions }: SearchResult): string[] {
  const known = search.findings.flatMap(({ causes }) => causes.slice(0, 1));
  return [
    ...(functions ? functionLines(functions) : []),
    ...coverageLines(search.coverage, search.properties),
    ...triedLines(search.tried),
    ...(search.tried.history ? historyLines(search.tried.history) : []),
    ...search.lateLines().map((line) => `! ${line}`),
    ...[...search.unjudged].map(
      ([check, runs]) => `! ${check}: in ${counted(runs, 'run')} it was judged only without the variations`,
    ),
    ...[...search.unexplained].map(
      ([signature, runs]) => `  ${counted(runs, 'run')} failed like this: ${describeSignature(signature)}`,
    ),
    ...(known.length > 0 ? [`Known bugs, each fixed for the runs after it was found: ${known.join(', ')}`] : []),
  ];
}

/** Of the search of a file. */
export function searchJson(result: SearchResult): object {
  const { search, records, undecided } = result;
  const { sometimes, ...covered } = search.coverage;
  return {
    search: result.id,
    runs: search.runs,
    runsPerSecond: result.runsPerSecond,
    interrupted: result.isInterrupted,
    coverage: sometimes,
    properties: search.properties,
    ...search.tried,
    unjudged: Object.fromEntries(search.unjudged),
    covered,
    caveats: search.caveats,
    late: search.lateLines(),
    failures: search.findings.map(({ failure, trial, ...rest }, index) => {
      const { file, recordedRun } = records[index]!;
      const schedule = trial.meanwhile.map(writtenStep);
      return { ...jsonOfFailure(failure), ...rest, schedule, file: relative(process.cwd(), file), recordedRun };
    }),
    functions: result.functions,
    undecided: {
      runs: search.undecided.summary?.runs ?? 0,
      isFailing: search.undecided.summary !== undefined,
      groups: undecided.map((group) => ({ ...group, isFailing: true })),
    },
  };
}

/** Only the search of a file can have a page. */
export function searchReports({ paths }: RequestContext, html: string | undefined): Reports<SearchResult> {
  return {
    prepare() {
      if (html !== undefined) mustBeWritable(html);
    },
    async write(result) {
      if (html === undefined) return;
      const { searchReport } = await import('./html.js');
      const lines = [...evidenceLines(result), ...idleLines(result)].map((line) => result.redaction.mask(line));
      writeMasked(html, await searchReport(paths, readSearch(paths.home, result.id!)!, result, lines));
    },
  };
}
