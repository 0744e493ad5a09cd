// Images of one's own, as a test writes them.

import type { Duration } from './duration.js';
import type { Program } from './program.js';

/** A text is run by `/bin/sh -c`, a list as it is: what CMD and ENTRYPOINT of a Dockerfile make of both. */
export type CommandWords = string | readonly string[];

/** An image that a lab's hosts have from the start. All may be left out. */
export interface Image {
  /** An image that netreel knows, such as `'alpine:3.19'`, or `'scratch'`; `'busybox'` by default. */
  readonly from?: string;
  /** Programs by name, which lie in `/usr/local/bin`, or by absolute path. */
  readonly programs?: { readonly [name: string]: Program };
  /** Texts by absolute path. A text that begins with `#!` may be run. */
  readonly files?: { readonly [path: string]: string };
  /** Defaults to that of the base image. */
  readonly entrypoint?: CommandWords;
  /** Defaults to the image's only program, else to the command of the base image. */
  readonly command?: CommandWords;
  readonly environment?: { readonly [name: string]: string };
  /** Ports that containers listen at: numbers for TCP, or texts such as `'53/udp'`. */
  readonly expose?: readonly (number | string)[];
  /** A name or number, with a group behind a colon if wanted. */
  readonly user?: string;
  /** The working directory: an absolute path. */
  readonly workdir?: string;
  /** Paths that get a volume of their own in each container. */
  readonly volumes?: readonly string[];
  readonly labels?: { readonly [name: string]: string };
  /** The signal of `docker stop`. */
  readonly stopSignal?: string;
  readonly healthcheck?: {
    /** Ends with 0 while the container is healthy. */
    readonly test: CommandWords;
    /** 30 seconds by default. */
    readonly interval?: Duration;
    /** 30 seconds by default. */
    readonly timeout?: Duration;
    /** How long failures do not count. */
    readonly startPeriod?: Duration;
    /** Failures in a row until it is unhealthy: 3 by default. */
    readonly retries?: number;
  };
}

/** Images by name; a program alone is an image of busybox that runs it. */
export interface Images { readonly [name: string]: Image | Program }
