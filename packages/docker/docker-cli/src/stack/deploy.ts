// docker stack deploy and docker stack config: a compose file as a swarm's networks, secrets, configs and services.

import { type Json, reportCaveat } from '@netreel/sim';
import { type Command, exactly, type Invocation, none } from '../command.js';
import { type Composition, loadComposition } from './file/load.js';
import { outerName } from './file/sections.js';
import { compositionText } from './file/write.js';
import { readFile } from '../container/files.js';
import { ask, command, request, succeeded } from '../daemon.js';
import { filterQuery } from '../filters.js';
import { flagTable } from '../flags/declare.js';
import { readImageName } from '../image/reference.js';
import { dig, listOf, numberOf, recordOf, textOf, type JsonRecord } from '../json.js';
import { attempt, attempted, refuse, Refusal } from '../refusal.js';
import { converged } from '../service/converge.js';
import { digestWarning, warn } from '../service/digest.js';
import { nameOf } from '../service/list.js';
import { tagged } from '../service/spec.js';
import type { CliContext, Conversation } from '../step.js';
import { IMAGE_LABEL, scopedName, stackLabels } from './labels.js';
import { ofStack } from './list.js';
import { stackServiceSpec, type StackPlace } from './service-spec.js';

const NO_MANAGER = 'this node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this ' +
  'node to swarm and try again';
/** What a swarm has no use for. */
const UNSUPPORTED = ['build', 'cgroupns_mode', 'cgroup_parent', 'devices', 'domainname', 'external_links', 'ipc',
  'links',
  'mac_address', 'network_mode', 'pid', 'privileged', 'restart', 'security_opt', 'shm_size', 'userns_mode'];
const DEPRECATED: ReadonlyMap<string, string> = new Map([
  ['container_name', 'Setting the container name is not supported.'],
  ['expose', 'Exposing ports is unnecessary - services on the same network can access each other\'s containers on any '
    + 'port.'],
]);

export const stackDeploy: Command = {
  paths: ['stack deploy'],
  synonyms: new Map([['stack up', 'stack deploy']]),
  usage: '[OPTIONS] STACK',
  about: 'Deploy a new stack or update an existing stack',
  flags: flagTable(`
  -c, --compose-file strings   Path to a Compose file, or "-" to read
                               from stdin
  -d, --detach                 Exit immediately instead of waiting for
                               the stack services to converge (default true)
      --prune                  Prune services that are no longer referenced
  -q, --quiet                  Suppress progress output
      --resolve-image string   Query the registry to resolve image digest
                               and supported platforms ("always",
                               "changed", "never") (default "always")
      --with-registry-auth     Send registry authentication details to
                               Swarm agents
`),
  words: exactly(1),
  run: deploy,
};

export const stackConfig: Command = {
  paths: ['stack config'],
  usage: '[OPTIONS]',
  about: 'Outputs the final config file, after doing merges and interpolations',
  flags: flagTable(`
  -c, --compose-file strings   Path to a Compose file, or "-" to read
                               from stdin
      --skip-interpolation     Skip interpolation and output only merged
                               config
`),
  words: none,
  *run({ flags, context, output }) {
    const composition = loadComposition(context, flags.list('compose-file'), {
      interpolate: !flags.bool('skip-interpolation'), complain: (line) => output.complain(line) });
    output.write('stdout', compositionText(composition));
    return 0;
  },
};

