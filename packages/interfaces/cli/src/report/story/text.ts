// The story of a replay as text.

import type { RequestCount, Story, StoryEffect } from '@netreel/sim';
import { counted, visible } from '@netreel/text';
import { timeOfDay } from '../time-of-day.js';

const MARKS = { broken: '✗', unknown: '?', exposed: '!' } as const;
export const NOTHING_WATCHED =
  'Nothing was watched, so this story cannot tell what users saw, or for how long. Record with --watch published.';
const CAUSES_SHOWN = 3;
/** A shorter cause beside the main one is mostly a step of a restart. */
const CAUSE_MS_MIN = 10_000;
/** The recorder dates a change to within this. */
const SAME_TIME_MS = 1_500;

/** `isWhole` adds the changes without effects, and names every connection. */
export function storyLines(story: Story, isWhole: boolean, gaps: number): string[] {
  const shown = story.entries.filter(({ effects }) => isWhole || effects.length > 0);
  const hidden = story.entries.slice(1).filter(({ effects }) => !isWhole && effects.length === 0).length;
  const lines = shown.flatMap(({ atMs, change, effects }) => {
    const time = timeIn(story, atMs);
    const below = effects.flatMap((effect) => [
      effectText(effect, atMs),
      ...(isWhole ? effect.connections.slice(1).map((each) => `  also ${each}`) : []),
      ...detailLines(story, effect, atMs, isWhole).map((line) => `  ${line}`),
    ]);
    return [`${time}  ${change}`, ...below.map((line) => `${' '.repeat(time.length)}  ${line}`)];
  });
  return [
    ...(story.isWatched === false ? [NOTHING_WATCHED, ''] : []),
    ...lines,
    ...(lines.length > 0 ? [''] : []),
    `${verdictOf(story, gaps).text} between ${timeIn(story, story.fromMs)} and ${timeIn(story, story.toMs)}; `
      + `${counted(story.connections, 'connection')} traced.`
      + (hidden > 0 ? ` --all lists ${counted(hidden, 'more change')}.` : ''),
    ...coverageLines(story),
  ].map((line) => visible(line.replaceAll('\n', ' ')));
}

export const coverageLines = ({ watched = [], unwatched = [], unproven = [], fromMs, toMs }: Story): string[] => [
  ...unproven.map((text) => `Cannot tell ${text}.`),
  ...(watched.length > 0 ? [`Followed for ${lengthText(toMs - fromMs)}: ${watched.join(', ')}.`] : []),
  ...(unwatched.length > 0 ? [`Not watched: ${unwatched.join('; ')}.`] : []),
];

export const timeIn = ({ fromMs, toMs }: Story, ms: number): string => timeOfDay(ms, [fromMs, toMs]);

/** Only a whole story, without gaps and unknown parts, says that nothing broke. */
export function verdictOf(
  { entries, connections, isPartial }: Story,
  gaps: number,
): { state: 'held' | 'failed' | 'unknown'; text: string } {
  const countOf = (wanted: StoryEffect['kind']): number =>
    entries.filter(({ effects }) => effects.some(({ kind }) => kind === wanted)).length;
  const [broken, unknown, exposed] = [countOf('broken'), countOf('unknown'), countOf('exposed')];
  const seen = entries.filter(({ effects }) => effects.some((each) => each.kind === 'broken' && !isPredicted(each)));
  const predicted = broken - seen.length;
  const isSure = connections > 0 && unknown + gaps === 0 && !isPartial;
  const parts = [
    broken === 0 && (isSure ? 'Nothing broke' : 'No outage found'),
    seen.length > 0 && counted(seen.length, 'outage'),
    predicted > 0 && `${counted(predicted, 'change')} that would break connections`,
    exposed > 0 && `${counted(exposed, 'opening')} to outside`,
    unknown > 0 && counted(unknown, 'unknown period'),
    gaps > 0 && counted(gaps, 'gap'),
  ];
  return {
    state: broken + exposed > 0 ? 'failed' : isSure ? 'held' : 'unknown',
    text: parts.filter(Boolean).join(', '),
  };
}

const isPredicted = ({ basis }: StoryEffect): boolean => basis === 'predicted';

const subjectOf = ({ connections: [first = '', ...others] }: StoryEffect): string =>
  others.length === 0 ? first : `${first} and ${others.length} more`;

export function effectText(effect: StoryEffect, atMs: number): string {
  const { kind, connections, cause, fromMs = atMs, untilMs, ending = 'success', requests } = effect;
  if (isPredicted(effect) && connections.length === 0) return `${MARKS[kind]} ${cause}`;
  if (isPredicted(effect) && kind === 'broken') return `${MARKS[kind]} would break ${subjectOf(effect)}: ${cause}`;
  const head = `${MARKS[kind]} ${subjectOf(effect)}`;
  const more = ending === 'success' ? '' : ' or longer';
  const lasting = untilMs === null ? 'since then' : `for ${lengthText(untilMs - fromMs)}${more}`;
  if (connections.length === 0) return `${MARKS[kind]} ${cause}, ${lasting}`;
  if (requests) return `${head}, ${requestsText(requests, lasting)}: ${cause}`;
  if (kind !== 'exposed') return `${head}, ${lasting}: ${cause}`;
  const [one, several] = untilMs === null ? ['is', 'are'] : ['was', 'were'];
  return `${head} ${connections.length > 1 ? several : one} open to outside ${lasting}`;
}

function requestsText({ failed, total, isEstimate }: RequestCount, lasting: string): string {
  const about = isEstimate ? 'about ' : '';
  if (failed === total) return `${about}${counted(failed, 'request')} failed`;
  return `${about}${failed} of ${total} requests failed, ${lasting}`;
}

export function detailLines(story: Story, effect: StoryEffect, changeMs: number, isWhole: boolean): string[] {
  const { cause, causes = [], fromMs = changeMs, untilMs, connections, gap } = effect;
  if (isPredicted(effect) && connections.length === 0) return [];
  const others = causes
    .map((each, place) => ({ ...each, forMs: (causes[place + 1]?.atMs ?? untilMs ?? Infinity) - each.atMs }))
    .filter(({ text, forMs }) => text !== cause && (isWhole || forMs >= CAUSE_MS_MIN));
  const lasting = (atMs: number, ms: number): string =>
    ms === Infinity ? 'on' : isPredicted(effect) ? `to ${timeIn(story, atMs + ms)}` : `for ${lengthText(ms)}`;
  const shown = isWhole ? others : [...others].sort((a, b) => b.forMs - a.forMs).slice(0, CAUSES_SHOWN);
  return [
    ...(fromMs - changeMs > SAME_TIME_MS ? [`from ${timeIn(story, fromMs)}`] : []),
    ...(gap === undefined ? [] : [`the cause may lie in a gap of the clone: ${gap}`]),
    ...others
      .filter((each) => shown.includes(each))
      .map(
        ({ atMs, text, forMs }) => `from ${timeIn(story, atMs)} ${lasting(atMs, forMs)}, the cause is another: ${text}`,
      ),
    ...(untilMs === null ? [] : [endText(timeIn(story, untilMs), effect)]),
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

function lengthText(ms: number): string {
  const [seconds, minutes] = [Math.round(ms / 1000), Math.round(ms / 60_000)];
  if (ms < 1000) return 'a moment';
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
