// The rows of the fault kinds that make a host's clock wrong. They join the table of faults/kinds.ts.

import { MILLISECOND, writeDuration } from '@netreel/sim';
import { faultDuration, signedDuration } from './keys.js';
import { row } from './row.js';
import { percentage } from '../values.js';

const STROBE_PERIOD_NS = 100 * MILLISECOND;

/** By their keys. */
export const CLOCK_FAULTS = {
  clock: row({
    scope: 'host',
    family: 'clock',
    // A rounder one might lie outside the user's bounds.
    simpler: { clock: [] },
    description: 'Set the clock rate of the hosts in from; below 100% is slow',
    example: '90%',
    value: percentage.refine((ppm) => ppm >= 10_000, 'the clock rate must be 1% or more; use pause to stop a host'),
    rules: (ratePpm) => [{ effect: { kind: 'clock', ratePpm } }],
  }),
  date: row({
    scope: 'host',
    family: 'clock',
    simpler: { date: [] },
    value: signedDuration,
    example: '-1m',
    description: 'Set the wall clock of the hosts in from forward or back until the fault ends; no timer moves',
    rules: (stepNs) => [{ effect: { kind: 'date', stepNs } }],
  }),
  strobe: row({
    scope: 'host',
    family: 'clock',
    simpler: { strobe: [] },
    value: signedDuration.refine((ns) => ns !== 0, 'the clock must jump by more than zero'),
    example: '10s',
    description:
      'Let the wall clock of the hosts in from jump by this much and back, until it ends with the right time',
    ownParameters: {
      period: faultDuration
        .refine((ns) => ns >= MILLISECOND, 'the period must be 1ms or more')
        .describe('With strobe: time from one jump to the next (default: 100ms)'),
    },
    selectors: ['from'],
    rules: (stepNs, { period = STROBE_PERIOD_NS }) => [{ effect: { kind: 'strobe', stepNs, periodNs: period } }],
    drawnForPrograms: [
      {
        name: 'strobe',
        rank: 1,
        weight: 2,
        description: 'The date of a host jumps back and forth',
        needs: [
          'explore.clocks.step, and a host with only targets',
          ({ clocks, ownHosts }) => clocks.stepNs > 0 && ownHosts.length > 0,
        ],
        drawFor: ({ victim, clocks, pick }) => ({
          strobe: pick(['', '-']) + writeDuration(clocks.stepNs),
          period: pick(['10ms', '100ms', '1s']),
          from: [victim],
        }),
      },
    ],
  }),
};
