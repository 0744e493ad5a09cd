// The key `programs`: programs of the user's machine that hosts run. The text that a run keeps carries their digest, so
// only a scenario file or a test takes any.

import { posix } from 'node:path';
import { z } from 'zod';
import { UserError } from '@netreel/errors';
import { HOST_PROGRAM_NAMES } from '@netreel/host';
import type { LabSpec } from '@netreel/sim';
import type { ScenarioSource } from '../source/position.js';
import type { ShareFolders } from './share.js';
import { word } from '../values.js';

/** Where packages install their data and plugins. Nothing else of the machine is taken by its path. */
export const DATA_FOLDERS = [
  '/usr/share',
  '/usr/lib',
  '/usr/lib64',
  '/usr/libexec',
  '/usr/local/share',
  '/usr/local/lib',
];

export const isProgramData = (path: string): boolean =>
  posix.normalize(path) === path && DATA_FOLDERS.some((folder) => path.startsWith(`${folder}/`) && !path.endsWith('/'));

const ENTRIES_MAX = 100;
const NAME = /^\w[\w.+-]*$/;
/** The shell of steps, and tools whose real versions need netlink families that the simulated kernel lacks. */
const SIMULATED = /^(sh|tc|ip6?tables(-.+)?|nft|ipset|ipvsadm|conntrack|ethtool|wg)$/;

const entry = word
  .refine(
    (given) => NAME.test(given) || isProgramData(given),
    `expected the name of a program on PATH, or the path of its data below ${DATA_FOLDERS.join(', ')}`,
  )
  .superRefine((given, context) => {
    if (!SIMULATED.test(given) && !HOST_PROGRAM_NAMES.some((name) => name === given)) return;
    context.addIssue({ code: 'custom', message: `a host has its own ${given}, and cannot use yours; leave it out` });
  });

export const programsShape = z
  .array(entry)
  .max(ENTRIES_MAX, `a scenario names at most ${ENTRIES_MAX} programs`)
  .or(entry.transform((one) => [one]));

/** The lab with the digest of the programs that it names, if `share` takes them. */
export function withPrograms(lab: LabSpec, source: ScenarioSource, share: ShareFolders | undefined): LabSpec {
  try {
    const programsDigest = lab.programs && share?.takePrograms?.(lab.programs);
    return programsDigest === undefined ? lab : { ...lab, programsDigest };
  } catch (error) {
    throw error instanceof UserError ? source.error(['programs'], error.message) : error;
  }
}
