// A drill as one HTML file. The table and each cell's details need no script; with scripts, recorded runs also open
// in the console.

import type { EmbeddedConsole } from '@netreel/console';
import {
  type Cell,
  type DrillReport,
  LEGEND,
  MARKS,
  type ShownFinding,
  type Tone,
  changeOf,
  colourOf,
  consoleLineOf,
  describeImage,
  findingParts,
  harmOf,
  hasFailed,
  shownRecoveryNs,
  headlineOf,
  imitationWords,
  joinedFindings,
  markOf,
  roughly,
  sectionsOf,
  propertyRows,
  storyOf,
  toneOf,
  verdictWords,
  scopeLines,
  verdictToneOf,
  worstFindingWords,
} from '@netreel/drill';
import { MILLISECOND, SECOND, writeDuration } from '@netreel/sim';
import { STYLE, caveatSection, escaped, htmlPage, withCode } from '@netreel/reports';
import { visible } from '@netreel/text';
import { requestChart, smallStrip, stripKey } from './chart.js';
import { clusterPicture } from './cluster.js';
import { PLOT_STYLE, growthPlot } from './growth-plot.js';
import { DRILL_STYLE } from './style.js';
import { TRAIL_STYLE, trailDiagrams } from './trail.js';

const METHOD = 'Each service met each fault in a simulated network, under steady requests.';

const ROOMY_COLUMNS_MAX = 6;
const BURST_GAP_NS = 10 * MILLISECOND;

const text = (given: string): string => escaped(visible(given));
const prose = (given: string): string => withCode(visible(given));

/** `embedded` holds the runs named in `shown`. */
export function drillPage(report: DrillReport, embedded: EmbeddedConsole, shown: readonly string[]): string {
  const { name, cells, seed, lastingNs, withinNs, changes = [] } = report;
  const verdict = verdictWords(report);
  const key = stripKey(cells.flatMap(({ requests }) => requests));
  const method = report.faults.every((fault) => fault === 'soak')
    ? 'The system ran in virtual time without a fault, under sparse requests and four bursts.'
    : `${report.quick ? 'This quick drill tried only the everyday events.' : METHOD} A fault lasted `
      + `${writeDuration(lastingNs)}, and the system then had ${roughly(withinNs)} to recover by itself.`;
  const imitations = imitationWords(report);
  const worstFirst = (['bad', 'accepted', 'hurt', 'good', 'unknown'] as const).flatMap((tone) =>
    cells.filter((cell) => toneOf(cell) === tone),
  );
  const worst = worstFindingWords(report);
  const isOfWorst = ({ service, fault }: Cell): boolean =>
    worst !== undefined && report.findings[0]!.cells.some((each) => each.service === service && each.fault === fault);
  const first =
    cells.find((cell) => changeOf(report, cell)?.kind === 'worse') ?? worstFirst.find(isOfWorst) ?? worstFirst[0];
  const tones = (Object.keys(MARKS) as Tone[])
    .filter((tone) => cells.some((cell) => toneOf(cell) === tone))
    .map((tone) => `<span>${badge(tone)} ${LEGEND[tone]}</span>`);
  return htmlPage(
    `${name}: ${verdict}`,
    embedded.theme + STYLE + DRILL_STYLE + TRAIL_STYLE + PLOT_STYLE,
    `<header>
<p class="eyebrow">Netreel drill</p>
<h1>${text(name)}</h1>
${worst === undefined ? '' : `<p class="worst ${findingColourOf(report.findings[0]!)}">${text(worst)}</p>`}
<p class="verdict ${['good', 'bad'].includes(verdictToneOf(report)) ? report.verdict : 'unknown'}">${verdict}</p>
${imitations === undefined ? '' : `<p class="imitations">${text(imitations)}.</p>`}
<p class="method">${text(method)} Seed ${seed}.</p>
</header>
<main>
${matrix(report, first)}
<p class="legend">${tones.join('')}</p>
${key && `<p class="legend"><span>Requests over time:</span>${key}</p>`}
${clusterPicture(report)}
${joinedFindings(report)
  .map((finding) => findingCard(report, finding))
  .join('\n')}
${overrideNote(report)}
${list('What the drill covers', scopeLines(report))}
<div class="details">${cells.map((cell) => details(report, cell, cell === first, shown)).join('\n')}</div>
${list(
  'Compared with the baseline',
  changes.map(({ service, fault, kind, detail }) => `${service}, ${fault} (${kind}): ${detail}`),
)}
${list(
  'Images',
  report.images.map((each) => `${each.service}: ${describeImage(each)}`),
)}
${caveatSection(report.caveats, report.notes)}
${shown.length === 0 ? '' : '<div id="console" hidden></div>'}
</main>
${shown.length === 0 ? '' : embedded.scripts}`,
  );
}

