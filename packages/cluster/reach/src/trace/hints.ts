// Where to look next if neither the copy nor a sign explains why a request fails.

import type { Evidence, KnownConnection, Sign } from '@netreel/sim';
import { sh } from '@netreel/text';
import { knownAs } from '../diagnosis/witness.js';
import { namesOf } from '../explain/causes/container-name.js';
import type { Scene } from '../explain/scene.js';
import { hasStartedAfter } from '../inventions.js';
import { isSelected } from '../matrix.js';
import { type Resident, serviceOf } from '../parties.js';
import { type Leg, serversOf } from './leg.js';
import { servesName } from './upstreams.js';

/** Those of the request's connections, and of the containers that it reaches. `site` is the name that was asked for. */
export function hintsFor(legs: readonly Leg[], site: string, evidence: Evidence | undefined): Sign[] {
  const servers = legs.flatMap(serversOf);
  return (evidence?.hints ?? []).flatMap(({ from, target, serves, ...sign }) => {
    const own = legs.filter(({ sender }) => isSelected(sender, [from]));
    const isReached = servers.some((server) => isSelected(server, [from]));
    const isAbout =
      target === undefined
        ? isReached && (serves === undefined || servesName({ serves }, site))
        : own.some((leg) => knownAs([{ from, target, source: 'log' }], leg.target, leg).length > 0)
          || (isReached && own.length === 0);
    return isAbout ? sign : [];
  });
}

/** For a container that answers with errors. `known` are its own connections. */
export function adviceForFailing(
  server: Resident,
  scene: Scene,
  known: readonly KnownConnection[],
  causes: readonly string[] = [],
): Pick<Sign, 'command' | 'causes'> {
  const { name, container } = server;
  const service = serviceOf(server);
  const line = service ? sh`docker service logs --tail 20 ${service}` : sh`docker logs --tail 20 ${container!.name}`;
  // A proxy that follows labels learns of each new address.
  const named = known.flatMap(({ target, source, success }) =>
    source === 'label' || success ? [] : target.split(':')[0]!,
  );
  const newer = scene.containers.find(
    (each) => hasStartedAfter(scene, each, server) && namesOf(each).some((one) => named.includes(one)),
  );
  const stale = newer && `${name} still uses the address that ${newer.name} had before its last start: restart ${name}`;
  return {
    command: { host: service ? 'a manager' : scene.nodeName(server.node), line },
    causes: [...(stale ? [stale] : []), ...causes],
  };
}
