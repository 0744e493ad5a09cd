// Images of one's own, as a test writes them.

import type { Duration } from './duration.js';
import type { Program } from './program.js';

/** A string runs in `/bin/sh -c` and a list directly, as with CMD and ENTRYPOINT in a Dockerfile. */
export type CommandWords = string | readonly string[];

/** An image that a lab's hosts have from the start. All keys are optional. */
export interface Image {
  /** A built-in image, such as `'alpine:3.19'`, or `'scratch'`; `'busybox'` by default. */
  readonly from?: string;
  /** Programs by name, installed in `/usr/local/bin`, or by absolute path. */
  readonly programs?: { readonly [name: string]: Program };
  /** File contents by absolute path. A file that begins with `#!` is executable. */
  readonly files?: { readonly [path: string]: string };
  /** Defaults to that of the base image. */
  readonly entrypoint?: CommandWords;
  /** Defaults to the image's only program, else to the command of the base image. */
  readonly command?: CommandWords;
  readonly environment?: { readonly [name: string]: string };
  /** Ports that containers listen on: numbers for TCP, or strings such as `'53/udp'`. */
  readonly expose?: readonly (number | string)[];
  /** A name or number, optionally followed by a colon and a group. */
  readonly user?: string;
  /** The working directory: an absolute path. */
  readonly workdir?: string;
  /** Paths that get a volume of their own in each container. */
  readonly volumes?: readonly string[];
  readonly labels?: { readonly [name: string]: string };
  /** The signal of `docker stop`. */
  readonly stopSignal?: string;
  readonly healthcheck?: {
    /** Exits with 0 while the container is healthy. */
    readonly test: CommandWords;
    /** 30 seconds by default. */
    readonly interval?: Duration;
    /** 30 seconds by default. */
    readonly timeout?: Duration;
    /** Time after the start in which failures do not count. */
    readonly startPeriod?: Duration;
    /** Failures in a row until it is unhealthy: 3 by default. */
    readonly retries?: number;
  };
}

/** Images by name; a program alone is an image of busybox that runs it, and `'real'` the real image of that name. */
export interface Images {
  readonly [name: string]: Image | Program | 'real' | 'simulated';
}
