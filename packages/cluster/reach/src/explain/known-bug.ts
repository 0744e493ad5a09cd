// Names the bug of Docker or of a plugin that leaves the tables as a cause has found them.

import { type QuirkName, type Quirk, hostProfile, isFixed, quirks } from '@netreel/sim';
import type { Scene } from './scene.js';

/** The end of a sentence; empty if the host does not have the bug. */
export function knownBug(scene: Scene, node: number, name: QuirkName): string {
  const { lab } = scene.fold;
  if (isFixed(lab, name, hostProfile(lab, node, scene.host(node)!.engine.upgradedTo))) return '';
  const { source, fixedIn }: Quirk = quirks[name];
  return `, as with the known bug ${source}${fixedIn === undefined ? '' : ` (fixed in Docker ${fixedIn})`}`;
}
