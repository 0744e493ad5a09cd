// The keys of a compose file, by the Compose specification.

import type { Json } from '@netreel/sim';
import { dig, recordOf } from './json.js';
import { anything, bytes, decimal, duration, each, filePath, flag, type Form, isMapping, list, named, object, oneOrMore,
  pairs, type Place, shortOrLong, text, texts, whole, wrong } from './forms.js';
import { attachments, command, dependencies, devices, envFiles, extraHosts, fileUses, healthTest, isRemote, mounts,
  ports, ulimits } from './short-forms.js';

const labels = pairs('');
const variables = pairs(null);

const contextOf = (word: string, at: Place): string => (isRemote(word) ? word : at.located(word));

const BUILD = shortOrLong((word, at) => ({ context: contextOf(word, at) }), object({
  context: (value, at) => contextOf(text(value, at), at),
  ...each(text, 'dockerfile dockerfile_inline network target isolation'), ...each(flag, 'no_cache pull privileged'),
  ...each(texts, 'entitlements cache_from cache_to tags platforms'),
  ...each(anything, 'ssh additional_contexts provenance sbom no_cache_filter'),
  args: variables, labels, shm_size: bytes, extra_hosts: extraHosts, secrets: fileUses, ulimits,
}));

const UPDATE = object({ parallelism: whole, ...each(duration, 'delay monitor'), ...each(text, 'failure_action order'),
  max_failure_ratio: decimal });

const DEPLOY = object({
  ...each(text, 'mode endpoint_mode'), replicas: whole, labels, ...each(UPDATE, 'update_config rollback_config'),
  resources: object({ limits: object({ cpus: decimal, memory: bytes, pids: whole }),
    reservations: object({ cpus: decimal, memory: bytes, ...each(list(anything), 'generic_resources devices') }) }),
  restart_policy: object({ condition: text, max_attempts: whole, ...each(duration, 'delay window') }),
  placement: object({ constraints: texts, preferences: list(anything), max_replicas_per_node: whole }),
});

const HOOKS = list(object({ command, ...each(text, 'user working_dir'), privileged: flag, environment: variables }));

const SERVICE = object({
  ...each(text, 'image container_name hostname domainname user working_dir restart stop_signal platform pull_policy '
    + 'pull_refresh_after network_mode mac_address ipc pid uts userns_mode cgroup cgroup_parent cpuset isolation '
    + 'runtime'),
  ...each(flag, 'attach init privileged read_only stdin_open tty oom_kill_disable use_api_socket'),
  ...each(whole, 'scale cpu_count cpu_percent cpu_shares cpu_quota cpu_period mem_swappiness oom_score_adj pids_limit'),
  ...each(bytes, 'mem_limit mem_reservation memswap_limit shm_size'),
  ...each(texts, 'cap_add cap_drop device_cgroup_rules dns_opt expose external_links group_add links profiles '
    + 'security_opt volumes_from x-netreel-hosts x-netreel-caveats'),
  ...each(oneOrMore(text), 'dns dns_search tmpfs'), ...each(labels, 'labels annotations sysctls storage_opt'),
  ...each(anything, 'develop blkio_config credential_spec gpus models provider pre_start cpu_rt_period cpu_rt_runtime'),
  ...each(command, 'command entrypoint'), ...each(fileUses, 'secrets configs'), ...each(HOOKS, 'post_start pre_stop'),
  build: BUILD, deploy: DEPLOY, cpus: decimal, depends_on: dependencies, devices, env_file: envFiles,
  label_file: oneOrMore(filePath), environment: variables, extra_hosts: extraHosts, networks: attachments, ports,
  stop_grace_period: duration, ulimits, volumes: mounts, logging: object({ driver: text, options: labels }),
  healthcheck: object({ test: healthTest, disable: flag, retries: whole,
    ...each(duration, 'interval timeout start_period start_interval') }),
  extends: shortOrLong((service) => ({ service }), object({ service: text, file: filePath })),
});

/** `external: { name: x }` is the former spelling of `external: true` with `name: x`. */
const resource = (keys: { readonly [key: string]: Form }): Form => (value, at) => {
  const former = dig(value, 'external');
  const given = isMapping(former) ? { ...former, ...recordOf(value), external: true } as Json : value;
  return object({ name: text, external: flag, driver: text, driver_opts: labels, labels, ...keys })(given, at);
};

const NETWORK = resource({ ...each(flag, 'internal attachable enable_ipv4 enable_ipv6'),
  ipam: object({ driver: text, options: labels,
    config: list(object({ ...each(text, 'subnet ip_range gateway'), aux_addresses: labels })) }) });

const FILE_SOURCE = resource({ file: filePath, ...each(text, 'environment content template_driver') });

const section = (member: Form): Form => (value, at) => {
  const odd = Object.keys(recordOf(value)).find((name) => !/^[\w.-]+$/.test(name) || name === '__proto__');
  return odd === undefined ? named(member)(value, at)
    : wrong(at, `${JSON.stringify(odd)} is no name; a name consists of letters, digits, ., _ and -`);
};

/** A whole document. */
export const DOCUMENT: Form = object({
  version: text, name: text, models: anything,
  include: list(shortOrLong((path, at) => ({ path: [at.located(path)] }),
    object({ ...each(oneOrMore(filePath), 'path env_file'), project_directory: filePath }))),
  services: section(SERVICE), networks: section(NETWORK), volumes: section(resource({})),
  ...each(section(FILE_SOURCE), 'secrets configs'),
});
