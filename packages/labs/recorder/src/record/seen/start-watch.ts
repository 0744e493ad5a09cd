// Starts the watch that the values of `--watch` ask for.

import type { Follower } from '../follower.js';
import type { RemoteEngine } from '@netreel/clone';
import type { PublishedTargets } from './published-targets.js';
import { PUBLISHED, type Target, targetsOf } from './targets.js';
import { type UrlSurroundings, UrlWatch } from './url-watch.js';

interface Surroundings extends Omit<UrlSurroundings, 'named' | 'published'> {
  readonly remotes: readonly RemoteEngine[];
  readonly followers: ReadonlyMap<RemoteEngine, Follower>;
}

export async function startWatch(values: readonly string[], around: Surroundings): Promise<UrlWatch> {
  const named = targetsOf(values);
  const published = values.includes(PUBLISHED) ? await publishedTargets(named, around) : undefined;
  return new UrlWatch({ ...around, named, published });
}

async function publishedTargets(named: readonly Target[], around: Surroundings): Promise<PublishedTargets> {
  const { remotes, followers, memories } = around;
  const { PublishedTargets } = await import('./published-targets.js');
  const { ServerAddresses, dialledFor } = await import('./server-addresses.js');
  const dialled = await Promise.all(remotes.map(dialledFor));
  const addresses = new ServerAddresses((host) => {
    const found = [...followers].find(([, { engine }]) => engine.host === host);
    return found && { dialled: dialled[remotes.indexOf(found[0])], hostname: found[1].hostname };
  });
  return new PublishedTargets({
    ...around,
    addresses,
    named: new Set(named.map(({ address }) => address.name)),
    resumed: new Set([...memories].flatMap(([name, { wasUp }]) => (wasUp ? name : []))),
  });
}
