// A history as a run carries it in place of its file. proto/README.md describes the form.

import { type HistoryPath, type NetworkHistory, type PackedSeries, packSeries, unpackSeries } from '@netreel/host';
import { TableError } from './table.js';

const FORMAT = 1;
const START = '{"netreel-history":';

interface Carried extends Omit<NetworkHistory, 'paths'> {
  readonly 'netreel-history': number;
  readonly 'paths': readonly (PackedSeries & Pick<HistoryPath, 'from' | 'to' | 'sampling'>)[];
}

export const isCarried = (text: string): boolean => text.startsWith(START);

export function carriedText(history: NetworkHistory): string {
  const paths = history.paths.map(({ from, to, sampling, ...series }) => ({
    from,
    to,
    ...packSeries(series),
    ...(sampling && { sampling }),
  }));
  return JSON.stringify({ 'netreel-history': FORMAT, ...history, paths } satisfies Carried);
}

/** Throws a TableError. */
export function readCarried(text: string): NetworkHistory {
  try {
    const { 'netreel-history': format, paths, ...rest } = JSON.parse(text) as Carried;
    if (format <= FORMAT)
      return {
        ...rest,
        paths: paths.map(({ from, to, sampling, ...series }) => ({
          from,
          to,
          ...unpackSeries(series),
          ...(sampling && { sampling }),
        })),
      };
  } catch (error) {
    throw new TableError(`this stored history is damaged: ${(error as Error).message}`);
  }
  throw new TableError('a later release of Netreel has stored this history');
}
