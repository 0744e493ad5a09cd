// A link's values and its load, in words.

import type { LinkLoad, TopologyLink } from '@netreel/views';
import { writeQuantity } from '@netreel/views/browser';
import { topology } from '../view/state.js';
import { count, seconds, t } from '../words/words.js';
import type { Edge } from './graph.js';
import { playedInPlaceOf } from './played.js';
import { cutLinks, links } from './state.js';

/** From this share of its bandwidth on, a link counts as full. */
const FULL_SHARE = 0.9;

export const linkAt = (link: number): TopologyLink => topology.value!.links[link]!;
export const loadAt = (link: number): LinkLoad | undefined => links.value.loads?.links[link];
export const vertexName = (vertex: number): string => topology.value!.vertices[vertex]!.name || t('anywhere');
export const edgeName = ({ ends }: Edge): string => ends.map(vertexName).join(' – ');
export const linkName = (link: number): string => `${vertexName(linkAt(link).from)} → ${vertexName(linkAt(link).to)}`;
export const rateText = (rate: number): string => writeQuantity(Number(rate.toPrecision(3)), 'bit/s');
export const joined = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

/** The used share of the bandwidth; undefined if that is not one number. */
function shareOf(link: number): number | undefined {
  const [{ bitsPerSecond, hasVaryingRate }, load] = [linkAt(link), loadAt(link)];
  if (load === undefined || bitsPerSecond === 0 || hasVaryingRate) return undefined;
  // A frame counts when its last bit has left, so a span can hold a little more than the line sends in it.
  return Math.min(1, load.bitsPerSecond / bitsPerSecond);
}

const STATES = ['idle', 'used', 'full', 'cut'] as const;

export function stateOf(link: number): (typeof STATES)[number] {
  if (cutLinks.value.has(link) || playedInPlaceOf(link)?.tone === 'bad') return 'cut';
  if ((shareOf(link) ?? 0) >= FULL_SHARE || loadAt(link)?.drops) return 'full';
  return loadAt(link)?.bitsPerSecond || loadAt(link)?.queue ? 'used' : 'idle';
}

/** Sorts the link that tells most to the front. */
export const byInterest = (a: number, b: number): number =>
  STATES.indexOf(stateOf(b)) - STATES.indexOf(stateOf(a))
  || (loadAt(b)?.drops ?? 0) - (loadAt(a)?.drops ?? 0)
  || (loadAt(b)?.queue ?? 0) - (loadAt(a)?.queue ?? 0)
  || (loadAt(b)?.bitsPerSecond ?? 0) - (loadAt(a)?.bitsPerSecond ?? 0);

export function loadText(link: number): string {
  const [load, share] = [loadAt(link), shareOf(link)];
  return joined(load && rateText(load.bitsPerSecond), share !== undefined && `${Math.round(100 * share)} %`);
}

export function pressureText(link: number): string {
  const { queue = 0, drops = 0 } = loadAt(link) ?? {};
  return joined(queue > 0 && `${t('queue')} ${count(queue)}`, drops > 0 && `${t('drops')} ${count(drops)}`);
}

export const stateText = (link: number): string => (stateOf(link) === 'cut' ? `✕ ${t('isCut')}` : loadText(link));

/** The span that the figures cover, or why there are none. */
export function spanText(): string {
  const { loads, trouble } = links.value;
  if (loads === null) return `${t('loadUnknown')} ${trouble || t('executing')}`;
  return `${seconds(loads.from, 2)} – ${seconds(loads.to, 2)}`;
}
