// Workloads and how well they have to be answered, as a scenario writes them.

import { HOUR, MINUTE, SECOND, writeDuration } from '@netreel/sim';
import { PERCENTILES, type Percentile } from '@netreel/views';
import type { Availability, CommandStep } from '@netreel/world';
import { z } from 'zod';
import { readRate } from './spelling.js';
import { duration, share, text, word } from './values.js';

const latency = duration.optional().describe('Highest allowed latency at this percentile');

export const workloadShape = z.strictObject({
  name: z.string().regex(/^[a-z][\w-]*$/i, 'a workload name consists of letters, digits and dashes')
    .describe('Name that availability refers to'),
  from: word.describe('The container or host that sends the requests'),
  to: z.string().regex(/^(http:\/\/|tcp:\/\/[^/]+:\d+)[^\s'"]*$/,
    'expected a target, such as http://web/ or tcp://redis:6379').describe('http://web/ or tcp://redis:6379'),
  rate: z.string().transform((given, context) => {
    const rate = readRate(given);
    if (rate !== undefined) return rate;
    context.addIssue({ code: 'custom',
      message: `expected a request rate, such as 50/s, not ${JSON.stringify(given)}` });
    return z.NEVER;
  }).default('10/s').describe('Requests per second (/s), minute (/m) or hour (/h) (default: 10/s)'),
  for: duration.refine((ns) => ns > 0, 'expected a positive time, such as 30s').describe('How long requests are sent'),
  timeout: duration.refine((ns) => ns > 0, 'expected a positive time, such as 1s').default(1_000_000_000)
    .describe('How long each request may take (default: 1s)'),
  send: text.refine((line) => !line.includes('\n'), 'one line, without a line break').optional()
    .describe('For tcp: a line to send; any reply counts as success'),
});

export const availabilityShape = z.strictObject({
  of: text.describe('Name of a workload'),
  atLeast: share.default(1_000_000).describe('Share of requests that must succeed (default: 100%)'),
  p50: latency, p90: latency, p95: latency, p99: latency, max: latency,
  during: text.optional().describe('Only while this phase lasts'),
  from: duration.optional().describe('Count only requests from this time on'),
  until: duration.optional().describe('Count only requests before this time'),
});

/** As many as the program `load` sends at a time. */
export const REQUESTS_MAX = 50_000;
const RATE_UNITS: Readonly<Record<string, number>> = { s: SECOND, m: MINUTE, h: HOUR };

export function requestsOf({ rate, for: lastsNs }: z.output<typeof workloadShape>): number {
  const [count, unit] = rate.split('/') as [string, string];
  return Math.floor(lastsNs / Math.floor(RATE_UNITS[unit]! / Number(count)));
}

/** The command line of a workload. */
export function commandOf({ to, rate, for: lastsNs, timeout, send }: z.output<typeof workloadShape>): string {
  const line = send === undefined ? '' : ` --send ${inQuotes(send)}`;
  const address = /[&;()<>|$`*?\\#~]/.test(to) ? inQuotes(to) : to;
  const [lasts, patience] = [lastsNs, timeout].map(writeDuration);
  return `load --json --rate ${rate} --for ${lasts} --timeout ${patience}${line} ${address}`;
}

/** A text as one word of a shell. */
const inQuotes = (given: string): string => `'${given.replaceAll("'", "'\\''")}'`;

/** It goes on beside the steps, and has to come to its end. */
export function workloadStep(workload: z.output<typeof workloadShape>, host: string, container: string):
  Omit<CommandStep, 'line' | 'title'> {
  const command = commandOf(workload);
  return { kind: 'command', host, command: container === '' ? command : `docker exec ${container} ${command}`,
    background: true, expect: {}, workload: { name: workload.name, lastsNs: workload.for } };
}

export function availabilityOf({ of, atLeast, during, from, until, ...given }: z.output<typeof availabilityShape>):
  Availability {
  const mostNs = (Object.keys(PERCENTILES) as Percentile[])
    .flatMap((name) => (given[name] === undefined ? [] : [[name, given[name]] as const]));
  return { of, atLeastPpm: atLeast, mostNs: Object.fromEntries(mostNs), ...(during === undefined ? {} : { during }),
    ...(from === undefined ? {} : { from }), ...(until === undefined ? {} : { until }) };
}
