// The project that the hosts get: the user's, with its placement, and with networks that span the hosts.

import { type ComposeProject, type ComposeService, imageOf, isJob, mapNamed } from '@netreel/docker-cli';
import { hasRealImages, type LabImages } from '@netreel/sim';
import type { Placement } from './placement.js';
import type { Snapshot } from './snapshot.js';
import { tiesOf, usesEngine } from './ties.js';

/** The profile of the services that only `docker compose run` starts. */
const ON_DEMAND = 'netreel-on-demand';

/** `overlays`: whether bridge networks become overlay networks. */
export function spreadProject(snapshot: Snapshot, placement: Placement, images: LabImages | undefined,
  overlays: boolean): ComposeProject {
  const { project, onDemand } = snapshot;
  const hostsOf = (names: readonly string[]): ReadonlySet<string> => new Set(names.flatMap((name) => placement.get(name)!));
  const isSpread = hostsOf([...placement.keys()]).size > 1;
  const broken = tiesOf(snapshot).filter(({ services }) => hostsOf(services).size > 1);
  const services = mapNamed(project.services, ({ profiles: _profiles, ...rest }, name): ComposeService => {
    const service = rest as ComposeService;
    const external = [...Object.keys(service.networks ?? {}).map((key) => project.networks[key]!),
      ...(service.volumes ?? []).flatMap(({ type, source }) => (type === 'volume' && source ? [project.volumes[source]!] : []))]
      .filter((resource) => resource.external === true);
    const caveats = [...service['x-netreel-caveats'] ?? [],
      ...external.map((resource) => `the external ${resource.name} was created anew, and is empty`),
      ...broken.filter((tie) => tie.services[0] === name)
        .map((tie) => `${tie.services.join(', ')} ${tie.reason}, but their containers are on several hosts`),
      ...isSpread && usesEngine(service) ? ['the Docker socket shows only the containers of one host'] : []];
    // A stand-in finds out that it is a job from the containers beside it, which may now be elsewhere.
    const labels = isSpread && isJob(project, name) ? { labels: { 'netreel.stand-in': 'job', ...service.labels } } : {};
    return { ...service, ...imageChoice(project, name, images), ...labels, 'x-netreel-hosts': placement.get(name)!,
      'x-netreel-caveats': caveats, ...(onDemand.includes(name) ? { profiles: [ON_DEMAND] } : {}) };
  });
  const networks = mapNamed(project.networks, ({ external: _external, ...network }) =>
    (overlays && ['bridge', 'overlay'].includes(network.driver ?? 'bridge')
      ? { ...network, driver: 'overlay', attachable: true } : network));
  return { ...project, services, networks, volumes: mapNamed(project.volumes, ({ external: _external, ...volume }) => volume) };
}

/**
 * A lab's hosts start without images, so a pull stands for the images that the user's engine has. A service with
 * `build` is pulled if its image is real or described, and built if that fails.
 */
function imageChoice(project: ComposeProject, name: string, images: LabImages | undefined): ComposeService {
  const image = imageOf(project, name);
  const isKnown = hasRealImages(images) || Object.hasOwn(images?.described ?? {}, image.replace(/:latest$/, ''));
  return { image, pull_policy: project.services[name]!.build === undefined || isKnown ? 'missing' : 'never' };
}
