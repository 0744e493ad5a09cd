// The outside names that a trial has looked up, and the placeholders that `init` writes for them.

import { hostEvents } from '@netreel/host/records';
import { type ProjectContext, SCENARIO_FILE } from '@netreel/project';
import type { ProjectSummary } from '@netreel/scenario';
import { type Commit, isRecord } from '@netreel/sim';
import type { Endpoint } from '../project/requests.js';
import { type Install, installAdvice } from './package-installs.js';
import type { TrialRun } from './trial.js';

export interface Stubs {
  readonly names: readonly string[];
  /** The project does worse with placeholders for these than without the names. */
  readonly harmful: readonly string[];
  /** Their names get no placeholder, since no answer but the real one helps an installer. */
  readonly installs: readonly Install[];
}

export const NO_STUBS: Stubs = { names: [], harmful: [], installs: [] };

const PLACEHOLDER = { placeholder: true, answers: { '* /*': { status: 200, body: {} } } };
/** One answer may lead to the next name, as a token does. */
const RETRIALS_MAX = 3;
const NAMES_MAX = 50;
/** Names of the machine, its network and its cloud. An answer would make programs take them for real. */
const LOCAL_NAME = /\.(internal|local|localhost|localdomain|lab|invalid|[^a-z.][^.]*)$/;

export const missedNamesIn = ({ records }: Commit): string[] =>
  records.flatMap(({ body }) => (isRecord(hostEvents, body, 'OutsideNameMissed') ? [body.name] : []));

interface Tried extends Pick<TrialRun<unknown>, 'failure' | 'missedNames' | 'installs'> {
  /** Grows with what has worked. */
  readonly success: number;
}

export const placeholdersFor = (names: readonly string[]): object =>
  Object.fromEntries(names.map((name) => [name, PLACEHOLDER]));

/** Repeats a trial with more placeholders than `known`, until it meets no new name. `run` gets the key `outside`. */
export async function tryWithStubs<T extends Tried>(
  context: ProjectContext,
  project: ProjectSummary,
  endpoints: readonly Endpoint[],
  known: Stubs,
  run: (outside: object) => Promise<T>,
): Promise<{ readonly trial: T; readonly stubs: Stubs }> {
  let { names } = known;
  let trial = await run(placeholdersFor(names));
  // A resolver also tries a name below its search domain, which is `lab`.
  const installsOf = ({ installs }: T): Install[] =>
    installs
      .filter(({ service }) => project.services.some(({ name }) => name === service))
      .filter(({ name }) => !isOwn(project, endpoints, name) && !name.endsWith('.lab'));
  // The names that a failed build has asked for are those of package registries.
  for (let round = 0; round < RETRIALS_MAX && trial.failure?.kind !== 'no-image'; round++) {
    const added = newNamesOf(project, endpoints, { ...known, names }, trial);
    if (added.length === 0) break;
    context.progress?.(`Starting it again, with a mock of ${added.join(', ')}`);
    const all = [...names, ...added].sort();
    const next = await run(placeholdersFor(all));
    if (next.success < trial.success) {
      return { trial, stubs: { names, harmful: [...known.harmful, ...added], installs: installsOf(trial) } };
    }
    [trial, names] = [next, all];
  }
  return { trial, stubs: { ...known, names, installs: installsOf(trial) } };
}

/** The outside names that a trial has missed, and that may get a placeholder. */
export function newNamesOf(
  project: ProjectSummary,
  endpoints: readonly Endpoint[],
  { names, harmful }: Stubs,
  { missedNames, installs }: Pick<Tried, 'missedNames' | 'installs'>,
): string[] {
  return [...new Set(missedNames)]
    .filter((name) => !LOCAL_NAME.test(name) && !isOwn(project, endpoints, name))
    .filter((name) => ![...names, ...harmful, ...installs.map((each) => each.name)].includes(name))
    .slice(0, NAMES_MAX - names.length);
}

/** Docker passes on the name of a container that is not running yet, too. */
function isOwn({ services }: ProjectSummary, endpoints: readonly Endpoint[], name: string): boolean {
  const own = services.flatMap(
    ({ name: service, settings: { hostname, container_name: container, networks = {} } }) => [
      service,
      `tasks.${service}`,
      hostname,
      container,
      ...Object.entries(networks).flatMap(([network, joined]) => [`${service}.${network}`, ...(joined?.aliases ?? [])]),
    ],
  );
  return [...own, ...endpoints.map(({ host }) => host)].some((each) => String(each).toLowerCase() === name);
}

export function stubLines({ names, harmful }: Stubs): string[] {
  const linesOf = (name: string): string[] => [
    `  ${name}:`,
    '    placeholder: true   # fill in its real responses, then remove this line',
    '    answers:',
    '      "* /*": { status: 200, body: {} }',
  ];
  if (names.length + harmful.length === 0) return [];
  return [
    'outside:   # mocks of the external APIs that the project calls; nothing leaves the lab',
    ...names.flatMap(linesOf),
    ...harmful.flatMap(linesOf).map((line) => `#${line}`),
  ];
}

export function stubAdvice({ names, harmful, installs }: Stubs): string[] {
  const remedy = `write the real responses under outside in ${SCENARIO_FILE}`;
  return [
    ...installAdvice(installs),
    ...(names.length === 0
      ? []
      : [`External APIs: ${names.join(', ')}\nA mock answers each with 200 and {}; ${remedy}.`]),
    ...(harmful.length === 0
      ? []
      : [
          `External APIs that are commented out: ${harmful.join(', ')}\n`
            + `The project fails if they answer {}; ${remedy}.`,
        ]),
  ];
}
