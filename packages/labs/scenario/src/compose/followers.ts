// What an `up` of the whole project does to other services when one gets a new container. An `up` of that service
// alone does none of it.

import { NAMESPACE_KEYS, serviceIn } from '@netreel/compose';
import type { ServiceSummary } from './summary.js';

type Declared = Pick<ServiceSummary, 'name' | 'settings'>;

export interface Follower {
  readonly name: string;
  /** The key of its settings that makes it follow, such as `links`. */
  readonly key: string;
  /** It gets a new container too. Otherwise it is stopped and started. */
  readonly isRecreated: boolean;
}

/** A service with `volumes_from` is none, since a new container takes over the volumes of the old one. */
export function followersOf(services: readonly Declared[], name: string): Follower[] {
  const followers = new Map<string, Follower>();
  const replaced = new Set([name]);
  // The loop also visits the members that it adds.
  for (const leader of replaced) {
    for (const service of services) {
      const follower = replaced.has(service.name) ? undefined : asFollowerOf(leader, service);
      if (follower !== undefined) followers.set(service.name, follower);
      if (follower?.isRecreated) replaced.add(service.name);
    }
  }
  return [...followers.values()];
}

function asFollowerOf(leader: string, { name, settings }: Declared): Follower | undefined {
  const namespace = NAMESPACE_KEYS.find((key) => serviceIn(settings[key]) === leader);
  if (namespace !== undefined) return { name, key: namespace, isRecreated: true };
  if (!settings.depends_on?.[leader]?.restart) return undefined;
  const isLinked = settings.links?.some((link) => link.split(':')[0] === leader);
  return { name, key: isLinked ? 'links' : 'depends_on', isRecreated: false };
}
