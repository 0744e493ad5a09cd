// The rows of the fault kinds that act on the calls of containers' programs. They join the table of faults/kinds.ts.

import { MILLISECOND, SECOND } from '@netreel/sim';
import type { z } from 'zod';
import { type FaultOptions, count, faultDuration } from './keys.js';
import { perContainer, row } from './row.js';
import { names, oneOf } from '../values.js';

const SLOW_PROGRAM_NS = 50 * MILLISECOND;
const LONGEST_STALL_NS = 50 * MILLISECOND;
const SLOW_SYNC_NS = SECOND;
const SLOW_START_NS = 2 * SECOND;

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
