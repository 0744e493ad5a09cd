// The number of this release, and how a build is named to users.

import { buildHash } from '@netreel/runtime';
import { ownCommit } from './commit.js';

/** Of package.json; part of every manifest. */
export const CODE_VERSION = '0.2.0';

/** Such as `0.2.0 (commit 1b9ce3ea0f11, build 477bf2bd019d)`. */
export function versionText(): string {
  const commit = ownCommit();
  return `${CODE_VERSION} (${commit === undefined ? '' : `commit ${commit.slice(0, 12)}, `}build ${buildHash()})`;
}
