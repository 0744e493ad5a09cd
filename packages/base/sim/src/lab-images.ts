// Images that a lab adds to the built-in catalogue.

import { type EngineVersion, isFormerVersion } from './engines/releases.js';

/** An image's metadata. An absent key keeps the value of the base image. */
export interface ImageDescription {
  /** The base: an image of the catalogue, or `stand-in`. By default the catalogue's image of the same name, if any. */
  readonly from?: string;
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly environment?: { readonly [name: string]: string };
  /** Such as `80/tcp`. */
  readonly expose?: readonly string[];
  /** Ports that a stand-in listens on although the image does not expose them. */
  readonly listen?: readonly string[];
  readonly user?: string;
  readonly workdir?: string;
  readonly volumes?: readonly string[];
  readonly labels?: { readonly [name: string]: string };
  readonly stopSignal?: string;
  readonly healthcheck?: {
    /** Starts with `CMD`, `CMD-SHELL` or `NONE`. */
    readonly test: readonly string[];
    readonly intervalNs?: number;
    readonly timeoutNs?: number;
    readonly startPeriodNs?: number;
    readonly retries?: number;
  };
  /** Contents by absolute path. A file that starts with `#!` is executable. */
  readonly files?: { readonly [path: string]: string };
}

export interface LabImages {
  /** Whether an unknown name is pulled as a stand-in. */
  readonly any: boolean;
  /** By `NAME:TAG`, or by `NAME` for all of its tags. */
  readonly described: { readonly [name: string]: ImageDescription };
  /** Whether a name that is neither chosen nor described stands for the real image. */
  readonly real?: boolean;
  /** By the same keys as `described`, which it precedes. */
  readonly chosen?: { readonly [name: string]: 'real' | 'simulated' };
  /** Whether all tags of `node`, `postgres` and `python` get the catalogue's image, where nothing else is said. */
  readonly ignoresVersions?: boolean;
  /** The lab was made on a Node.js that cannot host programs, so no tag of `node` or `postgres` has an imitation. */
  readonly lacksHosting?: boolean;
  /** Absent for `store-first`. */
  readonly lookup?: ImageLookup;
  /** With `engine-first`: the full names of the images of the lab's Compose project. */
  readonly deployed?: readonly string[];
  /** Those of them that only the user's build makes, for which no registry is asked. */
  readonly local?: readonly string[];
}

/** Up to 0.11.0, all tags got the catalogue's image. */
export const imagesOfLab = (lab: {
  readonly engine?: EngineVersion;
  readonly images?: LabImages;
}): LabImages | undefined =>
  isFormerVersion(lab.engine) ? { any: false, described: {}, ...lab.images, ignoresVersions: true } : lab.images;

/** The processor that real programs see. `native` is the machine's own. */
export type ProcessorName = 'x86-64-v2' | 'x86-64-v3' | 'native';

/** `coarse` saves real programs system calls, at the price of some orders of their threads. */
export type Interleaving = 'coarse' | 'fine';

/** Where a real image is looked for first. */
export type ImageLookup = 'engine-first' | 'store-first';

/** Before a name of the catalogue: its imitation, whatever the lab chooses for that name. */
export const SIMULATED_PREFIX = 'netreel/simulated/';

/** The major versions that Netreel's own Node.js and PostgreSQL are. */
export const HOSTED_MAJORS = { node: 26, postgres: 19 } as const;

/** Whether the lab asks for real images. Without that, it may still pull one for the version that a tag names. */
export function hasRealImages(images: LabImages | undefined): boolean {
  return images?.real === true || Object.values(images?.chosen ?? {}).includes('real');
}

/** A host's shell adds each command that it does not find to the file that this variable names. */
export const NOT_FOUND_LOG_VARIABLE = 'NETREEL_NOT_FOUND_LOG';

/** Marks an image as a stand-in. It lists the ports of {@link ImageDescription.listen}, one a line. */
export const STAND_IN_FILE = '/etc/netreel/stand-in';

/** In a stand-in image: the packages that its build went on without, in lines such as `node express`. */
export const UNFETCHED_FILE = '/etc/netreel/unfetched';

/** In place of a package's name there: a step that ran npm, yarn or pnpm has failed. */
export const FAILED_SCRIPT = '(script)';

/** Marks an image in which every user may write every file: the real one gives folders to its server's account. */
export const UNOWNED_FILE = '/etc/netreel/unowned';

/** Names a file in which a host's shell explains what is wrong with the scripts that it is given, one line each. */
export const SCRIPT_LOG_VARIABLE = 'NETREEL_SCRIPT_LOG';
/** Begins the lines of that log about a script that has not run at all. */
export const UNSTARTED_SCRIPT_MARK = 'cannot start ';
