// The ports that other machines reach, as text, with those that the internet reaches first.

import { type ReachCell, type ReachMatrix, isExposed, portLabel } from '@netreel/reach';
import { columns } from '@netreel/reports';

const portOf = ({ to, port, protocol }: ReachCell): string => `${to} ${port}/${protocol}`;

export function exposureText({ cells }: ReachMatrix): string {
  // A port that small packets reach is exposed, even if whole connections fail.
  const own = cells
    .filter(({ to }) => to !== 'outside')
    .map((cell) => (isExposed(cell) ? { ...cell, state: 'open' as const } : cell));
  const shown = own.filter(({ state }) => state !== 'closed');
  const rows = new Map<string, string[]>();
  for (const cell of [...shown].sort((a, b) => Number(b.from === 'outside') - Number(a.from === 'outside'))) {
    const row = [cell.to, portLabel(cell), cell.state];
    const known = rows.get(row.join(' '));
    if (known === undefined) rows.set(row.join(' '), [...row, cell.probes[0]!.address, cell.from]);
    else known[4] += `, ${cell.from}`;
  }
  const count = (state?: string): number =>
    new Set(own.filter((cell) => (state ?? cell.state) === cell.state).map(portOf)).size;
  const reasons = new Set(shown.filter(({ state }) => state === 'unknown').map(({ probes }) => probes[0]!.decidedBy));
  const open = count('open');
  const unknown = new Set(shown.map(portOf)).size - open;
  const summary =
    unknown === 0
      ? `${open} of ${count()} listening ports are open to other machines`
      : `Listening ports for other machines: ${open} open, ${count() - open - unknown} closed, ${unknown} unknown`;
  return [
    rows.size === 0 ? '' : columns([['TO', 'PORT', 'STATE', 'ADDRESS', 'FROM'], ...rows.values()]),
    ...[...reasons].map((reason) => `? ${reason}\n`),
    `${summary}; --to NAME shows the rules\n`,
  ].join('');
}
