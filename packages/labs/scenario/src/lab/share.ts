// Folders of the user's machine that the hosts of a scenario have. What they hold is read by whoever runs it; the text
// that a run keeps carries the digests.

import { basename, isAbsolute, normalize, posix, resolve } from 'node:path';
import type { OtherHistories } from '@netreel/network-history';
import { readIgnore } from '@netreel/patterns';
import type { LabImages, LabSpec, SharedFolder } from '@netreel/sim';
import { z } from 'zod';
import type { CompareVersions } from '../compose/checkout.js';
import { text, word } from '../values.js';

/** What decides about the files of a Compose project. All paths are absolute. */
export interface ProjectLayout {
  readonly folder: string;
  /** The files and folders that it binds or builds from. */
  readonly used: readonly string[];
  /** The paths on the hosts of the binds to which a service may write, by their sources, which need not exist. */
  readonly writable: Readonly<Record<string, string>>;
  /** The entries of its key `data`. */
  readonly data: readonly string[];
}

/** A folder or a file that every host shall have. */
export interface WantedFolder {
  /** As it is written: from the scenario file on. */
  readonly source: string;
  /** Where it lies on the hosts; if not said, as what it is called, in `/`. */
  readonly place?: string;
  /** Patterns of `share-ignore`. */
  readonly ignored?: readonly string[];
  /** Paths from `source` that are left out. */
  readonly omitted?: readonly string[];
  /** Of the scenario's project, if it has one. */
  readonly layout?: ProjectLayout | undefined;
  /** Set if a Compose project implies it. It is left out if another implied folder contains it. */
  readonly isImplied?: true;
  /** The full name of the real image that is built from it. It is left out if the image store has that image. */
  readonly image?: string;
  /** The lab's images, which say where `image` is looked for. */
  readonly images?: LabImages | undefined;
}

export interface DateQuestion {
  /** With its shared folders, and the date that `began` names. */
  readonly lab: LabSpec;
  readonly mayAdvance: boolean;
  /** The scenario and all that it includes. */
  readonly text: string;
  /** The full names of the images that are to be resolved for their dates. */
  readonly projectImages: readonly string[];
}

export interface ShareFolders {
  /** Reads folders. `text`: the scenario. Throws a UserError for what cannot be shared. */
  (wanted: readonly WantedFolder[], file: string, text: string): readonly SharedFolder[];
  /** The lab's date in seconds since 1970, given its images and files. */
  chooseDate?: (question: DateQuestion) => number | undefined;
  /** Returns the digest of the bundle of these programs; undefined if it only checks that they exist. */
  takePrograms?: (entries: readonly string[]) => string | undefined;
  compare?: CompareVersions;
  readHistory?: OtherHistories;
  /** Takes warnings about the scenario's text. */
  notice?: (text: string) => void;
}

/**
 * Steps start in `/`, so a folder below the scenario's file keeps its relative path there. Any other folder appears
 * under its base name.
 */
export function defaultPlaceOf(source: string, absolute: string): string {
  const isBelow = !isAbsolute(source) && !/^\.\.(\/|$)/.test(normalize(source)) && normalize(source) !== '.';
  return isBelow ? resolve('/', source) : `/${basename(absolute)}`;
}

const PLACES = 'a path on the hosts begins with /, such as share: { ./shop: /srv/shop }';
const place = word.refine((path) => path.startsWith('/'), PLACES).transform((path) => posix.resolve('/', path));

const beside = word.transform((source): WantedFolder => ({ source }));

export const shareShape = beside
  .transform((folder) => [folder])
  .or(z.array(beside))
  .or(
    z
      .record(z.string(), place)
      .transform((places) => Object.entries(places).map(([source, at]): WantedFolder => ({ source, place: at }))),
  );

const pattern = word.superRefine((line, context) => {
  const rules = readIgnore(line);
  if (typeof rules === 'string') context.addIssue({ code: 'custom', message: rules });
});

export const ignoreShape = pattern.transform((one) => [one]).or(z.array(pattern));

/** An exception is looked up by its name, so that no data folder has to be listed. */
const dataEntry = pattern
  .refine((line) => !/^!.*(?<!\\)[*?[]/.test(line), 'an exception names one file or folder, without * ? or [')
  .refine((line) => !/^!?[/~]/.test(line), "expected a path from the project's folder, such as ./db")
  .refine((line) => posix.join(line, '.') !== '.', "the project's folder cannot be data; name what is in it");

export const dataShape = dataEntry.transform((one) => [one]).or(z.array(dataEntry));

const ID_MAX = 2 ** 31 - 1;

export const ownerShape = text
  .refine(
    (given) => /^\d+(?::\d+)?$/.test(given) && given.split(':').every((id) => Number(id) <= ID_MAX),
    `expected UID or UID:GID, each from 0 to ${ID_MAX}, such as 1000:1000`,
  )
  .transform((given) => {
    const [uid = 0, gid = uid] = given.split(':').map(Number);
    return { uid, gid };
  });

export const digestShape = z.string().regex(/^[0-9a-f]{64}$/, 'a digest has 64 hexadecimal digits');

/** What was read. */
export const sharedShape = z.array(
  z.strictObject({ path: place, source: z.string().exactOptional(), digest: digestShape, parts: z.array(digestShape) }),
);