function* deploy(invocation: Invocation): Conversation<number> {
  const { flags, words, context, output } = invocation;
  const stack = words[0]!;
  const own = ofStack(stack);
  const composition = loadComposition(context, flags.list('compose-file'), { forbidden,
    complain: (line) => output.complain(line) });
  for (const line of warningsOf(composition)) output.complain(line);
  const resolves = flags.text('resolve-image');
  if (!['always', 'changed', 'never'].includes(resolves)) refuse(`Invalid option ${resolves} for flag --resolve-image`);
  if (!flags.changed('detach')) {
    output.complain('Since --detach=false was not specified, tasks will be created in the background.');
    output.complain('In a future release, --detach=false will become the default.');
  }
  const { body: info } = yield* command('GET', '/info');
  if (dig(info, 'Swarm', 'ControlAvailable') !== true) refuse(NO_MANAGER);
  const names = Object.keys(composition.services);
  for (const [name, service] of Object.entries(composition.services)) {
    checkImage(name, textOf(dig(service, 'image')));
    const about = { subject: `service ${name}` };
    for (const path of listOf(dig(service, 'x-netreel-unshared'))) reportCaveat(['unshared-path', textOf(path)], about);
    for (const detail of listOf(dig(service, 'x-netreel-caveats'))) reportCaveat(['as-read', textOf(detail)], about);
  }
  if (flags.bool('prune')) yield* prune(invocation, stack, names);
  yield* makeNetworks(invocation, stack, composition);
  const files = new Map<string, string>();
  for (const kind of ['secret', 'config'] as const) yield* storeFiles(invocation, stack, composition, kind, files);
  const place: StackPlace = { stack, composition, fileReference: (kind, name, file) => {
    const id = files.get(`${kind}/${name}`) ?? refuse(`${kind} not found: ${name}`);
    return kind === 'secret' ? { File: file as Json, SecretID: id, SecretName: name }
      : { File: file as Json, ConfigID: id, ConfigName: name };
  } };
  const specs = names.map((name) => stackServiceSpec(place, name));
  const { body: services } = yield* command('GET', '/services', filterQuery([own]));
  const ids: string[] = [];
  for (const spec of specs) ids.push(yield* bringService(invocation, spec, listOf(services)));
  if (!flags.changed('detach') || flags.bool('detach')) return 0;
  yield* sideBySide(ids.map((id) => converged(invocation, id, flags.bool('quiet'))));
  return 0;
}

/** Conversations that pause now and then: in each round every one goes on until it does. */
function* sideBySide(conversations: readonly Conversation<number>[]): Conversation<void> {
  const going = new Set(conversations);
  while (going.size > 0) {
    let ns = 0;
    for (const each of going) {
      let step = each.next(undefined);
      while (step.done !== true && step.value.kind !== 'pause') step = each.next(yield step.value);
      if (step.done === true) going.delete(each);
      else if (step.value.kind === 'pause') ns = step.value.ns;
    }
    if (ns > 0) yield { kind: 'pause', ns };
  }
}

export function checkImage(service: string, image: string): void {
  const name = image === '' ? new Refusal('no image specified') : attempt(() => readImageName(image));
  if (name instanceof Refusal) refuse(`invalid image reference for service ${service}: ${name.text}`);
}

/** What to write instead. */
const INSTEAD: ReadonlyMap<string, string> = new Map([
  ['extends', 'Support for `extends` is not implemented yet.'],
  ['volume_driver', 'Instead of setting the volume driver on the service, define a volume using the top-level ' +
    '`volumes` option and specify the driver there.'],
  ['volumes_from', 'To share a volume between services, define it using the top-level `volumes` option and reference ' +
    'it from each service that shares it using the service-level `volumes` option.'],
]);

export function forbidden(names: readonly string[]): string {
  return `Compose file contains unsupported options:\n\n${names.map((name) =>
    `${name}: ${INSTEAD.get(name) ?? 'Set resource limits using deploy.resources'}`).join('\n\n')}\n`;
}

const keysOf = ({ services }: Composition): ReadonlySet<string> =>
  new Set(Object.values(services).flatMap((service) => Object.keys(recordOf(service))));

/** The client calls `restart` unsupported, and still uses it where `restart_policy` is absent. */
export const ignoredKeysOf = (composition: Composition): string[] =>
  [...UNSUPPORTED, 'container_name', 'depends_on', 'tmpfs']
    .filter((key) => key !== 'restart' && keysOf(composition).has(key));

