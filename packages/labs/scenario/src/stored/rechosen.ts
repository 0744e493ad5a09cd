// The scenario of a stored run with other variables, another engine or other images.

import { type OtherHistories, partsOfName } from '@netreel/network-history';
import { parseAllDocuments, stringify } from 'yaml';
import { EXIT, UserError } from '@netreel/errors';
import type { EngineVersion, LabSpec } from '@netreel/sim';
import { type Include, VARS_OVERRIDE } from '../source/expand.js';
import { includeHistory } from '../history/lookup.js';
import {
  ENGINE_OVERRIDE,
  IMAGES_ADDED,
  INCLUDED,
  LATE_BY,
  ScenarioText,
  type Variables,
  carriedVariables,
} from '../source/position.js';
import { imageEntries } from '../lab/read-images.js';
import { readShared, scenarioOf } from '../read.js';
import { storedOptions, storedSource } from './stored.js';
import { readTextFile } from '../source/text-file.js';

export interface Rechoice {
  readonly vars?: Variables | undefined;
  readonly engine?: EngineVersion | undefined;
  /** Values of `--images`. */
  readonly images?: readonly string[] | undefined;
  /** For each step that has `at`: how much later it began in the stored run. Those steps then keep their intervals. */
  readonly lateByNs: readonly number[];
  readonly readHistory: OtherHistories;
}

interface StoredText {
  readonly text: string;
  readonly lab: LabSpec;
}

/** The lab keeps what the choices do not change, since another release or a search may have made it. */
export function rechosen(name: string, { text, lab }: StoredText, choice: Rechoice): StoredText {
  const images = choice.images ? imageEntries(choice.images) : [];
  const vars = choice.vars && { ...carriedVariables(name, text), ...choice.vars };
  const draft = carrying(text, { ...(choice.engine && { [ENGINE_OVERRIDE]: choice.engine }) }, images, vars);
  // A run may come from anybody, so it reads only the files that its user has just named.
  const named: readonly unknown[] = [...Object.values(choice.vars ?? {}), ...images];
  const include: Include = (path, _, kind) => {
    if (!named.includes(partsOfName(path)[0])) return undefined;
    return kind === 'history' ? includeHistory(path, choice) : { name: path, text: readTextFile(path) };
  };
  const source = new ScenarioText(name, draft, {
    ...storedOptions(lab),
    include,
    ...(choice.engine && { isFormerRun: false }),
  });
  const earlier = storedSource(name, text, lab);
  const [before, after] = [scenarioOf(earlier, lab.seed), scenarioOf(source, lab.seed)];
  const lacking =
    foldersOf(source).find((folder) => !foldersOf(earlier).includes(folder))
    ?? after.lab.programs?.find((entry) => !before.lab.programs?.includes(entry));
  if (lacking !== undefined)
    throw new UserError(
      EXIT.wrong,
      `${name} does not hold ${lacking}; give these options to netreel run with its file`,
    );
  const keepsIntervals =
    !before.keepsIntervals
    && choice.lateByNs.length > 0
    && choice.lateByNs.length === after.steps.filter(({ at }) => at !== undefined).length;
  const included = Object.fromEntries([...source.carried, ...source.included]);
  const [old, next] = [before.lab, after.lab].map((each) => new Map<string, unknown>(Object.entries(each)));
  const changed = [...new Set([...old!.keys(), ...next!.keys()])].filter(
    (key) => JSON.stringify(old!.get(key)) !== JSON.stringify(next!.get(key)),
  );
  const entries = [
    ...Object.entries(lab).filter(([key]) => !changed.includes(key)),
    ...[...next!].filter(([key]) => changed.includes(key)),
  ];
  return {
    text: carrying(draft, { [INCLUDED]: included, ...(keepsIntervals && { [LATE_BY]: choice.lateByNs }) }, [], vars),
    lab: Object.fromEntries(entries) as unknown as LabSpec,
  };
}

function foldersOf(source: ScenarioText): string[] {
  const folders: string[] = [];
  readShared(source, (wanted) => (folders.push(...wanted.map((each) => each.source)), []), source.file, '');
  return folders;
}

/** Sets keys in the document that a run's text carries behind its scenario. `vars` replace all earlier ones. */
function carrying(text: string, keys: object, images: readonly unknown[], vars: Variables | undefined): string {
  const [, carried] = parseAllDocuments(text, { logLevel: 'silent' });
  if (carried === undefined) return carrying(`${text}\n---\n${INCLUDED}: {}\n`, keys, images, vars);
  for (const [key, value] of Object.entries(keys)) carried.set(key, value);
  const earlier = (carried.toJS() as Record<string, unknown[] | undefined>)[IMAGES_ADDED] ?? [];
  if (images.length > 0) carried.set(IMAGES_ADDED, [...earlier, ...images]);
  if (vars !== undefined) carried.delete(VARS_OVERRIDE);
  // Without a schema, 5 stays a number as in a file.
  const variables = vars === undefined ? '' : stringify({ [VARS_OVERRIDE]: vars }, { schema: 'failsafe' });
  return `${text.slice(0, carried.range[0])}${carried.toString({ directives: true })}${variables}`;
}
