// Where the time of single requests went: its largest parts as lines, and all of it as a waterfall.

import type { TimelineCall, TimelinePart } from '@netreel/host';
import { netreelLine, runWords } from '@netreel/lab';
import { SECOND, formatTime } from '@netreel/sim';
import { visible } from '@netreel/text';
import { type RequestTimeline, describeWait, waitsOf, writeQuantity } from '@netreel/views';
import { escaped } from './markup.js';

const WAITS_SHOWN = 3;
/** A smaller share of a request's time is left out of the lines. */
const SHARE_MIN = 0.02;
const ROWS_MAX = 40;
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

/** The first row has all parts. Each call below it has a bar, with the parts that lie in no deeper call. */
function rowsOf({ calls, parts, dueAt, latencyNs }: RequestTimeline): string {
  const percent = (ns: number): string => `${((100 * ns) / Math.max(1, latencyNs)).toFixed(2)}%`;
  const bar = (kind: string, { from, until }: TimelineCall | TimelinePart, title: string): string =>
    `<i class="${kind}" style="left:${percent(from - dueAt)};width:${percent(until - from)}" `
    + `title="${escaped(`${title}: ${timeText(until - from)}`)}"></i>`;
  const bars = (some: readonly TimelinePart[]): string =>
    some.map((part) => bar(part.kind, part, describeWait(part))).join('');
  const row = (label: string, depth: number, ns: number, content: string): string =>
    `<div><span style="padding-left:${depth}em">${escaped(label)}</span>`
    + `<b>${content}</b><em>${timeText(ns)}</em></div>`;
  const lengthOf = ({ from, until }: TimelineCall): number => until - from;
  const shown = new Set(calls.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, ROWS_MAX));
  const rows = calls.flatMap((call, place) => {
    const label = `${call.party} → ${call.peer}: ${call.route} (${call.result})`;
    const own = bars(parts.filter((part) => part.call === place));
    return shown.has(call) ? row(label, call.depth + 1, lengthOf(call), bar('call', call, label) + own) : [];
  });
  const more = calls.length > shown.size ? `<p>${calls.length - shown.size} shorter calls are left out.</p>` : '';
  return row('the request', 0, latencyNs, bars(parts)) + rows.join('') + more;
}