function warningsOf(composition: Composition): readonly string[] {
  const used = keysOf(composition);
  const unsupported = UNSUPPORTED.filter((key) => used.has(key));
  const deprecated = [...DEPRECATED].filter(([key]) => used.has(key)).map(([key, why]) => `${key}: ${why}`);
  return [
    ...(unsupported.length === 0 ? [] : [`Ignoring unsupported options: ${[...unsupported].sort().join(', ')}\n`]),
    ...(deprecated.length === 0 ? [] : [`Ignoring deprecated options:\n\n${deprecated.join('\n\n')}\n`]),
  ];
}

function* prune({ output }: Invocation, stack: string, names: readonly string[]): Conversation<void> {
  const { body } = yield* command('GET', '/services', filterQuery([ofStack(stack)]));
  for (const service of listOf(body)) {
    if (names.some((name) => scopedName(stack, name) === nameOf(service))) continue;
    output.line(`Removing service ${nameOf(service)}`);
    yield* command('DELETE', `/services/${textOf(dig(service, 'ID'))}`);
  }
}

/** Those that some service is on; an external one has to be there. */
function* makeNetworks({ output }: Invocation, stack: string, composition: Composition): Conversation<void> {
  const used = new Set(Object.values(composition.services).flatMap((service) => {
    const named = Object.keys(recordOf(dig(service, 'networks')));
    return named.length === 0 ? ['default'] : named;
  }));
  const networks = [...used].map((name) => ({ config: recordOf(composition.networks[name]),
    name: outerName(name, composition.networks[name], (own) => scopedName(stack, own)) }));
  for (const { name, config } of networks) {
    if ((config['external'] ?? false) === false || ['host', 'bridge', 'none'].includes(name)) continue;
    const found = yield* ask(request('GET', `/networks/${name}`));
    if (!succeeded(found)) refuse(`network "${name}" is declared as external, but could not be found. You need to `
      + 'create a swarm-scoped network before the stack is deployed');
    if (dig(found.body, 'Scope') !== 'swarm') refuse(`network "${name}" is declared as external, but it is not in the `
      + `right scope: "${textOf(dig(found.body, 'Scope'))}" instead of "swarm"`);
  }
  const { body } = yield* command('GET', '/networks', filterQuery([ofStack(stack)]));
  const there = new Set(listOf(body).map((network) => textOf(dig(network, 'Name'))));
  for (const { name, config } of networks) {
    if (there.has(name) || (config['external'] ?? false) !== false) continue;
    output.line(`Creating network ${name}`);
    const made = yield* attempted(command('POST', '/networks/create', {}, networkBody(stack, name, config)));
    if (made instanceof Refusal) refuse(`failed to create network ${name}: ${made.text}`);
  }
}

function networkBody(stack: string, name: string, config: JsonRecord): Json {
  const ipam = config['ipam'];
  const pools = listOf(dig(ipam ?? null, 'config')).map((pool) => ({ Subnet: textOf(dig(pool, 'subnet')) }));
  return { Driver: textOf(config['driver']) || 'overlay', Scope: '', IPAM: ipam === undefined ? null
    : { Driver: textOf(dig(ipam, 'driver')), Options: null, Config: pools.length === 0 ? null : pools },
  Internal: config['internal'] === true, Attachable: config['attachable'] === true, Ingress: false, ConfigOnly: false,
  ConfigFrom: null, Options: config['driver_opts'] ?? null, Labels: stackLabels(stack, config['labels']) as Json,
  Name: name, CheckDuplicate: true };
}