const overrideNote = ({ overrideFile }: DrillReport): string =>
  overrideFile === undefined
    ? ''
    : `<p class="override">The fixes that helped are in <code>${text(overrideFile)}</code>. `
      + 'Your files are unchanged.</p>';

const badge = (tone: Tone, colour = tone): string =>
  `<span class="badge ${colour}" aria-hidden="true">${MARKS[tone]}</span>`;

const idOf = ({ cells }: DrillReport, cell: Cell): string => `cell-${cells.indexOf(cell) + 1}`;

function sectionTable(report: DrillReport, { kind, names, faults }: ReturnType<typeof sectionsOf>[number]): string {
  const width = Math.max(...report.rows.map((row) => row.faults.length));
  const rows = names.map(
    (service) =>
      `<tr><th scope="row">${text(service)}</th>${faults
        .map((fault) => {
          const cell = report.cells.find((each) => each.service === service && each.fault === fault);
          const content = cell === undefined ? '<span class="tile">not run</span>' : tile(report, cell);
          return `<td data-fault="${fault}">${content}</td>`;
        })
        .join('')}</tr>`,
  );
  const heads = [kind, ...faults];
  return `<table class="matrix${width > ROOMY_COLUMNS_MAX ? ' dense' : ''}"><thead><tr>${heads
    .map((head) => `<th scope="col">${head}</th>`)
    .join('')}${'<td></td>'.repeat(width - faults.length)}
</tr></thead><tbody>${rows.join('\n')}</tbody></table>`;
}

function matrix(report: DrillReport, first: Cell | undefined): string {
  const { cells } = report;
  // The tile of the cell whose details are shown is outlined.
  const chosen = cells.map((cell) => idOf(report, cell)).map((id) => `main:has(#${id}:target) .tile[href="#${id}"]`);
  const atFirst = first === undefined ? [] : [`main:not(:has(.cell:target)) .tile[href="#${idOf(report, first)}"]`];
  const outlined = [...chosen, ...atFirst, '.tile:focus-visible'].join(',');
  return `<style>${outlined} { outline: 2px solid var(--accent); }</style>
${sectionsOf(report)
  .map((section) => sectionTable(report, section))
  .join('\n')}`;
}

function findingColourOf({ severity, impact, accepted }: ShownFinding): Tone {
  if (accepted !== undefined) return 'accepted';
  return severity === 'failure' && impact !== 'minor' ? 'bad' : 'hurt';
}

function findingCard(report: DrillReport, finding: ShownFinding): string {
  const links = report.cells
    .filter((cell) => finding.cells.some(({ service, fault }) => service === cell.service && fault === cell.fault))
    .map((cell) => `<a href="#${idOf(report, cell)}">${text(`${cell.service} ${cell.fault}`)}</a>`);
  const parts = findingParts(finding).map(([label, lines]) => {
    const shown = lines.map(text).join('<br>');
    const sentences = lines.map(prose).join('<br>');
    const special: Readonly<Record<string, string>> = {
      faults: links.join(', '),
      open: `<code>${shown}</code>`,
      output: `<pre>${shown}</pre>`,
      plot: finding.plot ? growthPlot(finding.plot) : '',
      run: `<pre>${shown}</pre>`,
      caution: `<strong>${sentences}</strong>`,
      fix: sentences,
      deploy: sentences,
      rule: sentences,
    };
    const diagrams = label === 'seen' && finding.trail ? trailDiagrams(finding.trail) : '';
    return `<dt>${label}</dt><dd>${special[label] ?? shown}${diagrams}</dd>`;
  });
  const title = text(String(finding.title));
  return `<section class="finding ${findingColourOf(finding)}">
<h2><span class="badge">${markOf(finding)}</span> ${title}</h2><dl>${parts.join('')}</dl></section>`;
}

