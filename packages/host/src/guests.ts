// What runs in the containers of a lab, and comes from outside of netreel.

import type { NodejsRuntime, Program } from '@netreel/process';

export interface Guests {
  /** Runs `node` in containers and on hosts; without it that program says that it cannot. */
  readonly nodejs?: NodejsRuntime;
  /** All programs that files of images can name; those of netreel's own catalogue if absent. */
  readonly programs?: ReadonlyMap<string, Program>;
}
