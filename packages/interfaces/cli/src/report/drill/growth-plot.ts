// What grows in a soak, as a picture.

import { type Plot, plotAmount, writeLength } from '@netreel/drill';
import { escaped } from '@netreel/reports';
import { visible } from '@netreel/text';

const SIZE = { width: 640, height: 170 } as const;
const AREA = { left: 58, right: 620, top: 12, bottom: 146 } as const;

export const PLOT_STYLE = `
.plot { max-width: ${SIZE.width}px; margin: 6px 0; } .plot svg { display: block; width: 100%; }
.plot text { fill: var(--muted); font-size: 12px; } .plot path { fill: none; stroke: var(--line); }
.plot .burst { stroke: var(--muted); stroke-dasharray: 2 4; }
.plot polyline { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; }
`;

export function growthPlot(plot: Plot): string {
  const { label, points, lengthNs, burstsNs } = plot;
  const { left, right, top, bottom } = AREA;
  const most = Math.max(...points.map(([, value]) => value));
  const x = (ns: number): string => (left + ((right - left) * ns) / lengthNs).toFixed(1);
  const y = (value: number): string => (bottom - ((bottom - top) * value) / most).toFixed(1);
  const levels = [0, most].map(
    (value) =>
      `<path d="M${left} ${y(value)}H${right}"/>`
      + `<text x="${left - 8}" y="${y(value)}" dy="4" text-anchor="end">${value && plotAmount(plot, value)}</text>`,
  );
  const times = [0, lengthNs / 2, lengthNs].map(
    (ns) => `<text x="${x(ns)}" y="${bottom + 18}" text-anchor="middle">${ns && writeLength(ns)}</text>`,
  );
  const bursts = burstsNs.map((ns) => `<path class="burst" d="M${x(ns)} ${top}V${bottom}"/>`);
  const name = escaped(visible(label));
  return `<figure class="plot">
<svg viewBox="0 0 ${SIZE.width} ${SIZE.height}" role="img" aria-label="${name} over time">
${[...levels, ...times, ...bursts].join('')}
<polyline points="${points.map(([ns, value]) => `${x(ns)},${y(value)}`).join(' ')}"/></svg>
<figcaption>The ${name}. Each dotted line is a burst of requests.</figcaption></figure>`;
}
