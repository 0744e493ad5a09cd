// Names the bug of Docker or of a plugin that leaves the tables as a cause has found them.

import { type QuirkName, type Quirk, hostProfile, isFixed, quirks } from '@netreel/sim';
import type { Scene } from './scene.js';

/** The end of a sentence; empty if the host has none of the bugs. The tables do not tell several of them apart. */
export function knownBug(scene: Scene, node: number, ...names: readonly QuirkName[]): string {
  const { lab } = scene.fold;
  const profile = hostProfile(lab, node, scene.host(node)!.engine.upgradedTo);
  const bugs = names
    .filter((name) => !isFixed(lab, name, profile))
    .map((name): Quirk => quirks[name])
    .map(({ source, fixedIn }) => `${source}${fixedIn === undefined ? '' : ` (fixed in Docker ${fixedIn})`}`);
  return bugs.length === 0 ? '' : `, as with the known bug ${bugs.join(' or ')}`;
}
