// Which image, label or setting has changed, and which engine. No sentence has the value of a container's setting.

import { isDeepStrictEqual } from 'node:util';
import {
  BACKEND_KEY,
  type Host,
  type Option,
  PAIR_FLAGS,
  type Runnable,
  addressesOf,
  labelOf,
  namesOf,
  splitPair,
} from '@netreel/clone';
import { listOf } from '@netreel/reach';
import { without } from '../record/changes.js';
import type { State } from '../record/stretch.js';
import type { Sentence } from './table-differences.js';

const NOUNS: Readonly<Record<string, string>> = {
  'env': 'variable',
  'label': 'label',
  'container-label': 'container label',
};
/** Compose and the builders of images write these. */
const GENERATED = /^(com\.docker\.|org\.opencontainers\.)/;

export const namesAndAddresses = (item: Runnable): string[] => [labelOf(item), ...namesOf(item), ...addressesOf(item)];

/** For each state. A container is compared with the last that ran under its name, which may be long gone. */
export function settingChanges(states: readonly State[]): Sentence[][] {
  const [formers, engines] = [new Map<string, Runnable>(), new Map<string, Host>()];
  return states.map(({ cluster: { hosts, containers, services } }) => [
    ...hosts
      .filter(({ contact }) => contact === 'read')
      .flatMap((now) => {
        const old = engines.get(now.name) ?? now;
        engines.set(now.name, now);
        return engineChanges(old, now).map((text): Sentence => ({ text: `${now.name}: ${text}`, role: 'setting' }));
      }),
    ...[...containers.filter(({ status, ending }) => status !== 'created' || ending), ...services].flatMap(
      (now): Sentence[] => {
        const old = formers.get(labelOf(now)) ?? now;
        formers.set(labelOf(now), now);
        const text = old === now ? '' : ownChanges(old, now).join(', ');
        if (text === '') return [];
        const ends = [old, now].flatMap(namesAndAddresses);
        return [{ text: `${now.name} ${text}`, ends, role: 'setting', owner: labelOf(now) }];
      },
    ),
  ]);
}

function engineChanges(old: Host, now: Host): string[] {
  const settingsOf = ({ machine, daemon }: Host) => ({ ...(old.machine && now.machine && machine!.daemon), ...daemon });
  const [before, after] = [settingsOf(old), settingsOf(now)];
  const told = (key: string): string =>
    after[key] === undefined ? 'was removed' : typeof after[key] === 'object' ? 'changed' : `became ${after[key]}`;
  return [
    ...(old.release === now.release ? [] : [`the engine went from version ${old.release} to ${now.release}`]),
    ...Object.keys({ ...before, ...after })
      .filter((key) => key !== BACKEND_KEY && !isDeepStrictEqual(before[key], after[key]))
      .map((key) => `the daemon's setting ${key} ${told(key)}`),
  ];
}

function ownChanges(old: Runnable, now: Runnable): string[] {
  const isReplaced = old.id !== now.id || 'tasks' in now;
  // A running container that joins or leaves a network has its sentence already.
  const settingsOf = ({ options, endpoints }: Runnable): Option[] => [
    ...options,
    ...(isReplaced ? endpoints : []).flatMap((each): Option[] => [['network', each.network], ...each.options]),
  ];
  const [before, after] = [settingsOf(old), settingsOf(now)];
  const edits = (now.edits ?? []).filter(({ atMs }) => !old.edits?.some((each) => each.atMs === atMs));
  const words = (['command', 'entrypoint'] as const).filter(
    (key) => !isDeepStrictEqual(old[key], now[key]) || edits.some(({ flag }) => flag === key),
  );
  const touched = [
    ...without(before, after),
    ...without(after, before),
    ...edits.map(({ flag, key }): Option => [flag, key]),
  ].map(nameOf);
  const [had, has] = [before.map(nameOf), after.map(nameOf)];
  const [got, lost] = [without(has, had), without(had, has)];
  const isRebuilt = old.imageId && now.imageId && old.imageId !== now.imageId;
  return [
    ...(old.image === now.image ? [] : [`went from the image ${old.image} to ${now.image}`]),
    ...(old.image === now.image && isRebuilt ? [`got another image under the name ${now.image}`] : []),
    ...words.map((key) => `got another ${key}`),
    ...phrases('got another value for', without(without(touched, without(touched, has)), got)),
    ...phrases('lost', lost),
    ...phrases('got', got),
  ];
}

/** As a noun and a name. */
function nameOf([flag, value = '']: Option): Option {
  if (PAIR_FLAGS.has(flag)) return [NOUNS[flag]!, splitPair(value)[0]];
  return flag === 'network' ? [flag, value] : ['option', `--${flag}`];
}

function phrases(verb: string, named: readonly Option[]): string[] {
  const own = named.filter(([, name]) => !GENERATED.test(name!));
  return [...new Set(own.map(([noun]) => noun))].map((noun) => {
    const names = [...new Set(own.flatMap(([each, name]) => (each === noun ? name! : [])))];
    return `${verb} the ${noun}${names.length > 1 ? 's' : ''} ${listOf(names)}`;
  });
}
