// The trail of a harmed write as a sequence diagram, beside that of a write without the fault.

import { type TrailLine, type TrailPair, roughly } from '@netreel/drill';
import { MILLISECOND } from '@netreel/sim';
import { escaped } from '@netreel/reports';
import { visible } from '@netreel/text';

const text = (given: string): string => escaped(visible(given));

export function trailDiagrams({ usual, harmed }: TrailPair): string {
  const parties = [...new Set(['', ...[...usual, ...harmed].flatMap(({ from, to = from }) => [from, to])])];
  return (
    '<div '
    + `class="trails">${diagram('Without the fault', usual, parties)}${diagram('With it', harmed, parties)}</div>`
  );
}

/** The first column has the times. Each party has two more, with its lifeline between them. */
function diagram(caption: string, lines: readonly TrailLine[], parties: readonly string[]): string {
  const lifelineOf = (party: string): number => 2 * parties.indexOf(party) + 3;
  const heads = parties.map(
    (party) =>
      `<b style="grid-area:1/${lifelineOf(party) - 1}/2/span 2">${text(party || 'client')}</b>`
      + `<i style="grid-area:2/${lifelineOf(party)}/span ${lines.length}"></i>`,
  );
  const rows = lines.map(({ sinceNs, from, to = from, label, kind }, index) => {
    const [start, end] = [lifelineOf(from), lifelineOf(to)];
    const [look, columns] =
      kind === 'fault'
        ? ['struck', '2/-1']
        : start === end
          ? ['own', `${start - 1}/span 2`]
          : [`arrow ${kind} ${start < end ? 'right' : 'left'}`, `${start}/${end}`];
    const row = `grid-row:${index + 2}`;
    return (
      `<time style="${row}">${timeOf(sinceNs)}</time>`
      + `<span class="${look}" style="${row};grid-column:${columns}">${text(label)}</span>`
    );
  });
  return (
    `<figure><figcaption>${caption}</figcaption>`
    + `<div style="grid-template-columns:4.2em repeat(${2 * parties.length},minmax(0,1fr))">`
    + `${[...heads, ...rows].join('')}</div></figure>`
  );
}

function timeOf(ns: number): string {
  if (ns < 0) return `−${roughly(-ns)}`;
  return ns < 10 * MILLISECOND ? `${(ns / MILLISECOND).toFixed(1)}ms` : roughly(ns);
}

export const TRAIL_STYLE = `
.trails { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr));
  gap: 12px 36px; margin-top: 14px; padding-top: 12px; border-top: 1px solid var(--line); }
.trails figure { margin: 0; font-size: 12px; text-align: center; }
.trails figure > div { display: grid; row-gap: 6px; margin-top: 4px; }
.trails b { font-size: 13px; font-weight: 600; } .trails i { border-left: 1px solid var(--line); }
.trails time { grid-column: 1; align-self: end; text-align: left; color: var(--muted); }
.trails .arrow { position: relative; padding: 0 8px 1px; border-bottom: 1px solid var(--text); }
.trails .answer { border-bottom-style: dashed; }
.trails .arrow::after { content: ''; position: absolute; bottom: -4.5px; border: 4px solid transparent; }
.trails .right::after { right: -4px; border-left: 8px solid var(--text); }
.trails .left::after { left: -4px; border-right: 8px solid var(--text); }
.trails .own, .trails .struck { padding: 2px 6px; border: 1px solid var(--line); border-radius: 5px;
  background: var(--panel); }
.trails .struck { border-color: var(--bad); background: color-mix(in srgb, var(--bad) 10%, var(--panel)); }
`;
