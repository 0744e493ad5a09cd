// The key `values`: what the series of a history measure if their names do not say it.

export const VALUES = ['rtt-s', 'rtt-ms', 'rtt-us', 'loss', 'loss-percent', 'success', 'success-percent'] as const;
export type Values = (typeof VALUES)[number];

/** The name under which a run holds a file. One file may be read in several ways. */
export const historyName = (file: string, values: Values | undefined): string =>
  values === undefined ? file : `${file} as ${values}`;

export function partsOfName(name: string): readonly [file: string, values?: Values] {
  const values = VALUES.find((each) => name.endsWith(historyName('', each)));
  return values === undefined ? [name] : [name.slice(0, -historyName('', values).length), values];
}
