// The rows of the fault kinds that act on the calls of containers' programs. They join the table of faults/kinds.ts.

import type { ProgramChoices } from '@netreel/schedules';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { z } from 'zod';
import { type FaultOptions, count, faultDuration } from './keys.js';
import { type ProgramPatternRow, perContainer, row } from './row.js';
import { names, oneOf, requestPattern, share, whole } from '../values.js';

const SLOW_PROGRAM_NS = 50 * MILLISECOND;
const LONGEST_STALL_NS = 50 * MILLISECOND;
const SLOW_SYNC_NS = SECOND;
const SLOW_START_NS = 2 * SECOND;
export const SLOW_ANSWER_NS = 2 * SECOND;

const onStreams = (action: 'cut' | 'slice' | 'join', value: z.ZodType<number>, example: string, description: string) =>
  row({
    scope: 'host',
    family: action === 'cut' ? 'network' : 'reads',
    description,
    value,
    example,
    needsContainer: true,
    selectors: ['from', 'container', 'port', ...(action === 'cut' ? (['direction', 'times'] as const) : [])],
    rules: (amount, { container: containers = [], port: ports = [], direction = 'both' }: FaultOptions) =>
      perContainer(action, containers, (container) => ({
        kind: 'stream',
        container,
        action,
        amount,
        ports,
        direction,
      })),
  });

const onRoute = (
  traits: Pick<ProgramPatternRow, 'name' | 'rank' | 'description' | 'weight'>,
  keysOf: (choices: ProgramChoices) => object,
): ProgramPatternRow => ({
  ...traits,
  hitsRoute: true,
  needs: ['a service that another calls by HTTP', ({ targets }) => targets.some(({ routes }) => routes !== undefined)],
  drawFor: (choices) => ({
    ...keysOf(choices),
    container: choices.target.name,
    request: choices.pick(choices.target.routes!),
  }),
});

/** By their keys. */
export const PROGRAM_FAULTS = {
  'reset': row({
    scope: 'host',
    family: 'network',
    description: 'Reset the open TCP connections of these containers or services; port narrows it',
    value: names,
    names: 'containers',
    example: 'web',
    parameters: ['every'],
    selectors: ['from', 'port'],
    rules: (containers, { every = 0, port: ports = [] }) =>
      perContainer('reset', containers, (container) => ({
        kind: 'container',
        container,
        action: 'reset',
        everyNs: every,
        ports,
      })),
  }),
  'cut': onStreams(
    'cut',
    count,
    '100',
    'Reset each TCP connection of container when more than so many bytes would pass in one direction',
  ),
  'slice': onStreams('slice', count, '1', 'Let the TCP reads of container return at most so many bytes'),
  'join': onStreams(
    'join',
    faultDuration.refine((ns) => ns > 0, 'the time must be above zero'),
    '50ms',
    'Hold back what container receives by TCP for this long, so that one read returns all of it',
  ),
  'http': row({
    scope: 'host',
    family: 'network',
    description: 'Break the HTTP/1.1 requests to container: slow, lose-answer, or a status such as 503',
    value: z.union(
      [oneOf(['slow', 'lose-answer']), whole(400, 599)],
      'expected slow, lose-answer, or a status from 400 to 599',
    ),
    example: '503',
    needsContainer: true,
    parameters: ['by'],
    ownParameters: {
      request: requestPattern.describe('With http: only these requests, such as GET /prices/*'),
      share: share.describe('With http: the share of the requests that fail (default: 100%)'),
    },
    selectors: ['from', 'container', 'port', 'chance', 'times'],
    drawnForPrograms: [
      onRoute(
        { name: 'http-lose-answer', rank: 8, weight: 3, description: 'A service acts, and its response is lost' },
        ({ pick }) => ({ http: 'lose-answer', share: pick(['20%', '50%']) }),
      ),
      onRoute({ name: 'http-error', rank: 9, description: 'A route responds with 503 or 429' }, ({ pick }) => ({
        http: pick([503, 429]),
        share: pick(['20%', '100%']),
      })),
      onRoute({ name: 'http-slow', rank: 10, description: 'A route responds 500 ms to 10 s late' }, ({ pick }) => ({
        http: 'slow',
        by: pick(['500ms', '2s', '10s']),
      })),
    ],
    problem(failure, { by, share, chance, request = '' }) {
      if (by !== undefined && failure !== 'slow') return { path: ['by'], problem: 'by belongs to http: slow' };
      if (share !== undefined && chance !== undefined)
        return { path: ['chance'], problem: 'chance and share mean the same; remove one' };
      if (/^([a-z*-]+)?( *[/*][^\s?]*)?$/i.test(request)) return undefined;
      return {
        path: ['request'],
        problem: 'expected a method, a path without a query, or both, such as GET /prices/*',
      };
    },
    rules: (failure, { container: containers = [], port: ports = [], request = '', share, by = SLOW_ANSWER_NS }) =>
      perContainer('http', containers, (container) => ({
        kind: 'http',
        container,
        ports,
        request,
        failure,
        delayNs: failure === 'slow' ? by : 0,
      })).map((rule) => ({ ...rule, ...(share !== undefined && { chancePpm: share }) })),
  }),
  'slow': row({
    scope: 'host',
    family: 'network',
    description: 'Let the programs of these containers or services wait before each millisecond of work',
    value: names,
    names: 'containers',
    example: 'web',
    parameters: ['by'],
    selectors: ['from'],
    rules: (containers, { by = SLOW_PROGRAM_NS }) =>
      perContainer('slow', containers, (container) => ({ kind: 'slow', container, delayNs: by })),
  }),
  'stall': row({
    scope: 'host',
    family: 'threads',
    description: 'Take the processor from single threads of these real containers now and then, while the others run',
    value: names,
    names: 'containers',
    example: 'db',
    parameters: ['by'],
    selectors: ['from'],
    problem: (_, { by }) => (by === 0 ? { path: ['by'], problem: 'the longest stall must be above zero' } : undefined),
    rules: (containers, { by = LONGEST_STALL_NS }) =>
      perContainer('stall', containers, (container) => ({ kind: 'stall', container, delayNs: by })),
  }),
  'slow-start': row({
    scope: 'host',
    family: 'network',
    description: 'Let the programs of these containers or services need longer at each start',
    value: names,
    names: 'containers',
    example: 'web',
    parameters: ['by'],
    selectors: ['from'],
    rules: (containers, { by = SLOW_START_NS }) =>
      perContainer('slow-start', containers, (container) => ({ kind: 'slow-start', container, delayNs: by })),
  }),
  'start-order': row({
    scope: 'host',
    family: 'network',
    value: names,
    names: 'containers',
    example: '[web, db]',
    selectors: ['from'],
    description: 'Start these containers or services in this order when a boot or restart policy starts them together',
    rules: (containers) => [{ effect: { kind: 'start-order', containers } }],
  }),
  'disk': row({
    scope: 'host',
    family: 'disk',
    value: oneOf(['full', 'full-cow', 'error', 'slow']),
    example: 'full',
    parameters: ['by'],
    description:
      'Break the disk for container, or for all: full (ENOSPC), full-cow (also for overwrites), error (EIO) or slow',
    selectors: ['from', 'container'],
    rules: (mode, { container: containers = [''], by = SLOW_SYNC_NS }) =>
      perContainer('disk', containers, (container) => ({
        kind: 'disk',
        container,
        mode,
        delayNs: mode === 'slow' ? by : 0,
      })),
  }),
};
