// The parts of a project in which secrets can stand, sorted by their origin.

import { basename } from 'node:path';
import { imageOf } from '@netreel/compose';
import { posixWord } from '@netreel/text';
import type { ProjectSettings } from '@netreel/world';
import { namesSecret } from '../secret-names.js';
import type { ScenarioShape } from '../shape.js';
import { versionFolder } from './checkout.js';
import type { Snapshot } from './snapshot.js';
import { snapshotsOf } from './versions.js';

type Values = ProjectSettings['variables'];

export function settingsOf(snapshot: Snapshot, { compose, stack }: ScenarioShape): ProjectSettings {
  const snapshots = snapshotsOf(snapshot);
  const projects = snapshots.map(({ project }) => project);
  const services = projects.flatMap((project) => Object.values(project.services));
  const secrets = projects.flatMap((project) => Object.values(project.secrets));
  const variables = textsIn('', [
    ...services.map(({ environment, build }) => [environment, build?.args]),
    (compose ?? stack)?.environment,
  ]);
  const given = snapshots.flatMap(({ fileVariables = [], privateVariables }) => [
    ...fileVariables,
    ...textsIn('', privateVariables),
  ]);
  const envFiles = snapshots.flatMap(({ used, envFiles: names = [] }) =>
    used.filter(({ source }) => names.some((name) => basename(name) === basename(source))),
  );
  const secretFiles = [...secrets.flatMap(({ file }) => file ?? []), ...envFiles.map(({ place }) => place)];
  return {
    variables: [...variables, ...textsIn('', projects).filter(([name]) => namesSecret(name))],
    privateValues: given,
    texts: textsIn('', projects).map(([, value]) => value),
    names: [
      ...projects.flatMap((project) => Object.keys(project.services).map((name) => imageOf(project, name))),
      ...textsIn('', [
        projects.map(({ networks, volumes }) =>
          [networks, volumes].flatMap(Object.values).map(({ name }) => ({ name })),
        ),
        services.map(({ hostname, user, volumes }) => ({ hostname, user, volumes })),
      ]).map(([, value]) => value),
      ...services.flatMap(({ networks = {} }) => Object.values(networks).flatMap((each) => each?.aliases ?? [])),
    ],
    secrets: [...secrets.flatMap(({ content }) => content ?? []), ...Object.values(stack?.secrets ?? {})],
    secretFiles: [...secretFiles, ...(snapshot.old ? secretFiles.map((path) => versionFolder('old') + path) : [])],
  };
}

/** A list of words, such as a command, becomes one line of a shell. */
function textsIn(name: string, value: unknown): Values {
  if (typeof value === 'string') return [[name, value]];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value) && value.every((each) => typeof each === 'string')) {
    return [[name, value.map(posixWord).join(' ')]];
  }
  return Object.entries(value).flatMap(([key, each]) => textsIn(key, each));
}
