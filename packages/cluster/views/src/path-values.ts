// The delay, the narrowest rate and the loss of a path of the underlay, without queues and faults.

import { meanOf } from '@netreel/host';
import { type LabSpec, type LinkSpec, Underlay, isMeshLink } from '@netreel/sim';

const PPM = 1_000_000;

/** Of a trace, each is the mean. */
export interface PathValues {
  /** One way. */
  readonly latencyNs: number;
  /** 0 for no limit. */
  readonly bitsPerSecond: number;
  readonly lossShare: number;
}

interface LinkMeans {
  readonly ns: number;
  readonly rate: number;
  readonly ppm: number;
}

/**
 * The mean of a trace visits all its rows, so each link's is taken once. A path's links may belong to a copy of `lab`,
 * as those of a re-execution do.
 */
export function pathValuesIn(lab: LabSpec): (origin: number, target: number, path: readonly LinkSpec[]) => PathValues {
  const means = new Map<LinkSpec, LinkMeans>();
  const meansOnce = (link: LinkSpec): LinkMeans => {
    if (!means.has(link)) means.set(link, meansOf(link));
    return means.get(link)!;
  };
  return (origin, target, path) => {
    const links = path.map(meansOnce);
    const pairNs = path.some(isMeshLink) ? 0 : Underlay.of(lab).delayNs(origin, target);
    const rates = [lab.underlay.bitsPerSecond, ...links.map(({ rate }) => rate)].filter((rate) => rate > 0);
    return {
      latencyNs: links.reduce((sum, { ns }) => sum + ns, pairNs),
      bitsPerSecond: rates.length === 0 ? 0 : Math.min(...rates),
      lossShare: 1 - links.reduce((share, { ppm }) => share * (1 - ppm / PPM), 1),
    };
  };
}

function meansOf({ latencyNs = 0, delayNs, bitsPerSecond, lossPpm }: LinkSpec): LinkMeans {
  return { ns: latencyNs + meanOf(delayNs), rate: meanOf(bitsPerSecond), ppm: meanOf(lossPpm) };
}
