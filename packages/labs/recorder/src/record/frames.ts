// Folds the frames of segments into states.

import { type Cluster, type Host, type Item, KINDS, type Kind, clusterOf, merged } from '@netreel/clone';
import { engineProfile } from '@netreel/sim';
import { FrameReader } from './frame-reader.js';
import type { UrlMemory } from './seen/seen.js';
import { type Frame, segmentsIn } from './segments.js';

/** Items, their lists and the cluster stay the same objects for as long as they do not change. */
export class Fold {
  cluster = merged([]);
  private readonly kinds = new Map(KINDS.map((kind) => [kind, new Map<string, { real: Item; shown: Item }>()]));

  constructor(private readonly rename = (items: Cluster) => items) {}

  apply({ format, put, drop }: Frame): Cluster {
    if ((format ?? put ?? drop) === undefined) return this.cluster;
    const isKnown = (kind: Kind, item: Item): boolean =>
      format !== undefined && JSON.stringify(item) === JSON.stringify(this.kinds.get(kind)!.get(item.id)?.real);
    const real = clusterOf((kind) => (put?.[kind] ?? []).filter((item) => !isKnown(kind, item)));
    const shown = this.rename({ ...real, hosts: real.hosts.map(withRelease) });
    const next = clusterOf((kind) => {
      const items = this.kinds.get(kind)!;
      const listed = new Set(put?.[kind]?.map(({ id }) => id));
      const dropped = format === undefined ? (drop?.[kind] ?? []) : [...items.keys()].filter((id) => !listed.has(id));
      if (dropped.length + real[kind].length === 0) return this.cluster[kind];
      real[kind].forEach((item, place) => items.set(item.id, { real: item, shown: shown[kind][place]! }));
      for (const id of dropped) items.delete(id);
      return [...items.values()].map((each) => each.shown);
    });
    if (KINDS.some((kind) => next[kind] !== this.cluster[kind])) this.cluster = next;
    return this.cluster;
  }
}

/** Netreel 0.1.0 recorded the API version of an engine in place of its release. */
const withRelease = ({ api, ...host }: Host & { readonly api?: string }): Host =>
  api === undefined ? host : { ...host, release: engineProfile(undefined, api).release };

/** The end of a recording, in its own time. Without any, `atMs` is undefined and the rest is empty. */
export function lastRecorded(folder: string) {
  const fold = new Fold();
  let atMs: number | undefined;
  let sources: NonNullable<Frame['sources']> = {};
  let clock: Frame['clock'];
  const urls = new Map<string, UrlMemory>();
  for (const { file } of segmentsIn(folder).reverse()) {
    for (const frame of new FrameReader().framesOf(file)) {
      fold.apply(frame);
      for (const { name, wasOpen, wasUp, wasTrusted } of frame.watched ?? [])
        urls.set(name, { wasOpen, wasUp, wasTrusted });
      [atMs, sources, clock] = [frame.atMs, frame.sources ?? sources, frame.clock ?? clock];
    }
    if (atMs !== undefined) break;
  }
  return { atMs, clock, sources, urls, cluster: fold.cluster };
}
