import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OPERATION_KINDS } from '@netreel/schedules';
import { itInRelease } from '../../support/extent.js';
import { blocksOf, code, pageText } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';

const PAGE = 'docs/chaos/explore.md';
const reader = terminal();

itInRelease('the walk finds a bug, and the file that it writes fails again', async () => {
  writeFileSync(join(reader.folder, 'cluster.yaml'), blocksOf(PAGE, 'yaml cluster.yaml')[0]!);
  writeFileSync(join(reader.folder, 'counter.yaml'), blocksOf(PAGE, 'yaml counter.yaml')[0]!);
  const output = await reader.type(blocksOf(PAGE, 'sh').join(''));
  expect(output).toMatch(/✗ no-lost-writes of visits[^]*power-loss: \[host2\], unsynced: (lost|torn)/);
  expect(output).toMatch(/known bug old-service-names-stay[^]*Coverage: [1-9][^]*found something/);
  expect(output).toMatch(/found something[^]*✗ derived-state[^]*still fails[^]*100 %/);
});

it('the page lists every operation', () => {
  expect(OPERATION_KINDS.filter((kind) => !pageText(PAGE).includes(code(kind)))).toEqual([]);
});
