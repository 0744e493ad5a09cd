// Each request of each workload of each run as a row of CSV.

import { SECOND } from '@netreel/sim';
import type { RequestLog } from '@netreel/views';
import { BYTE_ORDER_MARK, type CsvRow, csvCells, csvText, needsByteOrderMark, pointColumns } from './csv.js';

const ROWS_MAX = 10_000_000;

/** The file is larger than a string may be. `notes` say what it leaves out. */
export function requestsCsv(rows: readonly CsvRow[], rowsMax = ROWS_MAX): { data: Buffer; notes: string[] } {
  const columns = pointColumns(rows);
  const heads = [...columns.map(([name]) => name), 'seed', 'workload', 'time_s', 'latency_s', 'result', 'attempts'];
  const header = csvText(heads, []);
  const parts: Buffer[] = [];
  const notes = new Set<string>();
  let hasOtherCharacters = false;
  let count = 0;
  for (const row of rows) {
    for (const { workload, log } of row.requests ?? []) {
      if ('missing' in log) {
        notes.add(`lacks a run of ${workload}: ${log.missing}`);
        continue;
      }
      count += log.dueNs.length;
      if (count > rowsMax) continue;
      const text = linesOf(csvCells([...columns.map(([, cellOf]) => cellOf(row)), row.seed, workload]), log);
      hasOtherCharacters ||= needsByteOrderMark(text);
      parts.push(Buffer.from(text));
    }
  }
  if (count > rowsMax) notes.add(`lacks the last runs, since it holds at most ${rowsMax} of the ${count} requests`);
  if (count === 0) notes.add('has no rows, because no workload sent a request');
  const mark = hasOtherCharacters && !header.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  return { data: Buffer.concat([Buffer.from(mark + header), ...parts]), notes: [...notes] };
}

function linesOf(head: string, { dueNs, latencyNs, results, resultNames, attempts }: RequestLog): string {
  return Array.from(dueNs, (at, place) => {
    const cells = [at / SECOND, latencyNs[place]! / SECOND, resultNames[results[place]!], attempts[place]];
    return `${head},${csvCells(cells)}\n`;
  }).join('');
}
