// Builds that the simulation cannot carry out, as it has no compilers and fetches no packages, end as stand-ins.

import { STAND_IN_FILE } from '@netreel/sim';
import { textIn } from '../file/content.js';
import { type FolderNode, namesOf, nodeAt } from '../file/node.js';
import { programText, registryLayer } from '../image/layers.js';
import { imageTree } from '../image/store.js';
import type { Build, StageState } from './build.js';
import { stepSpace } from './step-space.js';

/** An interpreter that is simulated, and would fail on an application whose packages are missing. */
interface Runtime {
  /** Matches commands that install or build for it. */
  readonly tools: RegExp;
  /** In /usr/local/bin. */
  readonly programs: readonly string[];
}

export const RUNTIMES: readonly Runtime[] = [
  { tools: /\b(?:p?npm|npx|yarn|corepack)\b/, programs: ['node', 'nodejs', 'npm', 'npx', 'yarn'] },
  { tools: /\b(?:pip[3x]?|pipenv|poetry|uv|pdm|conda|python3?)\b/,
    programs: ['python', 'python3', 'python3.14', 'pip', 'pip3'] },
];

const pathOf = (program: string): string => `/usr/local/bin/${program}`;

export function isStandIn(tree: FolderNode): boolean {
  return nodeAt(tree, namesOf(STAND_IN_FILE)) !== undefined;
}

/** Whether a stage goes on after a step that failed. */
export function isTolerant({ core }: Build, { image }: StageState): boolean {
  return core.port.images?.any === true || isStandIn(imageTree(core.tables, image?.layers ?? []));
}

export function hasRuntime(tree: FolderNode, { programs: [name] }: Runtime): boolean {
  const file = nodeAt(tree, namesOf(pathOf(name!)));
  return file?.kind === 'file' && textIn(file.content) === programText(name!);
}

/** Puts the stand-in's tools below the stage's files, and removes the `broken` runtimes so that it runs for them. */
export function becomeStandIn(build: Build, state: StageState, broken: readonly Runtime[]): void {
  const tree = imageTree(build.core.tables, state.image?.layers ?? []);
  const removed = broken.filter((runtime) => hasRuntime(tree, runtime));
  if (isStandIn(tree) && removed.length === 0) return;
  const line = `netreel: a stand-in runs for ${removed.map(({ programs }) => `${programs[0]!} and `).join('')}`
    + 'every program that this image lacks';
  build.say(`${line}\n`);
  const found = build.known(state, state.config, line);
  if (found !== undefined) return build.goOn(state, found);
  if (state.image !== undefined && !isStandIn(tree)) {
    const { digest, createdBy } = registryLayer('stand-in');
    const { layers, history, created } = state.image;
    state.image = { ...state.image, layers: [digest, ...layers],
      history: [{ created, createdBy, comment: '', empty: false }, ...history] };
  }
  const container = build.core.port.newId('container');
  const step = stepSpace(build, state, container);
  for (const program of removed.flatMap(({ programs }) => programs)) step.space.removeAll(pathOf(program));
  build.store(state, state.config, line, [], container, step.tree);
}
