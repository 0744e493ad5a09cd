// The ways between the hosts that talked, in the terminal and in a page.

import { counted } from '@netreel/text';
import { type Way, writeQuantity } from '@netreel/views';
import { cell, htmlTable } from './html-table.js';

const LINES_MAX = 4;

const pathOf = ({ links, otherPaths }: Way): string =>
  links.reduce((text, link) => {
    const [from = '', to] = link.split(' → ');
    return to !== undefined && text.endsWith(` → ${from}`) ? `${text} → ${to}` : `${text}${text && ', '}${link}`;
  }, '') + (otherPaths === undefined ? '' : ` (some took ${counted(otherPaths, 'other path')})`);

const rateOf = ({ bitsPerSecond }: Way): string =>
  bitsPerSecond === undefined ? 'no limit' : writeQuantity(bitsPerSecond, 'bit/s');

export function describeWay(way: Way): string {
  const { from, to, delaySeconds, lossPercent, packets, drops } = way;
  const loss = lossPercent > 0 ? `, ${writeQuantity(lossPercent, '%')} loss` : '';
  const by = way.links.length > 0 ? `, by ${pathOf(way)}` : '';
  const values = `${writeQuantity(delaySeconds, 's')}, ${rateOf(way)}${loss}`;
  return `${from} to ${to}: ${values}${by}, ${drops} of ${counted(packets + drops, 'packet')} dropped`;
}

export function wayLines(ways: readonly Way[] = []): string[] {
  const lines = ways.slice(0, LINES_MAX).map((way) => `path     ${describeWay(way)}`);
  const more = ways.length - lines.length;
  return more > 0 ? [...lines, `         and ${more} more, which --html and --json list`] : lines;
}

/** `heads` name the cells that each row has before those of its way. */
export function waySection(heads: readonly string[], rows: readonly (readonly [readonly string[], Way])[]): string {
  if (rows.length === 0) return '';
  const table = htmlTable(
    [...heads, 'from', 'to', 'delay', 'narrowest rate', 'loss', 'arrived', 'dropped'],
    rows.map(([own, way]) => [
      ...own.map((text) => cell(text)),
      cell(way.from),
      cell(way.to, pathOf(way)),
      writeQuantity(way.delaySeconds, 's'),
      rateOf(way),
      writeQuantity(way.lossPercent, '%'),
      cell(writeQuantity(way.bytes, 'B'), counted(way.packets, 'packet')),
      String(way.drops),
    ]),
  );
  return `<section><h2>Paths</h2><p class="key">Between the hosts that talked. Delay and loss are the links' own,
without queues and faults.</p>${table}</section>`;
}
