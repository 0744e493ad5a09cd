// What the key `measure` may say.

import { readShare, readWhole } from '@netreel/text';
import { METERS } from '@netreel/views';
import { z } from 'zod';
import { duration, names, textMatch, word } from '../values.js';
import { SOURCES } from './sources.js';

const MEASURES_MAX = 200;

const quorum = word.transform((given, context) => {
  const text = given.trim().toLowerCase() === 'all' ? '100%' : given;
  const value = text.includes('%') ? readShare(text) : readWhole(text);
  if (typeof value === 'number' && value > 0) return text.includes('%') ? { sharePpm: value } : { count: value };
  context.addIssue({ code: 'custom', message: 'expected all, a share such as 90%, or a number of containers' });
  return z.NEVER;
});

export const markerShape = z.strictObject({
  fault: word.optional().describe('The fault with this id begins'),
  lifted: word.optional().describe('The fault with this id ends'),
  step: word.optional().describe('The step with this title or number begins'),
  ended: word.optional().describe('That step ends'),
  phase: word.optional().describe('This phase begins'),
  log: textMatch.optional().describe('A container logs this text or /regular expression/'),
  of: names.optional().describe('With log: only these containers or services; a final * stands for any ending'),
  by: quorum.optional().describe('With log and of: all, a share or a number of them have logged it (default: one)'),
  started: word.optional().describe('This container, or one of this service, starts'),
  died: word.optional().describe('It ends'),
  healthy: word.optional().describe('It becomes healthy'),
  unhealthy: word.optional().describe('It becomes unhealthy'),
  success: word.optional().describe('This workload gets an answer to a new request'),
  failure: word.optional().describe('This workload sends a request that fails'),
});

const marker = duration.or(markerShape).optional();

const sourceKeys = Object.fromEntries(
  [...SOURCES].flatMap(([key, { value, parameters = {} }]) =>
    Object.entries({ [key]: value, ...parameters }).map(([name, shape]) => [name, shape.optional()]),
  ),
);

const figures = Object.entries(METERS).flatMap(([kind, meter]) =>
  'units' in meter ? `of ${kind}: ${Object.keys(meter.units).join(', ')}` : [],
);

export const measureShape = z.strictObject({
  // Only a source's row reads its keys, so the type leaves them out.
  ...(sourceKeys as Record<never, never>),
  'take': word.optional().describe(['The figure, such as p50 or mean', ...figures].join('; ')),
  'label': word.optional().describe('Stands for the name on axes, and in headings and legends'),
  'plot': word.optional().describe('Measures with the same title here share a plot'),
  'during': word.optional().describe('Only while this phase lasts'),
  'from': marker.describe('Only from this time or event on'),
  'until': marker.describe('Only before this time or event. Without a source, the measure is the time until then'),
  'every': duration
    .refine((ns) => ns > 0, 'expected more than 0s')
    .optional()
    .describe('Makes a series, with a value for each interval of this length'),
  'relative-to': word
    .optional()
    .describe('A sweep adds the ratio to its first point (first), or to the first value of this variable'),
  'at-least': word.optional().describe('The run fails if a value is lower, or missing'),
  'at-most': word.optional().describe('The run fails if a value is higher, or missing'),
});

export type MeasureShape = z.output<typeof measureShape>;

export const measuresShape = z
  .record(z.string(), measureShape)
  .refine((all) => Object.keys(all).length <= MEASURES_MAX, `a scenario has at most ${MEASURES_MAX} measures`);
