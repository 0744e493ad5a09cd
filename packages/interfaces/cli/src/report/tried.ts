// What the steps of --try open and close, as text.

import { type ReachChange, listOf, portLabel } from '@netreel/reach';

export interface Tried {
  /** The runs without and with the steps. */
  readonly before: string;
  readonly after: string;
  readonly steps: readonly string[];
  /** The last lines of each step's output. */
  readonly printed: readonly string[];
  readonly changes: readonly ReachChange[];
  /** Of SSH and the swarm's ports. */
  readonly warnings: readonly string[];
  readonly caveats: readonly string[];
}

const VERBS = { open: 'opens', closed: 'closes', absent: 'closes', unknown: 'unknown' } as const;

export const noteLines = (caveats: readonly string[]): string => caveats.map((text) => `  note   ${text}\n`).join('');

export function triedText({ steps, printed, changes, warnings, caveats }: Tried): string {
  const senders = new Map<string, string[]>();
  // A survey lists the machines last, and they matter most.
  for (const { after, cell } of [...changes].reverse()) {
    const line = `${VERBS[after].padEnd(6)} ${cell.to} ${portLabel(cell)}`;
    senders.set(line, [...(senders.get(line) ?? []), cell.from]);
  }
  const lines = [...senders].map(([line, names]) => `  ${line} for ${listOf(names, 5)}`).sort();
  return [
    ...warnings.map((warning) => `! ${warning}`),
    ...steps.map((step) => `Trial: ${step}`),
    ...printed.map((line) => `  | ${line}`),
    ...(lines.length === 0 ? ['  No listening port opens or closes.'] : lines),
    noteLines(caveats),
  ].join('\n');
}
