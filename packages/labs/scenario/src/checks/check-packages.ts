// What users' own checks may import: the bundled command has no packages that a path would lead to.

import * as host from '@netreel/host';
import * as sim from '@netreel/sim';
import * as views from '@netreel/views';
import * as world from '@netreel/world';

export const PACKAGES: Readonly<Record<string, unknown>> = {
  '@netreel/host': host,
  '@netreel/sim': sim,
  '@netreel/views': views,
  '@netreel/world': world,
};
