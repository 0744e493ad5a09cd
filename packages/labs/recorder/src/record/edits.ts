// Tells which settings got other values. It compares them in memory, since even a hash would give a weak secret away.

import { type Cluster, type Edit, PAIR_FLAGS, type Runnable, byId, splitPair } from '@netreel/clone';

interface Version {
  /** By flag and key. */
  readonly values: ReadonlyMap<string, string>;
  readonly edits: readonly Edit[];
}

const NAMES_MAX = 2_000;
const EDITS_MAX = 20;
/** Compose creates a replacement under such a name, and renames it later. */
const TEMPORARY_PREFIX = /^[\da-f]{12}_/;
/** These change with any other setting. */
const BOOKKEEPING = /^com\.docker\.(compose|stack)\./;

export class Edits {
  private ofId = new Map<string, Version>();
  /** Also of those that were removed, least recently changed first. */
  private readonly ofName = new Map<string, Version>();

  /** Gives `redacted` with the edits of its containers and services. */
  marked(real: Cluster, redacted: Cluster, atMs: number): Cluster {
    const originals = byId<Runnable>([...real.containers, ...real.services]);
    const before = this.ofId;
    this.ofId = new Map();
    const mark = <T extends Runnable>(item: T): T => {
      const original = originals.get(item.id)!;
      // What comes from an earlier recording has lost its values.
      if (original.declared !== undefined) return item;
      const name = `${item.host}/${item.name.replace(TEMPORARY_PREFIX, '')}`;
      const own = before.get(item.id);
      const version = nextVersion(own ?? this.ofName.get(name), original, item, atMs);
      this.ofId.set(item.id, version);
      if (version !== own || !this.ofName.has(name)) this.remember(name, version);
      return version.edits.length === 0 ? item : { ...item, edits: version.edits };
    };
    return { ...redacted, containers: redacted.containers.map(mark), services: redacted.services.map(mark) };
  }

  private remember(name: string, version: Version): void {
    this.ofName.delete(name);
    this.ofName.set(name, version);
    if (this.ofName.size > NAMES_MAX) this.ofName.delete(this.ofName.keys().next().value!);
  }
}

function nextVersion(last: Version | undefined, original: Runnable, redacted: Runnable, atMs: number): Version {
  const values = valuesIn(original);
  if (last === undefined) return { values, edits: [] };
  const differing = [...values.keys()].filter((setting) => values.get(setting) !== last.values.get(setting));
  if (differing.length === 0 && values.size === last.values.size) return last;
  // Redaction also hides some keys.
  const shown = valuesIn(redacted);
  const edits = differing
    .filter((setting) => last.values.has(setting) && shown.has(setting))
    .map(splitPair)
    .map(([flag, key]) => ({ flag, key, atMs }));
  return { values, edits: edits.slice(0, EDITS_MAX) };
}

function valuesIn({ options, command, entrypoint }: Runnable): Map<string, string> {
  const values = new Map([
    ['command=', command.join('\0')],
    ['entrypoint=', entrypoint.join('\0')],
  ]);
  for (const [flag, text = ''] of options) {
    const [key, value] = PAIR_FLAGS.has(flag) ? splitPair(text) : ['', text];
    const setting = `${flag}=${key}`;
    if (!BOOKKEEPING.test(key)) values.set(setting, `${values.get(setting) ?? ''}\0${value}`);
  }
  return values;
}
