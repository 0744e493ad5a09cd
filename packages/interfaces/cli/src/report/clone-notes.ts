// What an answer says about the clone that gave it: its age, and how to learn what it does not know.

import { UNSEEN_WITHOUT_NFT, UNSEEN_WITHOUT_ROOT } from '@netreel/reach';
import type { LabSpec } from '@netreel/sim';

const WAYS_TO_LEARN = [
  [UNSEEN_WITHOUT_ROOT, 'ask at a terminal, where sudo can take its password, or log in as root, or give --host-state'],
  [UNSEEN_WITHOUT_NFT, 'install nft on the server; it is in the package nftables'],
] as const;
const MINUTE_MS = 60_000;
const UNITS = [
  ['day', 1440],
  ['hour', 60],
  ['minute', 1],
] as const;

/** The line below an answer with unknown parts. `otherwise` serves if reading more would not help. */
export function learnMoreLine({ clone }: LabSpec, otherwise?: string): string {
  const way = WAYS_TO_LEARN.find(([part]) => clone?.unseen.some((each) => each.endsWith(part)))?.[1] ?? otherwise;
  return way === undefined ? '' : `To learn more, ${way}.\n`;
}

/** A clone that `isNew` has an age only if its hosts' states come from older files. */
export function ageCaveats({ clone }: LabSpec, isNew: boolean, nowMs = Date.now()): string[] {
  if (clone?.readAt === undefined) return [];
  const minutes = Math.max(0, nowMs - Date.parse(clone.readAt)) / MINUTE_MS;
  if (isNew && minutes < 5) return [];
  const [unit, size] = UNITS.find(([, each]) => minutes >= each) ?? ['second', 1 / 60];
  const age = new Intl.RelativeTimeFormat('en').format(-Math.floor(minutes / size), unit);
  return [`this answer is from a clone that was read ${age}, at ${clone.readAt}; --server NAME reads the server again`];
}
