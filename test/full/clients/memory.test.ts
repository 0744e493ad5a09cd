// A live lab that has done the same a thousand times holds no more than after ten: what ended leaves nothing behind but
// its history, which is on the disk.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '../../support/command.js';

/** Caches that are still being filled; far less than one for each round. */
const FEW = 12;

interface Counted {
  readonly before: { readonly [kind: string]: number };
  readonly after: { readonly [kind: string]: number };
}

it('holds as many objects after further rounds of the same deeds as after the first', async () => {
  // The first forty networks go once through all of Docker's default pools: what hosts have alike is kept for each.
  const { stdout } = await promisify(execFile)(process.execPath,
    [join(ROOT, 'test', 'soak', 'rounds.mjs'), '--rounds', '40', '--kinds', 'Object']);
  const { before, after } = JSON.parse(stdout.trim().split('\n').pop()!) as Counted;
  expect(before['Object']).toBeGreaterThan(10_000);
  for (const [kind, count] of Object.entries(after)) {
    expect([kind, Math.max(0, count - before[kind]! - FEW)]).toEqual([kind, 0]);
  }
});
