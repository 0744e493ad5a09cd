// The parts of a project in which secrets can stand.

import type { ProjectSettings } from '@netreel/world';
import type { ScenarioShape } from '../shape.js';
import type { Snapshot } from './snapshot.js';

export function settingsOf(snapshot: Snapshot, { compose, stack }: ScenarioShape): ProjectSettings {
  const { project, privateVariables, fileVariables = [] } = snapshot;
  const secrets = Object.values(project.secrets);
  return {
    values: [...fileVariables, ...textsIn('', [project, privateVariables, (compose ?? stack)?.environment])],
    secrets: [...secrets.flatMap(({ content }) => content ?? []), ...Object.values(stack?.secrets ?? {})],
    secretFiles: secrets.flatMap(({ file }) => file ?? []),
  };
}

/** A list of words, such as a command, becomes one line. */
function textsIn(name: string, value: unknown): ProjectSettings['values'] {
  if (typeof value === 'string') return [[name, value]];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value) && value.every((each) => typeof each === 'string')) {
    return [[name, value.join(' ')]];
  }
  return Object.entries(value).flatMap(([key, each]) => textsIn(key, each));
}
