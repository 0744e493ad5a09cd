// The copy binds no file of the user. Each bind leads into one volume, which has copies of them.

import { lstatSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { isWithin } from '@netreel/scenario';
import type { LabSpec } from '@netreel/sim';
import { type Entry, entriesOf } from '../engine/archive.js';

/** A path of this machine, and where a lab's host has it. */
interface UsedPath {
  readonly source: string;
  readonly place: string;
}

const LIMITS = { bytes: 2e9, files: 500_000 } as const;
const SETTINGS = /^\/(etc\/(localtime|timezone|passwd|group|(ssl|pki)(\/.*)?)|dev\/(null|u?random))$/;
const SYSTEM = /^\/($|(proc|sys|dev|(var\/)?run|var\/lib\/docker)(\/|$))|\.sock$/;

export class Binds {
  private readonly used: readonly UsedPath[];

  constructor(
    used: readonly UsedPath[],
    private readonly owners: NonNullable<LabSpec['bindOwners']> = {},
  ) {
    // The engine would follow a link in a bind's source, and so leave the volume.
    this.used = used
      .map(({ source, place }) => ({ source: realpathSync(source), place }))
      .sort((a, b) => b.place.length - a.place.length);
  }

  /** The files and folders that are copied, without those within another. */
  get roots(): string[] {
    const sources = [...new Set(this.used.map(({ source }) => source))];
    return sources.filter((path) => !sources.some((other) => other !== path && isWithin(path, other)));
  }

  /** `setting`: the host's own, read-only. `empty`: a new folder, as in the lab. */
  kindOf(place: string): 'copied' | 'setting' | 'system' | 'empty' {
    const source = this.sourceOf(place);
    if (source !== undefined) {
      return hasLink(source) || /^\/($|(proc|sys|dev)(\/|$))/.test(source) ? 'system' : 'copied';
    }
    if (SETTINGS.test(resolve(place))) return 'setting';
    return SYSTEM.test(resolve(place)) || isSpecial(place) ? 'system' : 'empty';
  }

  /** Its path within the volume. */
  pathOf(place: string): string {
    const source = this.sourceOf(place);
    return source === undefined ? join('empty', resolve(place)) : join('copied', source);
  }

  *entries(): Generator<Entry> {
    for (const root of this.roots) yield* entriesOf(root, join('copied', root));
    for (const [place, owner] of Object.entries(this.owners)) {
      if (this.kindOf(place) === 'empty') yield { name: this.pathOf(place), owner };
    }
  }

  /** Refuses what cannot be read, or is too much. */
  sizeBytes(): number {
    let [bytes, files] = [0, 0];
    try {
      for (const { source } of this.entries()) {
        if (source === undefined) continue;
        bytes += source.stats.size;
        if (bytes <= LIMITS.bytes && ++files <= LIMITS.files) continue;
        throw new UserError(
          EXIT.wrong,
          `the binds have more than ${LIMITS.bytes / 1e9} GB or ${LIMITS.files} files, at ${source.path}`,
        );
      }
    } catch (error) {
      throw pathError(error, 'read') ?? error;
    }
    return bytes;
  }

  private sourceOf(place: string): string | undefined {
    const outer = this.used.find((each) => isWithin(place, each.place));
    return outer && join(outer.source, relative(outer.place, place));
  }
}

const hasLink = (path: string): boolean =>
  path !== '/' && (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() || hasLink(dirname(path)));

function isSpecial(path: string): boolean {
  try {
    const stats = statSync(path);
    return !stats.isFile() && !stats.isDirectory();
  } catch {
    return false;
  }
}
