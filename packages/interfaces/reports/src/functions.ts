// The functions that a search has run, as lines that a person reads.

import type { Share } from '@netreel/explore';
import { counted } from '@netreel/text';
import type { CoverageResult } from '@netreel/requests';

const SHOWN = { files: 6, units: 8 } as const;

export function functionLines({ files, uncounted, neverRan }: CoverageResult): string[] {
  const shown = files.slice(0, SHOWN.files).flatMap((each, place) => [
    `  ${shareText(each)} ${each.file}`,
    ...(place > 0 ? [] : each.units)
      .filter(({ ran }) => ran > 0)
      .sort((a, b) => b.ran - a.ran)
      .slice(0, SHOWN.units)
      .map((unit) => `  ${shareText(unit)}   ${unit.name}`),
  ]);
  const more = files.length - SHOWN.files;
  return [
    ...(files.length === 0
      ? ['! --coverage has no effect: no program of a real image ran whose functions can be counted']
      : [
          'Functions that ran:',
          ...shown,
          ...(more > 0 ? [`  and those of ${counted(more, 'further file')}`] : []),
          `  those that never ran: ${neverRan!}`,
        ]),
    ...uncounted.map((file) => `! --coverage does not count ${file}: it has no table of its functions`),
  ];
}

function shareText({ ran, functions }: Share): string {
  return `${String(Math.floor((100 * ran) / functions)).padStart(3)} % ${`${ran} of ${functions}`.padStart(16)} `;
}
