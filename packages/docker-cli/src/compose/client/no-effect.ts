// Keys of a service that this client reads and does not pass on. The engine reports the settings that it ignores.

import { dig } from '../../json.js';
import type { Json } from '@netreel/sim';
import type { Project } from '../project/model.js';
import { filesOf } from './container-spec.js';

const OF_SERVICE = ('blkio_config cpu_rt_period cpu_rt_runtime credential_spec develop models pre_start '
  + 'pull_refresh_after deploy.endpoint_mode deploy.labels deploy.placement deploy.rollback_config '
  + 'deploy.update_config deploy.restart_policy.delay deploy.restart_policy.window '
  + 'deploy.resources.reservations.cpus deploy.resources.reservations.generic_resources').split(' ');
const OF_BUILD = 'additional_contexts entitlements isolation privileged secrets shm_size ssh ulimits'.split(' ');

/** The keys without effect when a service's containers are created. */
export function keysWithoutEffect(project: Project, name: string): readonly string[] {
  const service = project.services[name]!;
  const at = (key: string): Json | undefined => dig(service as Json, ...key.split('.'));
  const files = filesOf(project, service).flatMap(({ use, source }) => {
    // A file is bound as it is. One with `content` is copied in by the client, whose archives have no owners.
    const keys = source.file === undefined ? ['uid', 'gid'] as const : ['uid', 'gid', 'mode'] as const;
    return [...keys.filter((key) => use[key] !== undefined), ...['driver', 'template_driver'].filter((key) => key in source)]
      .map((key) => `${key} of ${use.source}`);
  });
  const mounts = ['bind.recursive', 'volume.labels', 'image.subpath'].filter((key) =>
    service.volumes?.some((mount) => dig(mount as unknown as Json, ...key.split('.')) !== undefined));
  const devices = (service.devices ?? []).filter(({ source }) => !source.startsWith('/'));
  return [...OF_SERVICE.filter((key) => at(key) !== undefined), ...files, ...mounts,
    ...devices.map(({ source }) => `the device ${source}`),
    ...[undefined, 'replicated'].includes(at('deploy.mode') as string) ? [] : ['deploy.mode'],
    ...[undefined, 'linux', 'linux/amd64', 'linux/x86_64'].includes(at('platform') as string) ? [] : ['platform']];
}

/** The keys without effect when a service's image is built. */
export function buildKeysWithoutEffect({ services }: Project, name: string): readonly string[] {
  return OF_BUILD.filter((key) => key in services[name]!.build!).map((key) => `build.${key}`);
}
