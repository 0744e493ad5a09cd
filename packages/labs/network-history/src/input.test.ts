import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { carriedText } from './carried.js';
import { readHistoryFile, readHistoryText } from './read.js';
import { UnknownFormat } from './readers/refusals.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-input-'));
const file = join(folder, 'file');
afterAll(() => rmSync(folder, { recursive: true }));

const ROWS = 12_000;
const tableOf = (note: string): string =>
  `time (s),rtt (ms),note\r\n${Array.from({ length: ROWS }, (_, row) => `${row},${row + 0.5},${note}\r\n`).join('')}`;

it.each([
  ['plain rows', Buffer.from(tableOf('calm'))],
  ['quoted line breaks', Buffer.from(tableOf('"é\nü"'))],
  ['UTF-16', Buffer.from(`\ufeff${tableOf('ü')}`, 'utf16le')],
  ['gzip', gzipSync(tableOf(''))],
])('reads a table of many pieces with %s, and carries it', (_, bytes) => {
  writeFileSync(file, bytes);
  const history = readHistoryFile(file)!;
  const { timesNs, values } = history.paths[0]!.delayNs!;
  expect(timesNs).toHaveLength(ROWS);
  expect(timesNs.findIndex((ns, row) => ns !== row * 1e9 || values[row] !== (row + 0.5) * 1e6)).toBe(-1);
  expect(readHistoryText(carriedText(history))).toEqual(history);
});

it('counts lines across pieces', () => {
  writeFileSync(file, `${tableOf('')}99999,slow`);
  expect(() => readHistoryFile(file)).toThrow(expect.objectContaining({ line: ROWS + 2 }));
});

it('refuses a file by its size', () => {
  writeFileSync(file, '');
  truncateSync(file, 2_001_000_000);
  expect(() => readHistoryFile(file)).toThrow('2001 MB is too large for a history; the limit is 2000 MB');
});

it.each(['{"name":"a","hosts":2}', '{\n\t"steps": []\n}', 'name: a\nsteps:\n  - echo icmp_seq=1'])(
  'the scenario %j is no format of a history',
  (text) => expect(() => readHistoryText(text)).toThrow(UnknownFormat),
);
