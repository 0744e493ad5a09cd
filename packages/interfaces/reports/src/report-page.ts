// The frame of the reports of a run, a search and a sweep.

import { THEME } from '@netreel/console';
import type { Outcome } from '@netreel/lab';
import { escaped } from './markup.js';
import { htmlPage } from './page.js';
import { FIGURE_STYLE, SAVE_SCRIPT } from './plot/figures.js';
import { STYLE } from './style.js';

const THEME_SCRIPT = `<script>
document.documentElement.dataset.theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
</script>`;

interface Heading {
  readonly kind: string;
  readonly name: string;
  readonly state: Outcome['verdict'] | 'undecided' | 'unknown';
  readonly verdict: string;
  /** They follow the first plot, so the verdict links to them. */
  readonly hasCaveats?: boolean;
  readonly table: Readonly<Record<string, string | number>>;
}

/** `scripts` are those of an embedded console, which chooses the theme itself. */
export function reportPage(heading: Heading, main: string, scripts = THEME_SCRIPT): string {
  const { kind, name, state, verdict, hasCaveats, table } = heading;
  return htmlPage(
    `${name}: ${verdict}`,
    THEME + STYLE + FIGURE_STYLE,
    `<header>
<p class="eyebrow">Netreel ${kind}</p>
<h1>${escaped(name)}</h1>
<p class="verdict ${state}">${verdict}${hasCaveats ? ' <a href="#caveats">with warnings</a>' : ''}</p>
<dl>${facts(table)}</dl>
</header>
<main>${main}</main>
${SAVE_SCRIPT}${scripts}`,
  );
}

function facts(table: Heading['table']): string {
  return Object.entries(table)
    .map(([term, value]) => `<div><dt>${term}</dt><dd>${escaped(String(value))}</dd></div>`)
    .join('\n');
}
