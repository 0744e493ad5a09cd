// The story of a replay as one page that needs no other file.

import { type Generated, flawsOf } from '@netreel/clone';
import type { Story } from '@netreel/sim';
import { counted } from '@netreel/text';
import { cell, escaped, htmlTable, reportPage } from '@netreel/reports';
import { detailLines, effectText } from '@netreel/views';
import { dayOf, timeOfDay, withLocalTimes } from '../time-of-day.js';
import { NOTHING_WATCHED, coverageLines, timeIn, verdictOf } from './text.js';
import { storySvg } from './timeline.js';

export function storyPage(story: Story, report: Generated['report']): string {
  const { fromMs, toMs, connections, entries } = story;
  const { state, text } = verdictOf(story, report.gaps.length);
  const table = {
    'From': `${dayOf(fromMs)} ${timeOfDay(fromMs)}`,
    'To': `${dayOf(toMs)} ${timeOfDay(toMs)}`,
    'Time zone': new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'local',
    'Connections traced': connections,
  };
  const local = (line: string): string => withLocalTimes(line, [fromMs, toMs]);
  const changes = entries.map(({ atMs, change }) => [timeIn(story, atMs), cell(change)]);
  return reportPage(
    { kind: 'replay', name: `Recording of ${dayOf(fromMs)}`, state, verdict: text, table },
    `<div class="story">${[
      section('Timeline', storySvg(story)),
      list(story.isWatched === false ? [NOTHING_WATCHED] : [], 'caveats'),
      section('What happened', entries.map((entry, place) => entryHtml(story, entry, place)).join('')),
      section('Coverage', list(coverageLines(story), 'caveats')),
      section('Limits of the replay', list(report.gaps.map(local), 'caveats')),
      section('Where the replay differs from the recording', list(flawsOf(report).map(local), 'caveats')),
      section('Not seen', list(['files and programs', ...report.unseen], 'caveats')),
      section('All changes', htmlTable(['Time', 'Change'], changes)),
    ].join('\n')}</div>`,
  );
}

const section = (title: string, html: string): string => html && `<h2>${title}</h2>${html}`;

const list = (texts: readonly string[], style: string): string =>
  texts.length === 0 ? '' : `<ul class="${style}">${texts.map((text) => `<li>${escaped(text)}</li>`).join('')}</ul>`;

function entryHtml(story: Story, { atMs, change, effects }: Story['entries'][number], place: number): string {
  if (effects.length === 0) return '';
  const parts = effects.map((effect) => {
    const { connections, kind } = effect;
    const summary = `<summary>${counted(connections.length, kind === 'exposed' ? 'port' : 'connection')}</summary>`;
    const all = connections.length > 1 ? `<details>${summary}${list(connections, 'checks')}</details>` : '';
    const details = detailLines(effect, atMs, (ms) => timeIn(story, ms));
    return `<p>${cell(effectText(effect, atMs, story.fromMs), ...details)}</p>${all}`;
  });
  const style = effects.some(({ kind }) => kind === 'broken') ? 'failure' : 'failure warning';
  const heading = `<h3><time>${timeIn(story, atMs)}</time> ${escaped(change)}</h3>`;
  return `<section class="${style}" id="change-${place}">${heading}${parts.join('')}</section>\n`;
}