function variantRows({ variants = [] }: Cell): string[][] {
  return variants.map((variant) => [
    badge(hasFailed(variant) ? 'bad' : 'good'),
    hasFailed(variant) ? 'fails' : `back in ${roughly(shownRecoveryNs(variant))}`,
    `${text(variant.action)}<br><code>${text(consoleLineOf(variant) ?? '')}</code>`,
  ]);
}

function tile(report: DrillReport, cell: Cell): string {
  const tone = toneOf(cell);
  const change = changeOf(report, cell)?.kind;
  const mark = change === undefined || change === 'vanished' ? '' : ` <mark>${change}</mark>`;
  return `<a class="tile ${colourOf(cell)}" href="#${idOf(report, cell)}">
<strong>${badge(tone, colourOf(cell))} ${text(headlineOf(cell))}</strong>
<small>${harmOf(cell).join(', ')}${mark}</small>${smallStrip(cell)}</a>`;
}

function details(report: DrillReport, cell: Cell, isFirst: boolean, shown: readonly string[]): string {
  const { action, logs, losses, faultAt, run, doubts, notes, variants } = cell;
  const since = (at: number): string => `+${((at - faultAt) / SECOND).toFixed(2)}s`;
  const times = (count: number): string => (count > 1 ? ` <span class="times">×${count}</span>` : '');
  const change = changeOf(report, cell);
  const lines = [
    ...storyOf(cell),
    ...doubts,
    ...notes,
    ...(change === undefined ? [] : [`compared with the baseline: ${change.detail}`]),
  ];
  const open = consoleLineOf(cell);
  const link =
    run === undefined || !shown.includes(run)
      ? ''
      : `<a class="open" href="#${idOf(report, cell)}" data-run="${text(run)}" data-at="${faultAt}">Show the run</a>`;
  return `<article id="${idOf(report, cell)}" class="cell${isFirst ? ' first' : ''}">
<h2>${badge(toneOf(cell), colourOf(cell))} ${text(`${cell.service}, ${cell.fault}`)} <small>${text(action)}</small></h2>
${variants === undefined ? '' : `<p class="method">${text(ofWorstVariant(variants.length, action))}</p>`}
<ul class="story">${lines.map((line) => `<li>${prose(line)}</li>`).join('')}</ul>
${requestChart(cell)}
${open === undefined ? '' : `<p class="again">${link}<code>${text(open)}</code></p>`}
${evidence(
  'What was checked',
  propertyRows(cell).map((row) => row.map(text)),
)}
${evidence('Variants of this fault', variantRows(cell))}
${evidence(
  'New log lines',
  burstsOf(logs).map((burst) => [
    since(burst[0]!.at),
    text(burst[0]!.container),
    burst.map((line) => `<code>${text(line.text)}</code>${times(line.count)}`).join('<br>'),
  ]),
)}
${evidence(
  'Lost packets',
  losses.map((loss) => [
    since(loss.at),
    text(`${loss.host}: ${loss.place}`),
    `${text(loss.reason)}${times(loss.count)}<br><code>${text(loss.packet)}</code>`,
  ]),
)}
</article>`;
}

const ofWorstVariant = (count: number, action: string): string =>
  `Of ${count} variants, this is the worst: ${action}. A figure from another one names it.`;

/** Groups the lines that one container printed at once, such as a stack trace. */
function burstsOf(logs: Cell['logs']): Cell['logs'][] {
  const starts = [...logs.keys()].filter((place) => {
    const [before, line] = [logs[place - 1], logs[place]!];
    return before?.container !== line.container || line.at - before.at > BURST_GAP_NS;
  });
  return starts.map((start, place) => logs.slice(start, starts[place + 1]));
}

/** Each row has a time, a place and what happened there, as HTML. */
function evidence(heading: string, rows: readonly (readonly string[])[]): string {
  return rows.length === 0
    ? ''
    : `<h3>${heading}</h3><ol class="evidence">${rows
        .map((row) => `<li>${row.map((part) => `<span>${part}</span>`).join('')}</li>`)
        .join('\n')}</ol>`;
}

function list(heading: string, lines: readonly string[]): string {
  return lines.length === 0
    ? ''
    : `<section><h2>${heading}</h2><ul class="changes">${lines
        .map((line) => `<li>${text(line)}</li>`)
        .join('')}</ul></section>`;
}
