// Reports of a run and of a search, each one file. Their text reads without scripts; with scripts they also show
// the console.

import { type TrafficWatch, embeddedConsole } from '@netreel/console';
import { type SearchRecord, describeUndecidedRuns } from '@netreel/explore';
import type { ReportRedaction } from '@netreel/share';
import { type LabSpec, MILLISECOND, type SimTime } from '@netreel/sim';
import { counted } from '@netreel/text';
import { CHECK_MARKS, type Conclusion, anomalyLines, conclusionOf, faultsAt, namedTimelines, quotedOutputs,
  stateOf } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import { type CheckOutcome, type Outcome, type Paths, doubtLines, skipText } from '@netreel/lab';
import { type PlottedResult, type SearchResult, outputOf } from '@netreel/requests';
import { callSection } from './call-section.js';
import { caveatSection } from './caveats.js';
import { causeList } from './causes.js';
import { faultHitSection } from './fault-hits.js';
import { playedRemark } from './history-lines.js';
import { escaped, withCode } from './markup.js';
import { maskedConsole } from './masked-console.js';
import { undecidedRemark } from './outcome.js';
import { propertySection } from './properties.js';
import { reportPage } from './report-page.js';
import { plotSections, replaySection } from './run-plots.js';
import { type ShownFault, shownFaults } from './shown-faults.js';
import { type JudgedStep, STATE_CLASSES, stepJudge } from './step-classes.js';
import { complaintsBeside, headline } from './step-text.js';
import { timelineSvg } from './timeline-svg.js';
import { waterfallSection } from './waits.js';

export interface ReportedRun {
  readonly name: string;
  readonly lab: LabSpec;
  readonly results: readonly PlottedResult[];
  readonly outcome: Outcome;
  /** The one command that brings the same run. */
  readonly reproduce: string;
  readonly watch?: TrafficWatch | undefined;
}

/** A search report holds the runs of so many findings. */
const RUNS_MAX = 10;

/** `report` is masked already; `redaction` is for the run that the page embeds. */
export async function htmlReport(paths: Paths, report: ReportedRun, redaction: ReportRedaction): Promise<string> {
  const { name, lab, results, outcome, reproduce, watch } = report;
  const { checks } = outcome;
  const { state, passed, failed, undecided } = conclusionOf(checks);
  const verdicts: Record<Conclusion<CheckOutcome>['state'], string> = {
    passed: 'All checks passed',
    failed: `${failed.length + undecided.length} of ${checks.length} checks failed${undecidedRemark(undecided.length)}`,
    undecided: `? ${undecided.length} of ${checks.length} checks undecided, so the run has failed`,
  };
  const judge = stepJudge(checks);
  const embedded = await embeddedConsole(paths, [outcome.run],
    { watch, mask: (data) => maskedConsole(data, redaction) });
  const faults = shownFaults(results, embedded.faults, checks);
  const calls = embedded.calls.get(outcome.run);
  const timelines = outcome.timelines ?? namedTimelines(calls?.timelines ?? [], results.map(({ step }) => step));
  const listed = (heading: string, some: readonly CheckOutcome[]): string => checkSection(heading, some, faults);
  const caveats = caveatSection(outcome.caveats);
  const warnings = caveats + evidenceSection(outcome) + faultHitSection(outcome.faults);
  return reportPage({ kind: 'run', name, verdict: verdicts[state], state: STATE_CLASSES[state],
    hasCaveats: caveats !== '',
    table: { 'virtual time': shortTime(outcome.virtualNs), 'wall time': `${(outcome.wallMs / 1000).toFixed(1)} s`,
      seed: outcome.seed, records: outcome.events, frames: outcome.frames, run: outcome.run } }, `
${listed('What failed', failed)}${whySection(outcome)}${listed('What is undecided', undecided)}
${await plotSections({ ...report, faults }, warnings)}
${callSection(calls?.rows)}${waterfallSection('What requests waited for', outcome.run, timelines)}
<div id="console"></div>
<section><h2>Timeline</h2><div class="timeline">${timelineSvg(lab, results, outcome.virtualNs, faults, judge)}</div>
${KEY}
</section>
<section><h2>Steps</h2>${STEP_HEADINGS}
<ol class="steps">${results.map((each) => step(each, judge(each))).join('')}</ol></section>
<section><h2>Checks</h2><details${failed.length === 0 ? ' open' : ''}><summary>${passed.length} held</summary>
<ul class="checks">${passed.map((check) => `<li>${escaped(check.name)}</li>`).join('')}</ul>
</details></section>
<section><h2>The same run again</h2><pre class="command">${escaped(reproduce)}</pre>
<p class="hash">${escaped(outcome.history)}</p></section>`, embedded.scripts);
}