/** Secrets or configs: made or, where only their labels differ, kept. `ids` gets them by kind and name. */
function* storeFiles({ context, output }: Invocation, stack: string, composition: Composition,
  kind: 'secret' | 'config', ids: Map<string, string>): Conversation<void> {
  const specs: (readonly [string, JsonRecord | undefined])[] = Object.entries(composition[`${kind}s`])
    .map(([key, value]) => {
      const name = outerName(key, value, (own) => scopedName(stack, own));
      return [name, dig(value ?? null, 'external') === true ? undefined : fileSpec(context, stack, name,
        recordOf(value))];
    });
  for (const [name, spec] of specs) {
    const found = yield* ask(request('GET', `/${kind}s/${name}`));
    if (succeeded(found)) ids.set(`${kind}/${name}`, textOf(dig(found.body, 'ID')));
    if (spec === undefined) continue;
    if (!succeeded(found)) output.line(`Creating ${kind} ${name}`);
    const stored = yield* attempted(succeeded(found)
      ? command('POST', `/${kind}s/${textOf(dig(found.body, 'ID'))}/update`,
        { version: String(numberOf(dig(found.body, 'Version', 'Index'))) }, spec as Json)
      : command('POST', `/${kind}s/create`, {}, spec as Json));
    if (stored instanceof Refusal) {
      return refuse(`failed to ${succeeded(found) ? 'update' : 'create'} ${kind} ${name}: ${stored.text}`);
    }
    if (!succeeded(found)) ids.set(`${kind}/${name}`, textOf(dig(stored.body, 'ID')));
  }
}

function fileSpec(context: CliContext, stack: string, name: string, config: JsonRecord): JsonRecord {
  const { driver, driver_opts: options, template_driver: template } = config;
  return { Name: name, Labels: stackLabels(stack, config['labels']) as Json,
    ...(driver === undefined ? { Data: readFile(context, textOf(config['file'])).toBase64() }
      : { Driver: { Name: driver, ...(options === undefined ? {} : { Options: options }) } }),
    ...(template === undefined ? {} : { Templating: { Name: template } }) };
}

/** Makes or changes a service; its id. */
function* bringService({ flags, output }: Invocation, spec: JsonRecord, there: readonly Json[]): Conversation<string> {
  const name = textOf(spec['Name']);
  const found = there.find((service) => nameOf(service) === name);
  const image = textOf(dig(spec['Labels'], IMAGE_LABEL));
  const resolves = flags.text('resolve-image') === 'always'
    || (flags.text('resolve-image') === 'changed' && dig(found ?? null, 'Spec', 'Labels', IMAGE_LABEL) !== image);
  const before = recordOf(dig(found ?? null, 'Spec', 'TaskTemplate'));
  // Where nobody asks what the name stands for now, the service keeps what it stood for.
  const kept = !resolves && dig(found ?? null, 'Spec', 'Labels', IMAGE_LABEL) === image
    ? { Image: dig(before, 'ContainerSpec', 'Image') ?? null } : {};
  const template = recordOf(spec['TaskTemplate']);
  output.line(found === undefined ? `Creating service ${name}`
    : `Updating service ${name} (id: ${textOf(dig(found, 'ID'))})`);
  const warning = resolves ? yield* digestWarning(tagged(image)) : undefined;
  if (found === undefined) {
    const made = yield* attempted(command('POST', '/services/create', {}, spec as Json));
    return made instanceof Refusal ? refuse(`failed to create service ${name}: ${made.text}`)
      : textOf(dig(made.body, 'ID'));
  }
  const id = textOf(dig(found, 'ID'));
  // Tasks start anew only if something of theirs changed, or a forced update is asked for.
  const updated = yield* attempted(command('POST', `/services/${id}/update`,
    { version: String(numberOf(dig(found, 'Version', 'Index'))) }, { ...spec, TaskTemplate: { ...template,
      ContainerSpec: { ...recordOf(template['ContainerSpec']), ...kept },
      ForceUpdate: numberOf(before['ForceUpdate']) } } as Json));
  if (updated instanceof Refusal) return refuse(`failed to update service ${name}: ${updated.text}`);
  warn(output, warning);
  return id;
}
