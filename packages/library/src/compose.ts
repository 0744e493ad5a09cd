// The option `compose` of a lab.

import { type Duration, nanosecondsOf } from './duration.js';

/** A Compose project with its settings. */
export interface ComposeOptions {
  /** A file with its override file, a folder, or a list of files as with `-f`. The working folder by default. */
  readonly files?: string | readonly string[];
  /** The project's name: its `name:` by default, else that of its folder. */
  readonly project?: string;
  /** Profiles to enable. */
  readonly profiles?: string | readonly string[];
  /** Files with variables, instead of `.env`. */
  readonly envFile?: string | readonly string[];
  /** Variables for interpolation, which precede those of the process. */
  readonly environment?: { readonly [name: string]: string };
  /** The host of a service, or hosts for its replicas. Other services are spread evenly. */
  readonly placement?: { readonly [service: string]: string | readonly string[] };
  /** How long services may take to be running and healthy: 5 minutes by default. With false, nothing waits for that. */
  readonly wait?: Duration | false;
}

/**
 * The option as a scenario writes it.
 * @internal
 */
export function composeKey(given: string | readonly string[] | ComposeOptions): unknown {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return given;
  const { envFile, wait, ...rest } = given as ComposeOptions;
  return { ...rest, 'env-file': envFile,
    wait: wait === undefined || wait === false ? wait : `${nanosecondsOf('compose.wait', wait)}ns` };
}
