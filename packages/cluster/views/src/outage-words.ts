// An effect of a story in words, for the terminal, the story's page and the console.

import type { RequestCount, StoryEffect } from '@netreel/sim';

const MARKS = { broken: '✗', unknown: '?', exposed: '!' } as const;
const CAUSES_SHOWN = 3;
/** A shorter cause beside the main one is mostly a step of a restart. */
const CAUSE_MS_MIN = 10_000;
/** The recorder dates a change to within this. */
const SAME_TIME_MS = 1_500;

export const isPredicted = ({ basis }: StoryEffect): boolean => basis === 'predicted';

const subjectOf = ({ connections: [first = '', ...others] }: StoryEffect): string =>
  others.length === 0 ? first : `${first} and ${others.length} more`;

/** `atMs` is the time of its change, and `startMs` that of the story's first state. */
export function effectText(effect: StoryEffect, atMs: number, startMs: number): string {
  const { kind, connections, cause, fromMs = atMs, untilMs, ending = 'success', requests } = effect;
  if (isPredicted(effect) && connections.length === 0) return `${MARKS[kind]} ${cause}`;
  if (isPredicted(effect) && kind === 'broken') return `${MARKS[kind]} would break ${subjectOf(effect)}: ${cause}`;
  const head = `${MARKS[kind]} ${subjectOf(effect)}`;
  const length = untilMs === null ? undefined : lengthText(untilMs - fromMs);
  const lasting =
    kind === 'broken' && atMs <= startMs
      ? `already failing; ${length === undefined ? 'to the end' : `${length} or longer`}`
      : length === undefined
        ? 'since then'
        : `for ${length}${ending === 'success' ? '' : ' or longer'}`;
  if (connections.length === 0) return `${MARKS[kind]} ${cause}, ${lasting}`;
  if (requests) return `${head}, ${requestsText(requests, lasting)}: ${cause}`;
  if (kind !== 'exposed') return `${head}, ${lasting}: ${cause}`;
  const [one, several] = untilMs === null ? ['is', 'are'] : ['was', 'were'];
  return `${head} ${connections.length > 1 ? several : one} open to outside ${lasting}`;
}

function requestsText({ failed, total, isEstimate }: RequestCount, lasting: string): string {
  const about = isEstimate ? 'about ' : '';
  if (failed === total) return `${about}${failed} request${failed === 1 ? '' : 's'} failed`;
  return `${about}${failed} of ${total} requests failed, ${lasting}`;
}

/** `timeOf` writes a time of day. `isWhole` adds the causes that were brief. */
export function detailLines(
  effect: StoryEffect,
  changeMs: number,
  timeOf: (ms: number) => string,
  isWhole = false,
): string[] {
  const { cause, causes = [], fromMs = changeMs, untilMs, connections, gap } = effect;
  if (isPredicted(effect) && connections.length === 0) return [];
  const isDoubt = isPredicted(effect) && effect.kind === 'unknown';
  const others = causes
    .map((each, place) => ({ ...each, forMs: (causes[place + 1]?.atMs ?? untilMs ?? Infinity) - each.atMs }))
    .filter(({ text, forMs }) => text !== cause && (isWhole || forMs >= CAUSE_MS_MIN));
  const lasting = (atMs: number, ms: number): string =>
    ms === Infinity ? 'on' : isPredicted(effect) ? `to ${timeOf(atMs + ms)}` : `for ${lengthText(ms)}`;
  const shown = isWhole ? others : [...others].sort((a, b) => b.forMs - a.forMs).slice(0, CAUSES_SHOWN);
  return [
    ...(fromMs - changeMs > SAME_TIME_MS ? [`from ${timeOf(fromMs)}`] : []),
    ...(gap === undefined
      ? []
      : [`${isDoubt ? 'a gap of the clone' : 'the cause may lie in a gap of the clone'}: ${gap}`]),
    ...others
      .filter((each) => shown.includes(each))
      .map(({ atMs, text, forMs }) => `from ${timeOf(atMs)} ${lasting(atMs, forMs)}, the cause is another: ${text}`),
    ...(untilMs === null ? [] : [endText(timeOf(untilMs), effect)]),
  ];
}

function endText(time: string, effect: StoryEffect): string {
  const { ending, endedBy } = effect;
  const texts = {
    'success': `seen working again at ${time}`,
    'handshake': `recovery not seen; handshakes succeeded again at ${time}`,
    'cause-gone': `${isPredicted(effect) ? '' : 'recovery not seen; '}the cause went away at ${time}`,
    'lost': `recovery not seen; no failure was seen after ${time}`,
  };
  return `${ending ? texts[ending] : `until ${time}`}${endedBy ? `: ${endedBy}` : ''}`;
}

export function lengthText(ms: number): string {
  const [seconds, minutes] = [Math.round(ms / 1000), Math.round(ms / 60_000)];
  if (ms < 1000) return 'a moment';
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
