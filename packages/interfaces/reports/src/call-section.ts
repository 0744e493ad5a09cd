// The table of calls in a run's page.

import type { CallProtocol } from '@netreel/host';
import { type CallRow, writeQuantity } from '@netreel/views';
import { cell, htmlTable } from './html-table.js';

const REMARKS: Partial<Record<CallProtocol, string>> = {
  tls: 'TLS hides the calls, so a write and the reads after it count as one',
  other: 'an unknown protocol, so a write and the reads after it count as one',
  redis: 'Redis',
  postgres: 'PostgreSQL',
};

export function callSection(rows: readonly CallRow[] = []): string {
  const cells = rows.map(({ from, to, protocol, route, calls, failures, latencySeconds }) => {
    const failed = Object.entries(failures);
    const count = failed.reduce((sum, [, each]) => sum + each, 0);
    return [
      cell(from),
      cell(to),
      `<span class="request">${cell(route, REMARKS[protocol])}</span>`,
      String(calls),
      cell(String(count), failed.map(([result, each]) => `${each} × ${result}`).join(', ')),
      ...(['p50', 'p99', 'max'] as const).map((name) =>
        latencySeconds ? writeQuantity(latencySeconds[name], 's') : '',
      ),
    ];
  });
  const table = htmlTable(['from', 'to', 'request', 'calls', 'failed', 'p50', 'p99', 'max'], cells);
  return table && `<section><h2>Calls</h2>${table}</section>`;
}
