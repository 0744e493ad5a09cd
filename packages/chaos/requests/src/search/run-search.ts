// Runs a scenario or a function under many fault schedules, and keeps each failure, shrunk.

import { relative } from 'node:path';
import { EXIT } from '@netreel/errors';
import {
  type Finding,
  type FunctionCoverage,
  type RecordedRunObserver,
  ScriptSearch,
  Search,
  type SearchHost,
  SearchLog,
  isExcerpt,
  withRecordedRun,
} from '@netreel/explore';
import { type WorkerPool, describeSignature, unnumberedNameOf } from '@netreel/trials';
import type { RequestContext } from '../context.js';
import { plottedResult } from '../run/step-results.js';
import { concludeCoverage, startCoverage } from './coverage.js';
import { Pace } from './pace.js';
import {
  type ReplayedRun,
  type SearchObserver,
  type SearchRequest,
  type SearchResult,
  strategiesOf,
} from './request.js';
import { type Subject, subjectOf } from './subject.js';

export async function runSearch(
  context: RequestContext,
  request: SearchRequest,
  observer: SearchObserver,
): Promise<SearchResult> {
  request.reports.prepare(false);
  // A misspelt strategy is refused before a harness is started.
  strategiesOf(request);
  const subject = await subjectOf(context, request);
  const coverage = request.coverage === true ? startCoverage(context, subject.lab, request) : undefined;
  let pool: WorkerPool | undefined;
  try {
    pool = await subject.openPool();
    observer.began?.();
    const result = await new RunningSearch(context, request, observer, subject, pool).run(coverage);
    observer.ended?.(result);
    await request.reports.write(result);
    return result;
  } catch (error) {
    return subject.redaction.rethrow(error);
  } finally {
    subject.stored?.cache.flush();
    await pool?.close();
    coverage?.close();
  }
}

class RunningSearch {
  private readonly pace = new Pace();
  private readonly replayedRuns: ReplayedRun[] = [];
  private hasEnded = false;
  private readonly search: Search | ScriptSearch;
  private readonly log: SearchLog | undefined;

  constructor(
    private readonly context: RequestContext,
    private readonly request: SearchRequest,
    private readonly observer: SearchObserver,
    private readonly subject: Subject,
    pool: WorkerPool,
  ) {
    const { pace } = this;
    const { stored, redaction, written, script } = subject;
    const { seed, runs: runsWanted, fixed = [], shrink = true, stopAtFirst = false, timeMs, runTimeMs } = request;
    const host: SearchHost = {
      pool,
      cache: stored?.cache,
      isOver: () => this.isInterrupted,
      isInterrupted: () => this.isInterrupted,
      ran: () => {
        pace.ran();
        this.log?.advanced();
        observer.ran?.({ runs: pace.runs, runsPerSecond: pace.runsPerSecond, search });
      },
      shrinking: (failure, tries) => {
        pace.rest();
        observer.shrinking?.(redaction.mask(describeSignature(failure)), tries);
      },
    };
    const strategies = strategiesOf(request);
    const options = { fixedBugs: fixed, asFound: !shrink, strategies, stopAtFirst, timeMs, runTimeMs };
    const search = script ? new ScriptSearch(written, script, host, options) : new Search(written, host, options);
    this.search = search;
    this.log =
      stored
      && new SearchLog(
        context.paths.home,
        { name: stored.name, file: stored.file, seed, runsWanted },
        redaction,
        () => {
          const { coverage, tried, properties, caveats, undecided } = search;
          const { runsPerSecond } = pace;
          // Workers may have made runs behind the first failure, which do not count.
          const runs = this.hasEnded ? search.runs : pace.runs;
          return { runs, runsPerSecond, coverage, tried, properties, caveats, undecided: undecided.summary };
        },
      );
  }

  private get isInterrupted(): boolean {
    return this.observer.isInterrupted?.() === true;
  }

  async run(coverage: FunctionCoverage | undefined): Promise<SearchResult> {
    const { search, request, log } = this;
    const { source, redaction, stored, out } = this.subject;
    const seeds = { from: request.seed, count: request.runs };
    const found = (finding: Finding): Promise<void> => this.keep(finding);
    if (search instanceof ScriptSearch) await search.run(source, seeds, found);
    else await search.run(await search.prepare(source, redaction.before(this.observer.note)), seeds, found);
    this.hasEnded = true;
    const { isInterrupted } = this;
    log?.write(isInterrupted ? 'interrupted' : 'finished');
    const { summary, trials } = search.undecided;
    const isRefused = request.strict === true && search.caveats.some(({ kind }) => kind !== 'uncertain');
    const hasFailed = search.findings.length > 0 || isRefused || summary !== undefined;
    return {
      status: isInterrupted ? EXIT.interrupted : hasFailed ? EXIT.failed : EXIT.held,
      search,
      redaction,
      id: log?.id,
      records: log?.findings ?? [],
      replayedRuns: this.replayedRuns,
      undecided: (summary?.groups ?? []).map((group, place) => ({
        ...group,
        ...(stored && { file: relative(process.cwd(), stored.writer.writeUndecided(group, trials[place]!)) }),
      })),
      idleStrategies: request.strategies?.filter((name) => search.tried.strategies[name] === undefined) ?? [],
      functions: coverage && concludeCoverage(coverage, out),
      runsPerSecond: this.pace.runsPerSecond,
      isInterrupted,
      isRefused,
    };
  }

  private async keep(finding: Finding): Promise<void> {
    const { stored, redaction } = this.subject;
    this.observer.recording?.();
    const written = stored?.writer.write(finding);
    const keepRun: RecordedRunObserver = (lab, results, outcome) => {
      if (!finding.trial.meanwhile.some(isExcerpt)) return;
      const plotted = results.map((result) => plottedResult(result, redaction));
      const around = this.subject.written.windows?.surroundingsOf(finding.trial.meanwhile, outcome.virtualNs);
      this.replayedRuns.push({
        lab,
        results: plotted,
        surroundings: redaction.mask(around ?? []),
        ...redaction.mask({ check: unnumberedNameOf(finding.failure.subject), outcome }),
      });
    };
    const record =
      written && this.request.record !== false ? await withRecordedRun(this.context, written, keepRun) : written;
    if (record !== undefined) this.log?.add(record);
    await this.observer.found(redaction.mask(finding, ['causes']), record, finding);
    this.pace.rest();
  }
}