function checkSection(heading: string, checks: readonly CheckOutcome[], faults: readonly ShownFault[] = []): string {
  const articles = checks.map((check) => failure(check, faults)).join('');
  return articles && `<section><h2>${heading}</h2>${articles}</section>`;
}

const whySection = ({ why }: Outcome): string =>
  why === undefined ? '' : `<section><h2>To find the cause</h2><pre class="command">${escaped(why)}</pre></section>`;

function evidenceSection({ checks }: Outcome): string {
  const lines = checks.flatMap(({ name, evidence }) => (evidence ? `${name}: ${evidence.text}` : []));
  const items = lines.map((line) => `<li>${escaped(line)}</li>`).join('');
  return items && `<section><h2>What the result rests on</h2><ul class="checks">${items}</ul></section>`;
}

/** `triedLines` are the terminal's, and masked already. */
export async function searchReport(paths: Paths, search: SearchRecord,
  { redaction, replayedRuns, isRefused, isInterrupted }: SearchResult, triedLines: readonly string[]): Promise<string> {
  const { name, findings, runs, runsPerSecond, seed, id, caveats, undecided, properties, tried } =
    redaction.mask(search);
  const plots = await Promise.all(replayedRuns.slice(0, RUNS_MAX).map(({ check, ...run }) =>
    replaySection(`The window that fails ${check}`, run)));
  const recorded = findings.flatMap(({ recordedRun }) => recordedRun ?? []).slice(0, RUNS_MAX);
  const plain = findings.map(({ check, detail, bugs, scheduleLines, stackLines = [], anomaly, mechanism }) => failure({
    name: check, held: false, ...(mechanism && { mechanism }),
    detail, ...(anomaly === undefined ? {} : { anomaly }),
    because: [...scheduleLines, ...stackLines, ...bugs.map((bug) => `known bug ${bug.name}: ${bug.description}`)] }));
  const doubts = (undecided?.groups ?? []).map((group): CheckOutcome => ({
    name: `${group.check}, ${describeUndecidedRuns(group)}`, held: false, detail: group.detail,
    undecided: group, ...(group.anomaly && { anomaly: group.anomaly }) }));
  const embedded = await embeddedConsole(paths, recorded,
    { searches: [search], mask: (data) => maskedConsole(data, redaction) });
  const waterfalls = findings.map(({ check, recordedRun = '' }) => {
    const wrong = embedded.calls.get(recordedRun)?.timelines.filter(({ reason }) => reason !== 'slow') ?? [];
    return waterfallSection(`What went wrong for ${check}`, recordedRun, namedTimelines(wrong.slice(0, 1), []));
  });
  const verdict = findings.length > 0 ? counted(findings.length, 'finding')
    : undecided ? '? No finding, but undecided runs' : `No run failed${playedRemark(tried?.history)}`;
  const warnings = caveatSection(caveats);
  // The console shows the children of its element between the findings and the runs.
  return reportPage({ kind: 'search', name, hasCaveats: warnings !== '',
    state: findings.length > 0 || isRefused ? 'failed' : undecided ? 'undecided' : 'held',
    verdict: `${isInterrupted ? 'Interrupted: ' : ''}${verdict}${isRefused ? '; --strict fails on the warnings' : ''}`,
    table: { runs, 'runs a second': runsPerSecond, seed, search: id } },
  `<noscript><h2>Findings</h2>${plain.join('')}${checkSection('What is undecided', doubts)}</noscript>
<div id="console"><div>${plots.join('')}${triedSection(triedLines)}${warnings}${propertySection(properties)}</div></div>
${waterfalls.join('')}`,
  embedded.scripts);
}

function triedSection(lines: readonly string[]): string {
  const shown = lines.map((line) => `<p${line.startsWith('!') ? ' class="undecided"' : ''}>${escaped(line)}</p>`);
  return lines.length === 0 ? '' : `<section class="tried"><h2>What was tried</h2>${shown.join('')}</section>`;
}

