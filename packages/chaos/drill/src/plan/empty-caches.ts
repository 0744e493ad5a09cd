// The commands that empty caches, so that the read-back has to ask the stores behind them.

import { shellWord } from '@netreel/text';
import { type Cache, hidingCachesOf, merged } from '../facts/caches.js';
import type { CellFacts, RunFacts } from '../facts/facts.js';
import { containersOf, isRunning } from '../facts/services.js';
import { REDIS_PORT, writersOf } from '../facts/trails.js';
import type { ContainerState } from '../observe/containers.js';
import type { Written } from './subject.js';

/** One step for each container that a hiding cache of this cell has in `run`. */
export function emptyingSteps(facts: CellFacts, run: RunFacts): Written[] {
  const caches = merged(writersOf(facts.run).flatMap((workload) => hidingCachesOf(facts, workload)));
  return caches.flatMap((cache) =>
    containersOf(run, cache.service)
      .filter(isRunning)
      .map((container) => ({ [container.host]: `${commandsFor(cache, container).join('; ')}; true` })),
  );
}

/** Redis would load its snapshot at a restart. A swarm starts another task in place of one that is killed. */
function commandsFor({ port, files }: Cache, { name, owner }: ContainerState): string[] {
  const container = shellWord(name);
  if (port === REDIS_PORT) return flushCommands(container);
  return [
    ...(files.length > 0 ? [`docker exec ${container} rm -f ${files.map(shellWord).join(' ')}`] : []),
    owner === 'swarm' ? `docker kill ${container}` : `docker restart -t 0 ${container}`,
  ];
}

/** The commands take the password from the container, so that no scenario holds it. */
function flushCommands(container: string): string[] {
  const settings = `docker inspect -f '{{join .Config.Cmd " "}} {{join .Config.Env " "}}' ${container}`;
  const password = String.raw`sed -n -E 's/.*(requirepass |REDIS_PASSWORD=)"?([^ "$]+).*/\2/p'`;
  return [
    `password=$(${settings} | ${password})`,
    `docker exec ${container} redis-cli flushall`,
    `[ -z "$password" ] || docker exec ${container} redis-cli -a "$password" flushall`,
  ];
}
