// The steps that take a swarm from one recorded state to the next. Tasks follow from services and get no steps, unless
// one ends on its own.

import {
  type Cluster,
  type Option,
  type Service,
  type Step,
  createFiles,
  createService,
  docker,
  formSwarm,
  joinSwarm,
  labelNode,
  managingHost,
  referenceTo,
  renewSwarm,
  serviceOptions,
  setAvailability,
  splitPair,
  tenantsOf,
  wordsOf,
} from '@netreel/clone';
import { csvFields, shellWord } from '@netreel/text';
import { changesOf, without } from './changes.js';
import { hasLeft, isLeaderless, lacksMajority } from './membership.js';

const whole = (value: string): string => value;
const key = (value: string): string => splitPair(value)[0];
const field =
  (name: string) =>
  (value: string): string =>
    csvFields(value)
      .map(splitPair)
      .find(([each]) => each === name)?.[1] ?? value;

/** Options that `service update` changes by --FLAG-add and --FLAG-rm, and what the latter takes. */
const LISTS: Readonly<Record<string, (value: string) => string>> = {
  'env': key,
  'label': key,
  'container-label': key,
  'sysctl': whole,
  'constraint': whole,
  'placement-pref': whole,
  'publish': whole,
  'host': whole,
  'dns': whole,
  'dns-search': whole,
  'dns-option': whole,
  'network': field('name'),
  'mount': field('target'),
  'secret': field('source'),
  'config': field('source'),
};

export function nodeSteps(before: Cluster, after: Cluster): Step[] {
  if (before.nodes.length === 0) return formSwarm(after);
  const manager = managingHost(after);
  const { added, removed, kept } = changesOf(before.nodes, after.nodes);
  // A machine that joins again may have left some states ago.
  const leave = (name: string): Step[] =>
    hasLeft(before, name) ? [] : [{ [name]: 'docker swarm leave --force || :' }];
  const isRenewed = isLeaderless(before) && !isLeaderless(after) && lacksMajority(after) && manager !== '';
  return [
    ...after.nodes.flatMap(({ id, name }) =>
      hasLeft(after, name) && before.nodes.some((old) => old.id === id) ? leave(name) : [],
    ),
    ...(isRenewed ? [renewSwarm(after, manager)] : []),
    ...removed.flatMap(({ name, isDown }) => [
      ...(isDown ? [] : leave(name)),
      ...(manager === '' ? [] : [docker(manager, 'node', 'rm', '--force', name)]),
    ]),
    ...joinSwarm(after, manager, added),
    ...added.flatMap((node) => labelNode(manager, node)),
    ...kept.flatMap(([old, { name, role, availability, options }]) => {
      const words = [...(role === old.role ? [] : ['--role', role]), ...updateWords(old.options, options)];
      return [
        ...(words.length === 0 ? [] : [docker(manager, 'node', 'update', ...words, name)]),
        ...(availability === old.availability ? [] : [setAvailability(manager, name, availability)]),
      ];
    }),
  ];
}

/** Creations and updates. `files`: the secrets and configs that exist. */
export function serviceSteps(before: Cluster, after: Cluster, files: Set<string>): Step[] {
  const manager = managingHost(after);
  const { added, kept } = changesOf(before.services, after.services);
  return [
    ...added.flatMap((service) => [...createFiles(manager, service, files), createService(manager, service)]),
    ...kept.flatMap(([old, service]) => [
      ...createFiles(manager, service, files),
      ...update(manager, old, service),
      ...tenantsOf({ ...before, containers: [], services: [old] })
        .filter(({ life }) => service.endedTasks.includes(life) && old.revision === service.revision)
        .map((task) => ({
          title: `A task of ${service.name} ends on ${task.host}`,
          [task.host]: `for task in ${referenceTo(task)}; do docker kill $task; done`,
        })),
    ]),
  ];
}

function update(manager: string, old: Service, service: Service): Step[] {
  const words = [
    ...updateWords(serviceOptions(old), serviceOptions(service)),
    ...(old.image === service.image ? [] : ['--image', service.image]),
    ...(String(old.command) === String(service.command) ? [] : ['--args', service.command.map(shellWord).join(' ')]),
    // What replaced the tasks may be a hidden value or an image digest.
    ...(service.revision > old.revision ? ['--force'] : []),
  ];
  return words.length === 0
    ? []
    : [docker(manager, 'service', 'update', '-d', '--no-resolve-image', ...words, service.name)];
}

function updateWords(before: readonly Option[], after: readonly Option[]): string[] {
  const added = without(after, before);
  const isOverwritten = (flag: string, value: string): boolean =>
    LISTS[flag] === key && added.some(([other, each = '']) => other === flag && key(each) === key(value));
  return wordsOf([
    ...without(before, after).flatMap(([flag, value = '']): Option[] =>
      flag in LISTS && !isOverwritten(flag, value) ? [[`${flag}-rm`, LISTS[flag]!(value)]] : [],
    ),
    ...added.map((option): Option => (option[0] in LISTS ? [`${option[0]}-add`, option[1]!] : option)),
  ]);
}
