// Scalars as Go's YAML library reads them.

import type { Tags } from 'yaml';

/** Numbers that only Go's library takes for such. */
const INTEGER = { tag: 'tag:yaml.org,2002:int', default: true,
  test: /^[-+]?(?:0b[01_]+|0[0-7_]+|[1-9]\d*_[\d_]*)$/, resolve: (text: string): number => {
    const [, sign, base, digits = ''] = /^([-+]?)(0b|0)?(.*)$/.exec(text.replaceAll('_', ''))!;
    return (sign === '-' ? -1 : 1) * parseInt(digits, base === undefined ? 10 : base === '0b' ? 2 : 8);
  } } as const;

/** A date is a moment there, and a text again where the client wants one. */
const DATE = { tag: 'tag:yaml.org,2002:timestamp', default: true, test: /^\d{4}-\d\d-\d\d(?:T\d\d:\d\d:\d\dZ)?$/,
  resolve: (text: string): string => `${text.slice(0, 10)} ${text.slice(11, 19) || '00:00:00'} +0000 UTC` } as const;

/** The options with which the library reads scalars as Go's does. */
export const GO_YAML = { version: '1.2', merge: true,
  customTags: (tags: Tags): Tags => [INTEGER, DATE, ...tags] } as const;
