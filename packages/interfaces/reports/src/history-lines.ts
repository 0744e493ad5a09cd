// What a search has played of a long replay, as lines that a person reads.

import type { HistorySummary, WorstFigures } from '@netreel/explore';
import { writeLength } from '@netreel/network-history';
import { SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { writeQuantity } from '@netreel/views';

/** Rounded down, so that it never says more than was played. */
function shareText({ share }: HistorySummary): string {
  const digits = share === 0 ? 0 : Math.max(0, 1 - Math.floor(Math.log10(100 * share)));
  return `${Math.floor(Number((100 * share * 10 ** digits).toPrecision(12))) / 10 ** digits}%`;
}

/** Continues `no run failed`. */
export const playedRemark = (history: HistorySummary | undefined): string =>
  history === undefined ? '' : ` in windows that played ${shareText(history)} of the history`;

export function historyLines(history: HistorySummary): string[] {
  const { files, lengthNs, playedNs, windows, windowNs, missedWindows, played, rest } = history;
  const longestNs = Math.max(rest.outageNs ?? 0, rest.downtimeNs ?? 0);
  const worse = (Object.keys(NAMES) as (keyof WorstFigures)[]).filter((key) => isWorse(key, rest, played));
  const line = (heading: string, figures: WorstFigures): string[] =>
    Object.keys(figures).length === 0 ? [] : [`  ${heading}, at worst: ${figuresText(figures, windowNs)}`];
  return [
    `History: ${shareText(history)} of ${files.join(' and ') || 'it'} was played, `
      + `${writeLength(playedNs)} of ${writeLength(lengthNs)}, `
      + `in ${counted(windows, 'window')} of up to ${writeLength(windowNs)}`,
    ...line('played', played),
    ...line('the rest', rest),
    ...(worse.length > 0 && windows > 0
      ? [`! the rest of the history has a worse ${worse.map((key) => NAMES[key]).join(', ')} than any window had`]
      : []),
    ...(longestNs > windowNs
      ? [`! no window can hold the longest outage or downtime, of ${writeLength(longestNs)}; make the work longer`]
      : []),
    ...(missedWindows > 0
      ? [`! not counted as played: ${counted(missedWindows, 'window')} whose paths or outages met no traffic`]
      : []),
  ];
}

const NAMES: Record<keyof WorstFigures, string> = {
  roundTripNs: 'round trip',
  delayNs: 'delay',
  loss: 'loss',
  bitsPerSecond: 'rate',
  outageNs: 'outage',
  downtimeNs: 'downtime',
};

function isWorse(key: keyof WorstFigures, rest: WorstFigures, played: WorstFigures): boolean {
  const [value, other] = [rest[key], played[key]];
  return value !== undefined && (key === 'bitsPerSecond' ? value < (other ?? Infinity) : value > (other ?? 0));
}

function figuresText(figures: WorstFigures, windowNs: number): string {
  const { roundTripNs, delayNs, loss, bitsPerSecond, outageNs, downtimeNs } = figures;
  return [
    roundTripNs !== undefined && `a round trip of ${writeQuantity(roundTripNs / SECOND, 's')}`,
    delayNs !== undefined && `a delay of ${writeQuantity(delayNs / SECOND, 's')}`,
    loss !== undefined
      && (loss === 0 ? 'no loss' : `${Number((100 * loss).toPrecision(2))}% lost in ${writeLength(windowNs)}`),
    bitsPerSecond !== undefined && `a rate of ${writeQuantity(bitsPerSecond, 'bit/s')}`,
    outageNs !== undefined && (outageNs === 0 ? 'no outage' : `an outage of ${writeLength(outageNs)}`),
    downtimeNs !== undefined && `a downtime of ${writeLength(downtimeNs)}`,
  ]
    .filter(Boolean)
    .join(', ');
}
