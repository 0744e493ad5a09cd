// Lines of Compose. They are written as an override file, so they add to what the project's file has.

import type { NetworkRow } from '@netreel/engine';
import { type FlowValue, composeValue, yamlFlow } from '@netreel/text';
import type { Resident } from '../parties.js';

/** One key of a service or a network. With a `tag` it replaces what the project's file has. */
export interface Setting {
  readonly key: string;
  readonly value: FlowValue;
  readonly tag?: '!override' | '!reset' | undefined;
}

export interface ComposeEntry {
  readonly project: string;
  readonly section: 'services' | 'networks';
  readonly name: string;
  readonly setting: Setting;
}

const PROJECT = 'com.docker.compose.project';

export const projectOf = (owner: Resident | NetworkRow | undefined): string | undefined =>
  owner && ('labels' in owner ? owner.labels : owner.container?.spec.labels)?.[PROJECT];

export const composeServiceOf = ({ container }: Resident): string | undefined =>
  container?.spec.labels['com.docker.compose.service'];

/** Whether a container or network belongs to a Compose project that the client is no part of. */
export const isForeign = (owner: Resident | NetworkRow, client: Resident | undefined): boolean =>
  projectOf(owner) !== undefined && projectOf(owner) !== projectOf(client);

/** The network's key in the file of its own project. */
export function networkKeyOf(network: NetworkRow): string {
  const { name, labels } = network;
  const prefix = `${projectOf(network)}_`;
  return labels['com.docker.compose.network'] ?? (name.startsWith(prefix) ? name.slice(prefix.length) : name);
}

/** Empty for a container that Compose has not created. */
export function serviceEntry(container: Resident, setting: Setting): ComposeEntry[] {
  const [project, name] = [projectOf(container), composeServiceOf(container)];
  return project === undefined || name === undefined ? [] : [{ project, section: 'services', name, setting }];
}

export function networkEntry(network: NetworkRow, setting: Setting): ComposeEntry[] {
  const project = projectOf(network);
  return project === undefined ? [] : [{ project, section: 'networks', name: networkKeyOf(network), setting }];
}

/** Compose allows fewer characters in a key than Docker does in a name. */
export const externalKeyOf = (name: string): string =>
  name.replace(/[^\w.-]/gu, (letter) => `_${letter.codePointAt(0)!.toString(16)}_`);

export function externalEntries(project: string, name: string): ComposeEntry[] {
  const key = externalKeyOf(name);
  const settings = [{ key: 'external', value: true }, ...(key === name ? [] : [{ key: 'name', value: name }])];
  return settings.map((setting) => ({ project, section: 'networks', name: key, setting }));
}

/** One YAML document for each project. */
export function composeText(entries: readonly ComposeEntry[]): string | undefined {
  const documents = groups(entries, 'project').map(([project, own]) => {
    const lines = groups(own, 'section').flatMap(([section, items]) => [
      `${section}:`,
      ...groups(items, 'name').flatMap(([name, keys]) => [
        `  ${yamlFlow(name)}:`,
        ...new Set(keys.map(({ setting }) => `    ${settingLine(setting)}`)),
      ]),
    ]);
    return [`# project ${yamlFlow(project)}`, ...lines].join('\n');
  });
  return documents.join('\n---\n') || undefined;
}

const settingLine = ({ key, value, tag }: Setting): string =>
  `${key}: ${tag === undefined ? '' : `${tag} `}${composeValue(value)}`;

const groups = (entries: readonly ComposeEntry[], key: 'project' | 'section' | 'name'): [string, ComposeEntry[]][] =>
  [...new Set(entries.map((each) => each[key]))].map((value) => [value, entries.filter((each) => each[key] === value)]);
