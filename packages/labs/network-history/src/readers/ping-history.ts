// The logs of ping's or fping's targets as one history, with what had to be assumed.

import type { NetworkHistory } from '@netreel/host';
import { counted } from '@netreel/text';
import { type Account, USED, unread } from './account.js';
import type { ProbeLog } from './probe-log.js';
import { sampledHistory } from './samples.js';
import type { Stamps } from './stamps.js';

/** Throws a TableError. */
export function pingHistory(
  format: string,
  all: readonly ProbeLog[],
  stamps: Stamps,
  account: Account,
): NetworkHistory {
  const probed = all.filter((log) => log.hasProbes);
  const isTimed = probed.some((log) => log.isTimed);
  const logs = probed.filter((log) => log.isTimed === isTimed);
  account.each(
    'target',
    probed,
    ({ target }) => target,
    (log) => (log.isTimed === isTimed ? USED : unread('it has no times, unlike the others')),
  );
  if (!logs.some(({ outcomes }) => outcomes.length > 1))
    throw account.refusal('a history needs at least two probes of one target');
  const untimedRuns = logs.reduce((sum, log) => sum + (log.runs > 1 ? log.untimedRuns : 0), 0);
  const paths = logs.map((log) => log.path());
  const paces = new Set(logs.map(({ pace }) => pace));
  const isDated = isTimed && stamps.isDated;
  const notes = [
    `${format} cannot show in which direction a probe was delayed or lost, so each direction takes half.`,
    paces.has('summary') && 'The probes have no times, and are spread evenly over the time in the summary.',
    logs.some((log) => log.hasMeans)
      && 'A summary gives the mean round trip, and does not show which probes were lost.',
    isDated && stamps.lacksZone && 'The dates give no offset from UTC, and count as UTC.',
  ];
  const placed = isTimed ? 'placed between the others' : 'taken to follow each other at once';
  const caveats = [
    paces.has('assumed') && 'has probes without times, which are taken to be 1 s apart',
    untimedRuns > 0 && `has ${counted(untimedRuns, 'run')} without a time, ${placed}`,
    logs.some(({ wasSetBack }) => wasSetBack)
      && 'has a time that falls, so the later probes were moved to follow the earlier',
    ...stamps.caveats(),
  ];
  const given = (texts: readonly (string | false)[]): string[] => texts.filter((text) => text !== false);
  return sampledHistory({ format, isDated, notes: given(notes), caveats: given(caveats) }, paths);
}
