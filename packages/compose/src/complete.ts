// Turns merged compose files into a project: selects services by profile, fills in defaults, and checks references.

import { recordOf, type JsonRecord } from './json.js';
import { refuse } from './error.js';
import { readDotenv, readRawEnv } from './dotenv.js';
import type { FileReader } from './file-reader.js';
import { mapNamed, NAMESPACE_KEYS, type Named, type Project, replicasOf, type Resource, type Service, serviceIn }
  from './model.js';
import { startOrder } from './start-order.js';
import type { Variables } from './variables.js';

const CONTAINERS_MAX = 2000;

interface Choices {
  readonly name: string;
  readonly profiles: readonly string[];
  readonly wanted: readonly string[];
  readonly reader: FileReader;
  readonly variables: Variables;
}

/** Throws a ComposeError for a project that contradicts itself. */
export function completed(document: JsonRecord, choices: Choices): Project {
  const all = mapNamed(recordOf(document['services']) as Named<Service>, withDefaults);
  const active = selected(all, choices);
  const services = mapNamed(active, (service, name) => withFiles(withKnownDependencies(service, name, active, all),
    name, choices));
  const used = (section: string, namesIn: (service: Service) => readonly string[]): Named<Resource> => {
    const declared = { ...(section === 'networks' ? { default: {} } : {}), ...recordOf(document[section]) };
    return Object.fromEntries(Object.entries(services).flatMap(([user, service]) => namesIn(service).map((name) => {
      if (!Object.hasOwn(declared, name)) refuse(`service ${user} refers to ${name}, which is not under ${section}:`);
      const resource = (declared as Named<Partial<Resource>>)[name]!;
      return [name, { ...resource, name: resource.name ?? (resource.external ? name : `${choices.name}_${name}`) }];
    })));
  };
  const project: Project = { name: choices.name, services,
    networks: used('networks', ({ networks = {} }) => Object.keys(networks)),
    volumes: used('volumes', ({ volumes = [] }) =>
      volumes.flatMap(({ type, source }) => (type === 'volume' && source ? [source] : []))),
    secrets: used('secrets', ({ secrets = [] }) => secrets.map(({ source }) => source)),
    configs: used('configs', ({ configs = [] }) => configs.map(({ source }) => source)) };
  for (const [name, service] of Object.entries(services)) checkService(name, service);
  if (Object.values(services).reduce((sum, service) => sum + replicasOf(service), 0) > CONTAINERS_MAX) {
    refuse(`a project has at most ${CONTAINERS_MAX} containers`);
  }
  startOrder(project, Object.keys(services));
  return project;
}

function withDefaults(service: Service): Service {
  const { build, links = [], volumes_from: borrowed = [], networks = {}, secrets } = service;
  const implied = (names: readonly (string | undefined)[], restart: boolean): Service['depends_on'] =>
    Object.fromEntries(names.flatMap((name) => (name === undefined ? []
      : [[name, { condition: 'service_started', ...(restart ? { restart } : {}), required: true }]])));
  const dependencies = {
    ...implied(borrowed.filter((each) => !each.startsWith('container:')).map((each) => each.split(':')[0]), false),
    ...implied([...links.map((link) => link.split(':')[0]), ...NAMESPACE_KEYS.map((key) => serviceIn(service[key]))],
      true), ...service.depends_on };
  const hasNetwork = Object.keys(networks).length > 0 || Boolean(service.network_mode) || 'provider' in service;
  return { ...service, ...(hasNetwork ? {} : { networks: { default: null } }),
    ...(Object.keys(dependencies).length > 0 ? { depends_on: dependencies } : {}),
    ...(service.pull_policy === 'if_not_present' ? { pull_policy: 'missing' } : {}),
    ...(build && build.dockerfile_inline === undefined ? { build: { dockerfile: 'Dockerfile', ...build } } : {}),
    ...(secrets && { secrets: secrets.map((use) => ({ target: `/run/secrets/${use.source}`, ...use })) }) };
}

/** A wanted service brings along the services that it needs. */
function selected(all: Named<Service>, { profiles, wanted }: Choices): Named<Service> {
  const needed = new Set(wanted);
  for (const name of needed) {
    if (!Object.hasOwn(all, name)) refuse(`no such service: ${name}`);
    for (const [other, { required }] of Object.entries(all[name]!.depends_on ?? {})) {
      if (required && Object.hasOwn(all, other)) needed.add(other);
    }
  }
  return Object.fromEntries(Object.entries(all).filter(([name, { profiles: own = [] }]) => needed.has(name)
    || own.length === 0 || profiles.includes('*') || own.some((profile) => profiles.includes(profile))));
}

function withKnownDependencies(service: Service, name: string, active: Named<Service>, all: Named<Service>): Service {
  if (service.depends_on === undefined) return service;
  return { ...service, depends_on: Object.fromEntries(Object.entries(service.depends_on).filter(([other, need]) => {
    if (Object.hasOwn(active, other)) return true;
    if (!Object.hasOwn(all, other)) return refuse(`service ${name} depends on undefined service ${other}`);
    return need.required && refuse(`service ${name} depends on ${other}, which needs the profile ${
      all[other]!.profiles!.join(' or ')}`);
  })) };
}

/** Puts the contents of `env_file` and `label_file` below the service's own variables and labels. */
function withFiles({ env_file: envFiles = [], label_file: labelFiles = [], ...given }: Service, name: string,
  { reader, variables }: Choices): Service {
  const service = given as Service;
  const own = new Map(Object.entries(service.environment ?? {}));
  const outer: Variables = { ...variables, get: (key) => variables.get(key) ?? own.get(key) ?? undefined };
  const [environment, labels] = [new Map<string, string>(), new Map<string, string>()];
  for (const { path, required = true, format } of envFiles) {
    if (!required && !reader.has(path)) continue;
    const text = reader.envText(path, `service ${name}: the env file`);
    if (format === 'raw') readRawEnv(text, outer, environment);
    else readDotenv(path, text, outer, environment);
  }
  for (const path of labelFiles) readDotenv(path, reader.text(path, `service ${name}: the label file`), outer, labels);
  return { ...service,
    ...(environment.size > 0 ? { environment: { ...Object.fromEntries(environment), ...service.environment } } : {}),
    ...(labels.size > 0 ? { labels: { ...Object.fromEntries(labels), ...service.labels } } : {}) };
}

function checkService(name: string, service: Service): void {
  const { image, build, scale, deploy, networks = {} } = service;
  const flaws: readonly (readonly [boolean, string])[] = [
    [!image && build === undefined && !('provider' in service), 'has neither an image nor a build'],
    [build?.dockerfile !== undefined && build.dockerfile_inline !== undefined,
      'has both dockerfile and dockerfile_inline'],
    [Boolean(service.network_mode) && Object.keys(networks).length > 0, 'has both network_mode and networks'],
    [scale !== undefined && scale !== (deploy?.replicas ?? scale), 'has other values for scale and deploy.replicas'],
    [replicasOf(service) < 0, 'has a negative number of replicas'],
    [replicasOf(service) > 1 && service.container_name !== undefined, 'has several replicas and one container_name'],
  ];
  for (const [isWrong, problem] of flaws) if (isWrong) refuse(`service ${name} ${problem}`);
}
