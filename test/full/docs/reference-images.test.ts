import { STAND_INS, registryImages, splitReference } from '@netreel/engine';
import { code, expectGenerated, table } from '../../support/markdown.js';

const codes = (texts: readonly string[] = []): string => texts.map(code).join(', ');
const ports = (list: readonly string[] = []): string => list.join(', ').replaceAll('/tcp', '');

function simulated(): string {
  const tags = registryImages()
    .flatMap((row) => row.tags)
    .map(splitReference);
  return table(
    ['Image', 'Listed tags, without variants such as `-alpine`'],
    [...new Set(tags.map(({ repository }) => repository))].sort().map((name) => [
      code(name),
      tags
        .filter(({ repository, tag }) => repository === name && !tag.includes('-'))
        .map(({ tag }) => tag)
        .join(', '),
    ]),
  );
}

function standIns(): string {
  return table(
    ['Image', 'Ports', 'Volumes', 'Variants', 'Metadata from'],
    STAND_INS.map((entry) => [
      codes(entry.names),
      ports(entry.expose),
      codes(entry.volumes),
      codes(entry.variants?.map(({ tags }) => tags)),
      `[${entry.source}](https://github.com/${entry.source})`,
    ]),
  );
}

test('docs/reference/images.md lists the catalogue', () => {
  expectGenerated(
    'docs/reference/images.md',
    ['## Simulated images', simulated(), '## Stand-ins of the catalogue', standIns()].join('\n\n'),
  );
});
