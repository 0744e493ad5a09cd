// What each link carried shortly before a moment. The console's server and a report's page both read it here.

/** An interval in which something happened on a link. `queue` is the length at its end. */
export type LinkSample = [interval: number, bytes: number, drops: number, queue: number, peakQueue: number];

export interface LinkSamples {
  readonly intervalNs: number;
  readonly knownUntil: number;
  /** By link, in order of time. */
  readonly links: readonly (readonly LinkSample[])[];
}

export interface LinkLoad {
  readonly bitsPerSecond: number;
  readonly drops: number;
  /** Since the start of the run. */
  readonly totalDrops: number;
  /** In packets, at the end of the span. */
  readonly queue: number;
  readonly peakQueue: number;
}

export interface LinkLoads {
  readonly from: number;
  readonly to: number;
  readonly links: readonly LinkLoad[];
}

/** Both ends of the span move back to whole intervals. Undefined if the samples do not reach so far. */
export function linkLoadsIn(samples: LinkSamples, from: number, to: number): LinkLoads | undefined {
  const { intervalNs, knownUntil, links } = samples;
  const end = Math.floor(to / intervalNs);
  if (end * intervalNs > knownUntil) return undefined;
  const start = Math.max(0, Math.min(end - 1, Math.floor(from / intervalNs)));
  const seconds = ((end - start) * intervalNs) / 1e9;
  return {
    from: start * intervalNs,
    to: end * intervalNs,
    links: links.map((own) => loadOf(own, start, end, seconds)),
  };
}

function loadOf(samples: readonly LinkSample[], start: number, end: number, seconds: number): LinkLoad {
  const load = { drops: 0, totalDrops: 0, queue: 0, peakQueue: 0 };
  let bits = 0;
  for (const [interval, bytes, drops, queue, peakQueue] of samples) {
    if (interval >= end) break;
    load.totalDrops += drops;
    load.queue = queue;
    load.peakQueue = interval < start ? queue : Math.max(load.peakQueue, peakQueue);
    if (interval < start) continue;
    bits += 8 * bytes;
    load.drops += drops;
  }
  return { bitsPerSecond: bits === 0 ? 0 : bits / seconds, ...load };
}
