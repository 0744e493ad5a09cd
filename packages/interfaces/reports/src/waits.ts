// Where the time of single requests went: its largest parts as lines, and all of it as a waterfall.

import { netreelLine, runWords } from '@netreel/lab';
import { SECOND, formatTime } from '@netreel/sim';
import { visible } from '@netreel/text';
import { type RequestTimeline, describeWait, waitsOf, waterfallOf, writeQuantity } from '@netreel/views';
import { escaped } from './markup.js';

const WAITS_SHOWN = 3;
/** A smaller share of a request's time is left out of the lines. */
const SHARE_MIN = 0.02;
const LABELS = { slow: 'slowest', failed: 'failed', anomaly: 'anomaly' };

const timeText = (ns: number): string => writeQuantity(ns / SECOND, 's');

function headline({ request, workload, dueAt, latencyNs, failure }: RequestTimeline): string {
  const end =
    failure === undefined ? `took ${timeText(latencyNs)}` : `failed after ${timeText(latencyNs)} (${failure})`;
  return `${request} of ${workload}, at ${timeText(dueAt)}, ${end}`;
}

/** For the longest stay inside of a program that a debugger can open. */
function debugLine(run: string, { parts, calls, latencyNs }: RequestTimeline): string | undefined {
  const [longest] = parts
    .filter(({ kind, party, call }) => (kind === 'service' || kind === 'timer') && calls[call]?.peer === party)
    .filter(({ call, from, until }) => calls[call]!.isDebuggable && until - from >= latencyNs * SHARE_MIN)
    .sort((a, b) => b.until - b.from - (a.until - a.from));
  if (longest === undefined) return undefined;
  const { node, container } = calls[longest.call]!;
  return netreelLine(
    'debug',
    ...runWords(run),
    '--program',
    `${node!}/${container!}`,
    '--at',
    formatTime(longest.from),
  );
}

/** For each workload, one request that went wrong and the slowest. */
export function waitLines(run: string, timelines: readonly RequestTimeline[] = []): string[] {
  const groups = Map.groupBy(timelines, ({ workload, reason }) => `${workload} ${reason === 'slow'}`);
  return [...groups.values()].flatMap(([timeline]) => {
    const waits = waitsOf(timeline!).filter(({ ns }) => ns >= timeline!.latencyNs * SHARE_MIN);
    const debug = debugLine(run, timeline!);
    return [
      `${LABELS[timeline!.reason].padEnd(8)} ${headline(timeline!)}`,
      ...waits
        .slice(0, WAITS_SHOWN)
        .map((wait) => `${timeText(wait.ns).padStart(17)}  waited for ${describeWait(wait)}`),
      ...(debug === undefined ? [] : [`         ${debug}`]),
    ].map(visible);
  });
}

export function waterfallSection(heading: string, run: string, timelines: readonly RequestTimeline[] = []): string {
  const figures = timelines.map((timeline, place) => {
    const isOpen = timelines.findIndex((each) => each.workload === timeline.workload) === place;
    const waits = waitsOf(timeline).map(
      (wait) => `<li><i class="${wait.kind}"></i>${timeText(wait.ns)} for ${escaped(describeWait(wait))}</li>`,
    );
    const debug = debugLine(run, timeline);
    return `<details class="waterfall"${isOpen ? ' open' : ''}><summary>${escaped(headline(timeline))}</summary>
${rowsOf(timeline)}<p>It waited</p><ul>${waits.join('')}</ul>
${debug === undefined ? '' : `<pre class="command">${escaped(debug)}</pre>`}</details>`;
  });
  return figures.length === 0 ? '' : `<section><h2>${escaped(heading)}</h2>${figures.join('')}</section>`;
}

function rowsOf(timeline: RequestTimeline): string {
  const { rows, leftOut } = waterfallOf(timeline);
  const drawn = rows.map(({ label, depth, ns, bars }) => {
    const marks = bars.map(
      (bar) =>
        `<i class="${bar.kind}" style="left:${bar.left};width:${bar.width}" `
        + `title="${escaped(`${bar.title}: ${timeText(bar.ns)}`)}"></i>`,
    );
    return (
      `<div><span style="padding-left:${depth}em">${escaped(label)}</span>`
      + `<b>${marks.join('')}</b><em>${timeText(ns)}</em></div>`
    );
  });
  return drawn.join('') + (leftOut > 0 ? `<p>${leftOut} shorter calls are left out.</p>` : '');
}
