// What a test's process has in place of the command's start-up.

import { join } from 'node:path';
import { mustTakeRuns } from '@netreel/errors';
import { withPinnedImages } from '@netreel/guests';
import type { RequestContext } from '@netreel/requests';
import { outputMask } from '@netreel/share';
import { warn } from './options.js';
import { nearestPlaces } from './recording.js';

/** Does what the command does before it makes a request. */
export async function inNearestHome<T>(
  { fromEngine }: { readonly fromEngine?: string },
  work: (context: RequestContext) => Promise<T>,
): Promise<T> {
  const paths = nearestPlaces();
  mustTakeRuns(paths.home);
  const store = process.env['NETREEL_IMAGE_STORE'] || join(paths.home, 'images');
  // Labs in other threads and processes learn both from the environment.
  const resets = [
    setVariable('NETREEL_IMAGE_STORE', store),
    outputMask.open(),
    ...(fromEngine === undefined ? [] : [setVariable('NETREEL_FROM_ENGINE', fromEngine)]),
  ];
  const notice = (text: string): void => warn(outputMask.mask(text));
  try {
    return await withPinnedImages(() => work({ paths, notice })).catch(outputMask.rethrow);
  } finally {
    for (const reset of resets) reset();
  }
}

/** By variable: its own value, and how many requests are using another. */
const borrowed = new Map<string, { readonly before: string | undefined; users: number }>();

/** Requests may overlap, so the last one to end resets the variable. */
function setVariable(name: string, value: string): () => void {
  const loan = borrowed.get(name) ?? { before: process.env[name], users: 0 };
  borrowed.set(name, loan);
  loan.users++;
  process.env[name] = value;
  return () => {
    if (--loan.users > 0) return;
    borrowed.delete(name);
    if (loan.before === undefined) delete process.env[name];
    else process.env[name] = loan.before;
  };
}

/** A library has no command of its own, so its lines begin with the bare name. */
export const withPackageRunner = (lines: string): string =>
  lines.replace(/((?:again|cause) {4})netreel /g, '$1npx --no netreel ');
