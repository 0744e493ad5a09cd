// The number of this release, and how a build is named to users.

import { buildHash } from '@netreel/runtime';
import { ownCommit } from './commit.js';

/** Of package.json; part of every manifest. */
export const CODE_VERSION = '0.12.0';

/** This build, as `--version` prints it. */
export const versionText = (): string => describeBuild(CODE_VERSION, ownCommit(), buildHash());

/** Such as `0.2.0 (commit 1b9ce3ea37e3, build 477bf2bd019d)`. */
export function describeBuild(version: string, commit: string | undefined, build: string | undefined): string {
  const parts = [...(commit === undefined ? [] : [`commit ${commit.slice(0, 12)}`]),
    ...(build === undefined ? [] : [`build ${build}`])];
  return parts.length === 0 ? version : `${version} (${parts.join(', ')})`;
}
