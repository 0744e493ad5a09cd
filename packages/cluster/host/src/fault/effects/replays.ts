// The effects that play a recorded history: one for each path, and one for each host or container that went down.

import { type SimTime, type Ticket, assert, reportCaveat, writeDuration } from '@netreel/sim';
import { counted } from '@netreel/text';
import type { Downtime, TimeSpan } from '../../history/history.js';
import { type PackedSeries, unpackSeries } from '../../history/packed.js';
import { historyTable } from '../../history/table.js';
import { STRUCK_SUFFIX } from '../../records.js';
import type { FaultRule } from '../rule.js';
import type { Declaration, Declarations, FaultSite } from './declaration.js';

/** The part of a history that a rule plays. */
export interface Replayed {
  /** As the fault names it; empty for a table that stands in the fault itself. */
  readonly file: string;
  readonly offsetNs: number;
  readonly lengthNs: number;
  /** When the part had begun, in milliseconds since 1970. */
  readonly recordedAtMs?: number;
  /** Counted from the beginning of the part. A downtime is an outage too. */
  readonly firstOutageNs?: number;
}

export interface PathReplay extends Replayed {
  readonly kind: 'replay';
  /** A long one stands in the lab's `histories`, under this key. */
  readonly series: PackedSeries | string;
  readonly mostDelayNs: number;
  /** So many messages may wait while the rate is the limit. */
  readonly queue: number;
  readonly caveats: readonly string[];
  /** Set on the way back of a round trip, which the written fault implies. */
  readonly isReturn?: true;
  /** Set in a repetition that looks for the harmful part: outside it, the path is undisturbed. */
  readonly onlyWithin?: TimeSpan;
  /** Set by the node that adds the rule. */
  readonly beganAt?: SimTime;
  /** Set in a copy of the lab that was frozen during an outage. */
  readonly isInOutage?: true;
}

export interface DowntimeReplay extends Replayed {
  readonly kind: 'replay-downtimes';
  /** Those of one container, or of the rule's hosts. */
  readonly downtimes: readonly Downtime[];
  readonly caveats?: readonly string[];
}

/** Each continues a sentence after the file's name. */
export function reportHistoryCaveats(file: string, caveats: readonly string[]): void {
  for (const text of caveats) reportCaveat(['left-unread', `${file || 'the history'} ${text}`], { subject: file });
}

const nameOf = ({ file, offsetNs }: Replayed): string =>
  `${file || 'a history'}${offsetNs === 0 ? '' : ` from ${writeDuration(offsetNs)} on`}`;

export const PATH_REPLAY: Declaration<PathReplay> = {
  words: (effect) => `replays ${effect.isInOutage ? 'an outage in ' : ''}${nameOf(effect)}`,
  size: ({ file }) => file,
  written({ series, lengthNs, queue }) {
    assert(typeof series !== 'string', 'a replay is written with its series');
    return {
      replay: historyTable({ paths: [{ from: '', to: '', ...unpackSeries(series) }], downtimes: [], lengthNs }),
      queue: series.bitsPerSecond && queue,
    };
  },
  isBearable: ({ firstOutageNs }) => firstOutageNs === undefined,
  canSilence: true,
  sparesSome: ({ isInOutage }) => !isInOutage,
};

export const DOWNTIME_EFFECTS: Declarations<DowntimeReplay> = {
  'replay-downtimes': {
    words({ downtimes, ...replayed }) {
      const { container } = downtimes[0]!;
      const subject = container && ` of ${container}`;
      return `replays ${counted(downtimes.length, 'downtime')}${subject} in ${nameOf(replayed)}`;
    },
    size: ({ file }) => file,
    written: ({ downtimes, lengthNs }, { from }) => ({
      replay: historyTable({
        paths: [],
        downtimes: (from.length === 0 ? [''] : from).flatMap((host) => downtimes.map((each) => ({ ...each, host }))),
        lengthNs,
      }),
      from: undefined,
    }),
    begin: playDowntimes,
  },
};

/** Each downtime becomes a rule of its own. One timer stands at a time, and outlasts a loss of power. */
function playDowntimes(effect: DowntimeReplay, { rule, machine, host: { faults } }: FaultSite): () => void {
  const { file, downtimes, caveats = [] } = effect;
  reportHistoryCaveats(file, caveats);
  const beganAt = machine.trueNow();
  let timer: Ticket | undefined;
  const scheduleFrom = (place: number): void => {
    const downtime = downtimes[place];
    const fire = (): void => {
      if (faults.frozenAt !== undefined) return;
      scheduleFrom(place + 1);
      const until = Math.min(rule.until, beganAt + downtime!.untilNs);
      faults.add({
        ...rule,
        id: `${rule.id}${STRUCK_SUFFIX}`,
        from: [machine.name],
        until,
        effect: effectOf(downtime!),
      });
    };
    timer = downtime && machine.schedule(beganAt + downtime.fromNs, { outside: true, fire }, undefined);
  };
  scheduleFrom(0);
  return () => timer && machine.cancel(timer);
}

function effectOf({ container, state }: Downtime): FaultRule['effect'] {
  if (container === '') return state === 'paused' ? { kind: 'pause' } : { kind: 'power-loss', restore: true };
  if (state === 'paused') return { kind: 'container', container, action: 'pause', everyNs: 0 };
  return { kind: 'container', container, action: state === 'killed' ? 'kill' : 'restart', everyNs: 0, restore: true };
}