/** To the millisecond: the history has the rest. */
const shortTime = (at: SimTime): string => `${(Math.floor(at / MILLISECOND) / 1000).toFixed(3)} s`;

const KEY = '<p class="key"><span class="held"></span>command <span class="failed"></span>not as expected ' +
  '<span class="undecided"></span>undecided <span class="fault"></span>fault</p>';

const STEP_HEADINGS = '<p class="line headings"><span class="number">step</span><span class="when">began</span>' +
  '<span class="when">ended</span>The terminal prints when a step has ended.</p>';

/** What was merely active, for a check without a proved cause. A workload's check fails long after its faults. */
function faultLines({ at, anomaly, cause }: CheckOutcome, faults: readonly ShownFault[]): string[] {
  if (cause !== undefined) return [];
  const active = anomaly?.faults?.length ? anomaly.faults : at === undefined ? [] : faultsAt(faults, at);
  return active.map(({ text, from }) => `Active at that time, since ${shortTime(from)}: ${text}`);
}

const linkTo = (at: SimTime): string => `<a class="when" href="#console" data-at="${at}">${shortTime(at)}</a>`;

function detailMarkup(detail: string): string {
  const { rest, outputs } = quotedOutputs(detail);
  return `<p>${escaped(rest)}</p>${outputs.map((text) => `<pre>${escaped(text)}</pre>`).join('')}`;
}

function failure(check: CheckOutcome, faults: readonly ShownFault[] = []): string {
  const { name, detail, at, because = [], anomaly } = check;
  const state = stateOf(check);
  const when = at === undefined ? '' : linkTo(at);
  const chain = because.length === 0 ? ''
    : `<ol class="because">${because.map((line) => `<li>${escaped(line)}</li>`).join('')}</ol>`;
  // The report's script draws the anomaly in place of its lines.
  const operations = anomaly === undefined ? ''
    : `<div data-anomaly="${escaped(name)}"><pre>${escaped(anomalyLines(anomaly).join('\n'))}</pre></div>`;
  const paragraphs = [detailMarkup(detail), ...doubtLines(check).map((line) => `<p>${withCode(line)}</p>`),
    ...faultLines(check, faults).map((line) => `<p class="under">${escaped(line)}</p>`)].join('');
  const [classes, mark] = state === 'failed' ? ['', ''] : [` ${STATE_CLASSES[state]}`, `${CHECK_MARKS[state]} `];
  return `<article class="failure${classes}"><h3>${mark}${escaped(name)}${
    when}</h3>${paragraphs}${causeList(check, linkTo)}${operations}${chain}</article>`;
}

const OUTPUT_MAX = 4000;

function step(given: StepResult, { className, checks }: JudgedStep): string {
  // A check is judged after the run, so its own result has no complaints.
  const result = given.step.kind === 'check' ? { ...given, complaints: checks.map(({ detail }) => detail) } : given;
  const { step: each, index, startedAt, endedAt, complaints } = result;
  if (each.kind === 'gather') return '';
  if (each.kind === 'phase') return `<li class="phase"><h3>${escaped(each.name)}</h3></li>`;
  const output = outputOf(result).trimEnd();
  const shown = output.length > OUTPUT_MAX ? `${output.slice(0, OUTPUT_MAX)}\n…` : output;
  const body = output === '' ? '' : `<pre>${escaped(shown)}</pre>`;
  const complaint = complaintsBeside(shown, result).map((line) => `<p class="complaint">${escaped(line)}</p>`).join('');
  const title = each.title === '' ? '' : `<p class="title">${escaped(String(each.title))}</p>`;
  const head = `<span class="number">${index + 1}</span><span class="when">${shortTime(startedAt)}</span>` +
    `<span class="when">${shortTime(endedAt)}</span>` +
    `<code>${escaped(headline(result))}</code>${result.skipped ? ` (${escaped(skipText(result))})` : ''}`;
  const state = each.kind === 'fault' || each.kind === 'lift' ? 'fault' : className;
  const open = complaints.length > 0 ? ' open' : '';
  const line = body === '' && complaint === '' ? `<div class="line">${head}</div>`
    : `<details${open}><summary>${head}</summary>${complaint}${body}</details>`;
  return `<li id="step-${index + 1}" class="${state}">${title}${line}</li>`;
}
