// The story of a replay as text.

import type { Story, StoryEffect } from '@netreel/sim';
import { counted } from '@netreel/text';
import { timeOfDay } from '../time-of-day.js';
import { visible } from '../visible.js';

const MARKS = { broken: '✗', unknown: '?', exposed: '!' } as const;
const CAUSES_SHOWN = 3;

/** `isWhole` adds the changes without effects, and names every connection. */
export function storyLines(story: Story, isWhole: boolean, gaps: number): string[] {
  const shown = story.entries.filter(({ effects }) => isWhole || effects.length > 0);
  const hidden = story.entries.slice(1).filter(({ effects }) => !isWhole && effects.length === 0).length;
  const lines = shown.flatMap(({ atMs, change, effects }) => {
    const time = timeIn(story, atMs);
    const below = effects.flatMap((effect) => [
      effectText(effect, atMs),
      ...(isWhole ? effect.connections.slice(1).map((each) => `  also ${each}`) : []),
      ...endLines(story, effect).map((line) => `  ${line}`),
    ]);
    return [`${time}  ${change}`, ...below.map((line) => `${' '.repeat(time.length)}  ${line}`)];
  });
  return [
    ...lines,
    ...(lines.length > 0 ? [''] : []),
    `${verdictOf(story, gaps).text} between ${timeIn(story, story.fromMs)} and ${timeIn(story, story.toMs)}; `
      + `${counted(story.connections, 'connection')} traced.`
      + (hidden > 0 ? ` --all lists ${counted(hidden, 'more change')}.` : ''),
    ...(story.entries.some(({ effects }) => effects.some(({ kind }) => kind === 'broken')) ? [] : coverageLines(story)),
  ].map((line) => visible(line.replaceAll('\n', ' ')));
}

export const coverageLines = ({ watched = [], unwatched = [], fromMs, toMs }: Story): string[] => [
  ...(watched.length > 0 ? [`Watched for ${lengthText(toMs - fromMs)}: ${watched.join(', ')}.`] : []),
  ...(unwatched.length > 0 ? [`Not watched: ${unwatched.join('; ')}.`] : []),
];

export const timeIn = ({ fromMs, toMs }: Story, ms: number): string => timeOfDay(ms, [fromMs, toMs]);

/** Only a whole story, without gaps and unknown parts, says that nothing broke. */
export function verdictOf(
  { entries, connections, isPartial }: Story,
  gaps: number,
): { state: 'held' | 'failed' | 'unknown'; text: string } {
  const effects = entries.flatMap((entry) => entry.effects);
  const countOf = (wanted: StoryEffect['kind']): number => effects.filter(({ kind }) => kind === wanted).length;
  const [broken, unknown, exposed] = [countOf('broken'), countOf('unknown'), countOf('exposed')];
  const isSure = connections > 0 && unknown + gaps === 0 && !isPartial;
  const parts = [
    broken > 0 ? counted(broken, 'outage') : isSure ? 'Nothing broke' : 'No outage found',
    exposed > 0 && `${counted(exposed, 'opening')} to outside`,
    unknown > 0 && counted(unknown, 'unknown period'),
    gaps > 0 && counted(gaps, 'gap'),
  ];
  return {
    state: broken + exposed > 0 ? 'failed' : isSure ? 'held' : 'unknown',
    text: parts.filter(Boolean).join(', '),
  };
}

const subjectOf = ({ connections: [first = '', ...others] }: StoryEffect): string =>
  others.length === 0 ? first : `${first} and ${others.length} more`;

export function effectText(effect: StoryEffect, atMs: number): string {
  const { kind, connections, cause, untilMs } = effect;
  const head = `${MARKS[kind]} ${subjectOf(effect)}`;
  const lasting = untilMs === null ? 'since then' : `for ${lengthText(untilMs - atMs)}`;
  if (connections.length === 0) return `${MARKS[kind]} ${cause}, ${lasting}`;
  if (kind !== 'exposed') return `${head}, ${lasting}: ${cause}`;
  const [one, several] = untilMs === null ? ['is', 'are'] : ['was', 'were'];
  return `${head} ${connections.length > 1 ? several : one} open to outside ${lasting}`;
}

export function endLines(story: Story, { untilMs, endedBy, laterCauses = [] }: StoryEffect): string[] {
  const skipped = laterCauses.length - CAUSES_SHOWN;
  return [
    ...(skipped > 0 ? [`after ${counted(skipped, 'further cause')}, which --json has:`] : []),
    ...laterCauses
      .slice(-CAUSES_SHOWN)
      .map(({ atMs, text }) => `from ${timeIn(story, atMs)} on, the cause is another: ${text}`),
    ...(untilMs !== null && endedBy ? [`until ${timeIn(story, untilMs)}: ${endedBy}`] : []),
  ];
}

function lengthText(ms: number): string {
  const [seconds, minutes] = [Math.round(ms / 1000), Math.round(ms / 60_000)];
  if (ms < 1000) return 'less than 1 s';
  if (seconds < 120) return `${seconds} s`;
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
