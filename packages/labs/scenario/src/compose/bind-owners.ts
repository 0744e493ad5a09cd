// The key `owners` of a project. It names binds by their paths in a container, which no machine changes.

import { posix } from 'node:path';
import type { LabSpec } from '@netreel/sim';
import type { ScenarioSource } from '../source/position.js';
import { isWithin } from './host-paths.js';
import { projectKeyOf } from './shape.js';
import { type Snapshot, selectionOf } from './snapshot.js';

/** An entry has no effect once its mount is a volume, as after a remedy of the drill. */
export function bindOwnersOf(source: ScenarioSource, { project: { services } }: Snapshot): Pick<LabSpec, 'bindOwners'> {
  const entries = Object.entries(selectionOf(source).owners ?? {}).flatMap(([name, owners]) =>
    Object.entries(owners).flatMap(([target, owner]) => {
      const [mount] = (services[name]?.volumes ?? [])
        .filter((each) => isWithin(target, each.target))
        .sort((a, b) => b.target.length - a.target.length);
      if (mount === undefined) {
        const key = [projectKeyOf(source.value)!, 'owners', name];
        throw source.error(key, `there is no service ${name} that mounts ${target}`);
      }
      const inner = posix.relative(mount.target, target);
      return mount.type === 'bind' ? [[posix.resolve('/', mount.source!, inner), owner] as const] : [];
    }),
  );
  return entries.length === 0 ? {} : { bindOwners: Object.fromEntries(entries) };
}
