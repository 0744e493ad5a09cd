// The picture of a run: a lane for each host with what was typed there, faults as bands across the lanes that they hit.

import { type LabSpec, type SimTime, formatTime } from '@netreel/sim';
import type { StepResult } from '@netreel/world';
import { escaped } from './markup.js';
import type { ShownFault } from './shown-faults.js';
import type { JudgedStep } from './step-classes.js';
import { headline } from './step-text.js';

const WIDTH = 1160;
const LEFT = 92;
/** Room for half of the last tick's label. */
const RIGHT = 32;
const LANE = 34;
const TOP = 34;
const LEAST_WIDTH = 4;

/** `endsAt`: until when the lab was lived. */
export function timelineSvg(lab: LabSpec, results: readonly StepResult[], endsAt: SimTime,
  faults: readonly ShownFault[], judge: (result: StepResult) => JudgedStep): string {
  const lanes = lab.nodes.filter(({ kind }) => kind === 'host').map(({ name }) => name);
  if (results.some(({ step }) => step.kind === 'command' && step.host === 'router')) lanes.push('router');
  const bands = faults.map((fault) => ({ ...fault, until: Math.min(fault.until, endsAt) }));
  const height = TOP + (lanes.length + bands.length) * LANE + 12;
  const x = (at: SimTime): number =>
    Math.round((LEFT + (at / Math.max(1, endsAt)) * (WIDTH - LEFT - RIGHT)) * 10) / 10;
  const parts = [
    ...ticks(endsAt).map((at) => `<line class="grid" x1="${x(at)}" x2="${x(at)}" y1="${TOP - 8}" y2="${height - 8}"/>` +
      `<text class="tick" x="${x(at)}" y="${TOP - 14}">${label(at)}</text>`),
    ...phases(results, x, height),
    ...lanes.map((name, lane) => `<text class="lane" x="8" y="${middle(lane)}">${escaped(name)}</text>` +
      `<line class="rail" x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${middle(lane) - 4}" y2="${middle(lane) - 4}"/>`),
    ...results.filter(({ step }) => step.kind === 'command')
      .map((result) => command(result, judge(result).className, lanes, x)),
    ...bands.map((fault, place) => band(fault, lanes.length + place, x)),
  ];
  return `<svg viewBox="0 0 ${WIDTH} ${height}" role="group" aria-label="Timeline of the run">${parts.join('')}</svg>`;
}

const middle = (lane: number): number => TOP + lane * LANE + LANE / 2 + 4;

function command(result: StepResult, state: string, lanes: readonly string[], x: (at: SimTime) => number): string {
  const { step, startedAt, endedAt, index } = result;
  if (step.kind !== 'command') return '';
  const from = x(startedAt);
  const width = Math.max(LEAST_WIDTH, x(endedAt) - from);
  const title = `${index + 1}. ${headline(result)}\n${formatTime(startedAt)} to ${formatTime(endedAt)}`;
  const top = middle(lanes.indexOf(step.host)) - 13;
  return `<a href="#step-${index + 1}"><rect class="${state}" x="${from}" y="${top}" width="${width}" height="18" ` +
    `rx="2"><title>${escaped(title)}</title></rect></a>`;
}

function band({ text, from, until, isNeeded }: ShownFault, lane: number, x: (at: SimTime) => number): string {
  const when = from === until ? `at ${formatTime(from)}` : `${formatTime(from)} to ${formatTime(until)}`;
  const width = Math.max(LEAST_WIDTH, x(until) - x(from));
  const inside = width > 260;
  const shown = text.length > 90 ? `${text.slice(0, 90)}…` : text;
  const beside = x(from) + width + 6;
  const place = inside ? `x="${x(from) + 8}"`
    : beside > WIDTH * 0.66 ? `x="${x(from) - 6}" text-anchor="end"` : `x="${beside}"`;
  return `<text class="lane quiet" x="8" y="${middle(lane)}">${isNeeded ? 'cause' : 'fault'}</text>` +
    `<rect class="fault${isNeeded ? ' needed' : ''}" x="${x(from)}" y="${middle(lane) - 13}" width="${width}" ` +
    'height="18" rx="2">' +
    `<title>${escaped(`${text}\n${when}`)}</title></rect>` +
    `<text class="note" ${place} y="${middle(lane)}">${escaped(shown)}</text>`;
}

function phases(results: readonly StepResult[], x: (at: SimTime) => number, height: number): string[] {
  return results.filter(({ step }) => step.kind === 'phase').map(({ step, startedAt }) =>
    `<line class="phase" x1="${x(startedAt)}" x2="${x(startedAt)}" y1="${TOP - 8}" y2="${height - 8}"/>` +
    `<text class="phase-name" x="${x(startedAt) + 4}" y="10">${escaped(String(step.title))}</text>`);
}

const SECOND = 1_000_000_000;
const STEPS = [0.01, 0.05, 0.1, 0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 86_400];

function ticks(endsAt: SimTime): SimTime[] {
  const step = (STEPS.find((seconds) => endsAt / (seconds * SECOND) <= 12) ?? 604_800) * SECOND;
  return Array.from({ length: Math.floor(endsAt / step) + 1 }, (_, place) => place * step);
}

function label(at: SimTime): string {
  const seconds = at / SECOND;
  if (seconds < 120) return `${Math.round(seconds * 100) / 100} s`;
  return seconds < 7200 || seconds % 1800 > 0 ? `${Math.round(seconds / 6) / 10} min` : `${seconds / 3600} h`;
}
