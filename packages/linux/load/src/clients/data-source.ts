// Says where a workload finds its data, so that its judge can tell which other steps use the same data.

import { type DataSource, wordsOf } from '@netreel/checkers';
import { type ClientsPlan, FINAL_READ, type Transport } from './plan.js';

/** `place` is where the clients run; undefined for a test's own process. */
export function dataSourceOf({ operations, targets, recoverNs }: ClientsPlan, place: string | undefined): DataSource {
  const read = operations.find(({ type }) => type === 'read');
  if (read === undefined || place === undefined) return { recoverNs };
  const texts = operations
    .filter(({ type }) => type !== 'leader' && type !== FINAL_READ)
    .map(({ transport }) => wordsOf(textOf(transport)));
  // The program and the server come first in a line, so the last word that all operations share names the data.
  const name = wordsOf(textOf(read.transport))
    .filter((word) => texts.every((words) => words.includes(word)))
    .at(-1);
  return { identity: JSON.stringify([place, targets, read.transport]), ...(name && { name }), recoverNs };
}

function textOf(transport: Transport): string {
  if (transport.kind === 'transaction') return transport.append.transport.line;
  return 'line' in transport ? transport.line : transport.kind === 'http' ? transport.url : '';
}
