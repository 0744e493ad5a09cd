// The row of the fault that plays a recorded history.

import {
  type NetworkHistory,
  type PathReplay,
  type PathSeries,
  type Replayed,
  outagesOf,
  packSeries,
} from '@netreel/host';
import { TableError, VALUES, type Values, windowOf, writeLength } from '@netreel/network-history';
import { z } from 'zod';
import { LEFT_OUT, type NameOptions, type PlacedHistory, placed } from '../history/names.js';
import { isInline } from '../history/lookup.js';
import { word } from '../values.js';
import { returnsOf } from './ends.js';
import { QUEUE_LENGTH, QUEUE_PARAMETER, faultDuration } from './keys.js';
import { type FaultError, type KnownNodes, type PartialRule, row } from './row.js';

/** A rule holds so many values of a path itself. */
const RULE_VALUES_MAX = 30_000;
const PARTS_MAX = 1_000;

interface ReplayOptions extends NameOptions {
  readonly offset?: number;
  readonly values?: Values;
  readonly queue?: number;
  readonly for?: number | undefined;
  readonly container?: readonly string[] | undefined;
  readonly between?: unknown;
}

export const REPLAY_FAULT = row({
  scope: 'traffic',
  family: 'network',
  description: "Play a recorded history's delays, losses, rates and downtimes, until it ends",
  value: word,
  example: 'ping.txt',
  ownParameters: {
    offset: faultDuration.describe('With replay: leave out so much of the beginning'),
    map: z
      .record(z.string(), word)
      .describe(
        `With replay: the lab's hosts, sites or containers by the history's names; ${LEFT_OUT} leaves one out, `
          + 'and the key others stands for all further names',
      ),
    values: z.enum(VALUES).describe('With replay: what the series or columns without a telling name measure'),
    queue: QUEUE_PARAMETER,
  },
  problem: (file, options, known) => {
    try {
      return problemOf(file, options, known);
    } catch (error) {
      if (!(error instanceof TableError)) throw error;
      return error.within(isInline(file) ? 'the table' : file);
    }
  },
  lengthNs: (file, { offset = 0, values }, known) => known.historyOf!(file, values).lengthNs - offset,
  rules: replayRules,
});

/** For a caller that has no report of its run. The fault has been read. */
export const caveatsOfReplay = (file: string, values: unknown, known: KnownNodes): string[] =>
  known.historyOf!(file, z.enum(VALUES).optional().parse(values)).caveats.map(
    (caveat) => `${isInline(file) ? 'the history' : file} ${caveat}`,
  );

const playedPart = (file: string, { offset = 0, for: forNs = Infinity, values }: ReplayOptions, known: KnownNodes) =>
  windowOf(known.historyOf!(file, values), offset, offset + forNs);

const valuesIn = ({ delayNs, lossPpm, bitsPerSecond: rate }: PathSeries): number =>
  [delayNs?.values, lossPpm?.values, rate && ('values' in rate ? rate.values : rate.slotsMs)].reduce(
    (sum, values) => sum + (values?.length ?? 0),
    0,
  );

function problemOf(file: string, options: ReplayOptions, known: KnownNodes): FaultError | string | undefined {
  if (known.historyOf === undefined) return 'no history can be read here';
  const history = known.historyOf(file, options.values);
  if ((options.offset ?? 0) >= history.lengthNs)
    return { path: ['offset'], problem: `the history ends after ${writeLength(history.lengthNs)}` };
  const found = placed(history, options, known);
  if ('problem' in found) return found;
  if (found.paths.length + found.subjects.length > PARTS_MAX)
    return `a replay has at most ${PARTS_MAX} paths, hosts and containers; leave some out with map`;
  if (options.queue !== undefined && !history.paths.some(({ bitsPerSecond }) => bitsPerSecond))
    return { path: ['queue'], problem: 'queue has no effect, as the history has no rate' };
  const part = playedPart(file, options, known);
  if (part.paths.length + part.downtimes.length === 0) return 'nothing happens in this part of the history';
  if (known.storeSeries !== undefined) return undefined;
  const most = Math.max(0, ...part.paths.map(valuesIn));
  if (most <= RULE_VALUES_MAX) return undefined;
  const fitting = writeLength((0.9 * part.lengthNs * RULE_VALUES_MAX) / most);
  return `a running lab takes ${RULE_VALUES_MAX} values of a path at once; play a part, as with for: ${fitting}`;
}

function replayRules(file: string, options: ReplayOptions, known: KnownNodes): PartialRule[] {
  const history = known.historyOf!(file, options.values);
  const part = playedPart(file, options, known);
  // The whole history decides what its names stand for, since a part may lack some.
  const { paths, subjects } = placed(history, options, known) as PlacedHistory;
  const { offset = 0 } = options;
  const replayed: Replayed = {
    file: isInline(file) ? '' : file,
    offsetNs: offset,
    lengthNs: part.lengthNs,
    ...(part.beganAtMs !== undefined && { recordedAtMs: Math.round(part.beganAtMs) }),
  };
  const ofPaths = paths.flatMap((each, place) => {
    const effect = pathEffect(part.paths[history.paths.indexOf(each.path)]!, part, replayed, options, known);
    const id = `replay-${place + 1}`;
    const { isRoundTrip } = each.path;
    const hasReturn = options.between !== undefined || (isRoundTrip && options.container === undefined);
    const returns = hasReturn ? returnsOf(each, known) : [];
    return [
      { id, from: each.from, to: each.to, effect },
      ...returns.map((ends, turn) => ({
        id: `${id}-back${turn || ''}`,
        ...ends,
        effect: isRoundTrip ? { ...effect, isReturn: true as const } : effect,
      })),
    ];
  });
  const ofSubjects = subjects.flatMap(({ hosts, downtimes: all }, place): PartialRule[] => {
    const { downtimes } = windowOf({ ...history, paths: [], downtimes: all }, offset, offset + part.lengthNs);
    if (downtimes.length === 0) return [];
    const effect = { kind: 'replay-downtimes' as const, ...replayed, firstOutageNs: downtimes[0]!.fromNs, downtimes };
    const { caveats } = history;
    return [
      {
        id: `downtimes-${place + 1}`,
        from: hosts,
        to: [],
        effect: { ...effect, ...(caveats.length > 0 && { caveats }) },
      },
    ];
  });
  return [...ofPaths, ...ofSubjects];
}

function pathEffect(
  path: PathSeries,
  { caveats }: NetworkHistory,
  replayed: Replayed,
  { queue = QUEUE_LENGTH }: ReplayOptions,
  known: KnownNodes,
): PathReplay {
  const [series, [outage]] = [packSeries(path), outagesOf(path)];
  const mostNs = path.delayNs?.values.reduce((most, ns) => Math.max(most, ns)) ?? 0;
  return {
    kind: 'replay',
    ...replayed,
    ...(outage && { firstOutageNs: outage.fromNs }),
    series: valuesIn(path) > RULE_VALUES_MAX ? known.storeSeries!(series) : series,
    mostDelayNs: Math.round(path.isRoundTrip ? mostNs / 2 : mostNs),
    queue,
    caveats,
  };
}
