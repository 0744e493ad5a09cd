// The lines of `drill.backup` and `drill.upgrade` run in a checkout of the project. The hosts have a copy of each
// version's folder, and a script that fills the project's folder from that copy and enters it.

import { posix } from 'node:path';
import { NOT_FOUND_LOG_VARIABLE, SCRIPT_LOG_VARIABLE } from '@netreel/sim';
import { shellWord } from '@netreel/text';
import type { ScenarioShape } from '../shape.js';
import type { WantedFolder } from '../lab/share.js';
import type { VersionName } from './checkout.js';
import { isWithin } from './host-paths.js';
import type { Snapshot } from './snapshot.js';

export const PROJECT_COPIES = '/netreel/project';
export const NOT_FOUND_LOG = '/run/netreel-not-found';
export const SCRIPT_LOG = '/run/netreel-scripts';

const copyOf = (version: VersionName): string => `${PROJECT_COPIES}/${version}`;
const scriptOf = (version: VersionName): string => `/netreel/enter-${version}`;

/** The line changes the shell's folder and variables. Without an upgrade, the only version is `new`. */
export const enterProjectLine = (version: VersionName): string => `. ${scriptOf(version)}`;

const checkoutOf = ({ compose, stack }: ScenarioShape) => (stack ?? compose)!.checkout;

const versionsWithScripts = (shape: ScenarioShape, { old }: Snapshot): VersionName[] =>
  checkoutOf(shape) === undefined ? [] : old ? ['old', 'new'] : ['new'];

/** A copy lacks earlier backups, which a restore must not find, and the writable binds, which the hosts have. */
export function projectCopies(shape: ScenarioShape, snapshot: Snapshot): WantedFolder[] {
  return versionsWithScripts(shape, snapshot).map((version) => {
    const { files, layout } = version === 'old' ? snapshot.old!.snapshot : snapshot;
    const place = layout!.place!;
    const omitted = ['node_modules', ...files, ...Object.values(layout!.writable), ...checkoutOf(shape)!.without]
      .map((path) => posix.resolve(place, path))
      .filter((path) => path !== place && isWithin(path, place))
      .map((path) => posix.relative(place, path));
    const copy = { source: layout!.folder, place: copyOf(version), isImplied: true as const, omitted };
    if (version === 'new') return copy;
    const { data = [] } = (shape.stack ?? shape.compose)!;
    return { ...copy, source: snapshot.old!.layout.folder, layout: { ...snapshot.old!.layout, data } };
  });
}

/** The scripts of `enterProjectLine`, by their paths from `/`. `resolved` is the hosts' file with the whole project. */
export function enterProjectFiles(shape: ScenarioShape, snapshot: Snapshot, resolved: string): Record<string, string> {
  const textOf = (version: VersionName): string => {
    const { files, project, layout, stack } = version === 'old' ? snapshot.old!.snapshot : snapshot;
    const place = layout!.place!;
    const fill = (...paths: string[]): string => `netreel-fill ${paths.map(shellWord).join(' ')}`;
    const unversioned = version === 'old' ? snapshot.old!.unversioned.filter((path) => isWithin(path, place)) : [];
    const composeFiles = files.map((file) => posix.resolve(place, file));
    const [first, ...others] = composeFiles.map(shellWord);
    return [
      `mkdir -p ${[place, ...composeFiles.map((path) => posix.dirname(path))].map(shellWord).join(' ')}`,
      ...Object.keys(shape.files ?? {}).map((path) => fill(posix.join(place, path), posix.join('/', path))),
      fill(place, copyOf(version), ...(version === 'new' ? [copyOf('old')] : [])),
      ...unversioned.map((path) => fill(path, copyOf('new') + path.slice(place.length))),
      ...others.map((path) => `echo 'services: {}' > ${path}`),
      `cat /${resolved} > ${first!}`,
      stack
        ? `cat /${resolved} > ${shellWord(posix.join(place, resolved))}`
        : `export COMPOSE_FILE=${first!} COMPOSE_PROJECT_NAME=${project.name}`,
      `export ${NOT_FOUND_LOG_VARIABLE}=${NOT_FOUND_LOG} ${SCRIPT_LOG_VARIABLE}=${SCRIPT_LOG}; : > ${SCRIPT_LOG}`,
      `cd ${shellWord(place)}\n`,
    ].join('\n');
  };
  return Object.fromEntries(
    versionsWithScripts(shape, snapshot).map((each) => [scriptOf(each).slice(1), textOf(each)]),
  );
}
