// Folders of this machine that a lab has, read once before it lives. What they hold is kept beside the runs by its
// digest, so that the same folder is read again only where it has changed.

import { type Stats, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, normalize, relative, resolve } from 'node:path';
import { readIgnore } from '@netreel/patterns';
import { isKept, keepBundle } from '@netreel/protocol';
import { DiskBundles } from '@netreel/runtime';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { type ShareFolders, type WantedFolder, shareShape } from '@netreel/scenario';
import type { SharedFolder } from '@netreel/sim';
import { FolderMemory } from './folder-memory.js';
import { FolderChanged, FolderReader, type Omission } from './folder-reader.js';
import type { Path } from './names.js';
import { Survey } from './survey.js';
import { IGNORE_FILE, Tally } from './tally.js';

/** Nobody wants them in a container, and they change all the time. The last is Netreel's own code cache. */
const USUALLY_LEFT_OUT: readonly string[] = ['.git', '.netreel', 'netreel/dist/compiled'];
const ATTEMPTS = 5;
const NAMED_MOST = 3;

/** A folder or a file of this machine, and where the hosts have it. */
interface PlacedFolder {
  readonly source: string;
  /** On the hosts. */
  readonly places: readonly string[];
}

/** Netreel's home folder, which is never shared, and its folder of runs, which keeps the bundles. */
interface Paths {
  readonly home: string;
  readonly runs: string;
}

export interface Sharer {
  readonly paths: Paths;
  readonly notice: (text: string) => void;
}

/** Reads the folders of a scenario file. A line that names one by its whole path finds it there, too. */
export function sharing(sharer: Sharer): ShareFolders {
  return (wanted, file, text) => shareFolders(sharer, placed(wanted, file, (whole) => (text.includes(whole) ? [whole]
    : [])));
}

/** The same for a lab with clients of this machine: they say whole paths. */
export function liveSharing(sharer: Sharer): ShareFolders {
  return (wanted, file) => shareFolders(sharer, placed(wanted, file, wholePaths));
}

function placed(wanted: readonly WantedFolder[], file: string, more: (whole: string) => readonly string[]):
  readonly PlacedFolder[] {
  const taken = new Map<string, string>();
  return wanted.map(({ source, place }) => {
    const whole = resolve(dirname(file), source);
    const first = place ?? placeOf(source, whole);
    const other = taken.get(first);
    if (other !== undefined && other !== whole) {
      throw new UserError(EXIT.wrong, `${other} and ${whole} would both be ${first}; give their paths, such as ` +
        `{ ${source}: ${first}-2 }`);
    }
    taken.set(first, whole);
    return { source: whole, places: [...new Set([first, ...more(whole)])] };
  });
}

/** What a scenario says of its folders, for a copy of its file in another place. */
export function shareElsewhere(share: unknown, file: string, copy: string): { readonly [source: string]: string } {
  return Object.fromEntries(placed(shareShape.parse(share), file, () => [])
    .map(({ source, places }) => [relative(resolve(dirname(copy)), source), places[0]!]));
}

/** Lines of a scenario begin in `/`: what lies below its file lies there. Anything else is found by its name. */
function placeOf(source: string, whole: string): string {
  const isBelow = !isAbsolute(source) && !/^\.\.(\/|$)/.test(normalize(source)) && normalize(source) !== '.';
  return isBelow ? resolve('/', source) : `/${basename(whole)}`;
}

/** Only looks whether they are there. */
export const presentFolders: ShareFolders = (wanted, file) => {
  for (const { source } of placed(wanted, file, () => [])) stateOf(source);
  return [];
};

/** Folders that were named on a command line. */
export function shareNamed(sharer: Sharer, sources: readonly string[]): readonly SharedFolder[] {
  return shareFolders(sharer, sources.map((each) => resolve(each))
    .map((source) => ({ source, places: wholePaths(source) })));
}

/** A shell's own idea of where it is may lead over links. */
function wholePaths(path: string): readonly string[] {
  const { PWD: shell = '' } = process.env;
  const folder = process.cwd();
  const isInside = path === folder || path.startsWith(`${folder}/`);
  if (!isInside || shell === folder || !isAbsolute(shell) || !existsSync(shell) || realpathSync(shell) !== folder) {
    return [path];
  }
  return [path, join(shell, relative(folder, path))];
}

function shareFolders({ paths, notice }: Sharer, wanted: readonly PlacedFolder[]): readonly SharedFolder[] {
  if (wanted.length === 0) return [];
  const bundles = new DiskBundles(join(paths.runs, 'files'));
  return wanted.flatMap(({ source, places }) => {
    const found = readFolder(resolve(source), paths, bundles, notice);
    return places.map((path): SharedFolder => ({ path, source, ...found }));
  });
}

function readFolder(folder: string, paths: Paths, bundles: DiskBundles, notice: (text: string) => void):
  Omit<SharedFolder, 'path'> {
  for (let attempt = 1; ; attempt++) {
    try {
      const tally = new Tally(folder);
      const reader = new FolderReader(new Survey(leavingOut(folder, paths.home), tally), tally,
        (path) => new FolderMemory(join(bundles.folder, 'read'), path), (digest) => bundles.holds(digest));
      const digest = reader.read(folder, stateOf(folder));
      for (const bundle of reader.bundles) {
        if (isKept(bundle.digest)) continue;
        const bytes = bundles.load(bundle.digest) ?? bundle.bytes();
        bundles.write(bundle.digest, bytes);
        keepBundle(bundle.digest, bytes);
      }
      if (reader.omissions.length > 0) notice(omitted(reader.omissions));
      return { digest, parts: reader.bundles.map((each) => each.digest).filter((each) => each !== digest) };
    } catch (error) {
      if (error instanceof FolderChanged && attempt < ATTEMPTS) continue;
      if (!(error instanceof FolderChanged)) throw pathError(error, 'read') ?? error;
      throw new UserError(EXIT.wrong, `${folder} changes while it is read; end what writes there, or leave it out by ` +
        `a line in ${join(folder, IGNORE_FILE)}`);
    }
  }
}

function stateOf(folder: string): Stats {
  const state = statSync(folder, { throwIfNoEntry: false });
  if (state === undefined) throw new UserError(EXIT.missing, `${folder} cannot be shared: there is no such folder`);
  if (state.isDirectory() || state.isFile()) return state;
  throw new UserError(EXIT.wrong, `${folder} cannot be shared: it is neither a folder nor a file`);
}

/** The rules of the folder's own file, behind those that hold everywhere. */
function leavingOut(folder: string, home: string): (name: string, path: Path) => boolean {
  const file = join(folder, IGNORE_FILE);
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch {
    return (name, path) =>
      path === home || USUALLY_LEFT_OUT.some((each) => name === each || name.endsWith(`/${each}`));
  }
  const rules = readIgnore([...USUALLY_LEFT_OUT.map((name) => `**/${name}`), text].join('\n'));
  if (typeof rules === 'string') throw new UserError(EXIT.wrong, `${file}: ${rules}`);
  return (name, path) => path === home || rules.leavesOut(name);
}

function omitted(omissions: readonly Omission[]): string {
  const named = omissions.slice(0, NAMED_MOST).map(({ path, reason }) => `${path} (${reason})`).join(', ');
  const more = omissions.length - NAMED_MOST;
  return `not shared: ${named}${more > 0 ? ` and ${more} more` : ''}`;
}
