// What grows in a soak, as a picture.

import { type Plot, plotAmount, writeLength } from '@netreel/drill';
import { escaped } from '@netreel/reports';
import { visible } from '@netreel/text';

export const PLOT_STYLE = `
.plot { max-width: 640px; margin: 6px 0; } .plot svg { overflow: visible; }
.plot > svg { display: block; width: calc(100% - 78px); height: 134px; margin: 12px 20px 24px 58px; }
.plot text { fill: var(--muted); font-size: 12px; } .plot path { fill: none; stroke: var(--line); }
.plot :is(path, polyline) { vector-effect: non-scaling-stroke; }
.plot .burst { stroke: var(--muted); stroke-dasharray: 2 4; }
.plot polyline { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; }
`;

/** Places are percentages, so that only the lines stretch with the page, and the text keeps its size. */
export function growthPlot(plot: Plot): string {
  const { label, points, lengthNs, burstsNs } = plot;
  const most = Math.max(...points.map(([, value]) => value));
  const x = (ns: number): string => ((100 * ns) / lengthNs).toFixed(2);
  const y = (value: number): string => (100 - (100 * value) / most).toFixed(2);
  const levels = [0, most].map(
    (value) => `<text x="-8" y="${y(value)}%" dy="4" text-anchor="end">${value && plotAmount(plot, value)}</text>`,
  );
  const times = [0, lengthNs / 2, lengthNs].map(
    (ns) => `<text x="${x(ns)}%" y="100%" dy="18" text-anchor="middle">${ns && writeLength(ns)}</text>`,
  );
  const bursts = burstsNs.map((ns) => `<path class="burst" d="M${x(ns)} 0V100"/>`);
  const name = escaped(visible(label));
  return `<figure class="plot">
<svg role="img" aria-label="${name} over time">${[...levels, ...times].join('')}
<svg viewBox="0 0 100 100" preserveAspectRatio="none"><path d="M0 0H100M0 100H100"/>${bursts.join('')}
<polyline points="${points.map(([ns, value]) => `${x(ns)},${y(value)}`).join(' ')}"/></svg></svg>
<figcaption>The ${name}. Each dotted line is a burst of requests.</figcaption></figure>`;
}
