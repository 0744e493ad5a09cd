// Plots in a page, each with buttons that save it and its numbers.

import { escaped } from '../markup.js';
import { DARK_COLOURS } from './colours.js';
import type { Plot } from './plot.js';

const DARK_RULES = Object.entries(DARK_COLOURS).flatMap(([light, dark]) =>
  ['fill', 'stroke'].map((paint) => `[data-theme=dark] .plots [${paint}="${light}"] { ${paint}: ${dark}; }`),
);

/** Text shrinks with its SVG. So a figure holds a second, narrow drawing, and shows it below this width. */
const WIDE_WIDTH_MIN = 580;
const NARROW_WIDTH = 356;

export const FIGURE_STYLE = `
.plots { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, ${WIDE_WIDTH_MIN + 2}px), 1fr));
  gap: 16px; margin: 16px 0; }
.plots.stacked { grid-template-columns: minmax(0, 760px); gap: 4px; }
.plots.stacked figure { position: relative; }
.plots.stacked .save { position: absolute; top: 10px; right: 0; }
.plots figure { display: grid; align-content: space-between; margin: 0; background: var(--panel);
  border: 1px solid var(--line); border-radius: 8px; overflow: hidden; break-inside: avoid;
  container-type: inline-size; }
.plots svg { display: block; width: 100%; height: auto; }
.plots svg + svg { display: none; max-width: ${1.25 * NARROW_WIDTH}px; margin: 0 auto; }
@container (width < ${WIDE_WIDTH_MIN}px) {
  .plots svg:first-child { display: none; } .plots svg + svg { display: block; }
  .plots.stacked .save { position: static; }
}
.plots .save { display: flex; justify-content: end; gap: 6px; padding: 0 10px 10px; }
.plots button { padding: 3px 9px; font: 12px system-ui, sans-serif;
  color: var(--muted); background: var(--panel); border: 1px solid var(--line); border-radius: 6px; cursor: pointer; }
.plots button:hover { color: var(--accent); border-color: var(--accent); }
@media print, (scripting: none) { .plots .save { display: none; } }
${DARK_RULES.join('\n')}
`;

export const SAVE_SCRIPT = `<script>
for (const button of document.querySelectorAll('.plots button')) button.onclick = () => {
  const { csv } = button.dataset;
  const text = csv ?? new XMLSerializer().serializeToString(button.closest('figure').querySelector('svg'));
  const href = URL.createObjectURL(new Blob([text], { type: csv ? 'text/csv' : 'image/svg+xml' }));
  Object.assign(document.createElement('a'), { href, download: button.value }).click();
};
</script>`;

/** A letter takes up to four bytes of the 255 that a file's name may have. */
const STEM_LETTERS_MAX = 60;

/** A file name for each plot, without its ending. The names differ also where case is ignored. */
export function fileStems(plots: readonly Plot[]): string[] {
  const taken = new Set<string>();
  return plots.map(({ title }) => {
    const words = title.match(/[\p{L}\p{N}]+/gu)?.join('-') ?? 'plot';
    const wanted = Array.from(words).slice(0, STEM_LETTERS_MAX).join('');
    let stem = wanted;
    for (let count = 2; taken.has(stem.toLowerCase()); count++) stem = `${wanted}-${count}`;
    taken.add(stem.toLowerCase());
    return stem;
  });
}

/** A page without plots does not load the plotting library. */
export async function figures(plots: readonly Plot[]): Promise<string> {
  if (plots.length === 0) return '';
  const { plotSvg } = await import('./svg.js');
  const stems = fileStems(plots);
  const drawn = plots.map((plot, place) => {
    const file = stems[place]!;
    const csv = plot.csv && `<button value="${file}.csv" data-csv="${escaped(plot.csv)}">Save CSV</button>`;
    return `<figure aria-label="${escaped(plot.title)}">${plotSvg(plot)}${plotSvg(plot, NARROW_WIDTH)}
<div class="save">${csv ?? ''}<button value="${file}.svg">Save SVG</button></div></figure>`;
  });
  return `<div class="plots${plots[0]!.isStacked ? ' stacked' : ''}">${drawn.join('\n')}</div>`;
}
