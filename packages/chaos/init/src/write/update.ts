// `netreel init --update`: moves a scenario to the newest generation of defaults.

import { EXIT, UserError } from '@netreel/errors';
import {
  NEWEST_GENERATION,
  SETTING_EFFECTS,
  drillPresetOf,
  labSettingsOf,
  failsUndecided,
  failsUntested,
  projectKeyOf,
} from '@netreel/scenario';
import { LAB_SETTINGS } from '@netreel/sim';
import { ScenarioEdit } from './scenario-edit.js';
import { DEFAULTS_COMMENT } from './scenario-text.js';
import { withKey } from './set-key.js';

export interface Update {
  /** False if the file had the newest generation already. */
  readonly isWritten: boolean;
  readonly generation: number;
  /** What behaves differently now, each with the key that undoes it. */
  readonly changes: readonly { readonly effect: string; readonly undo: string }[];
  readonly notes: readonly string[];
}

/** `init` writes these keys for a project. No generation gives them: they describe the user's side. */
const PROJECT_KEYS = {
  'image-lookup': 'with engine-first, the images that you have just built are tested',
  'began': 'with { earliest: DATE }, new certificates are valid',
  'share-owner': 'with your UID:GID, a service that is not root can read its bind mounts',
  'start-times': 'with a time for each service, a drill finds races at a start',
};

export function updateScenario(file: string): Update {
  const generation = NEWEST_GENERATION;
  const edit = new ScenarioEdit(file);
  const { text, before } = edit;
  if (Number(before['defaults']) === generation) {
    return { isWritten: false, generation, changes: [], notes: [] };
  }
  const after = { ...before, defaults: generation };
  const updated = withKey(text, 'defaults', generation, DEFAULTS_COMMENT);
  if (!edit.save(updated, after)) {
    throw new UserError(EXIT.wrong, `${file}: other keys would change too; write defaults: ${generation} yourself`);
  }
  const notes = Object.entries(projectKeyOf(before) ? PROJECT_KEYS : {})
    .filter(([key]) => !(key in before))
    .map(([key, use]) => `It has no ${key}: ${use}`);
  return { isWritten: true, generation, changes: changesBetween(before, after), notes };
}

function changesBetween(before: object, after: object): Update['changes'] {
  const [wereOn, areOn] = [labSettingsOf(before), labSettingsOf(after)];
  const others = LAB_SETTINGS.filter((name) => wereOn.includes(name) !== areOn.includes(name)).map((name) => ({
    effect: `${areOn.includes(name) ? '' : 'No longer: '}${SETTING_EFFECTS[name]}`,
    undo: `${name}: ${wereOn.includes(name)}`,
  }));
  if (failsUntested(after) && !failsUntested(before)) {
    others.push({ effect: 'A drill fails if it tests nothing', undo: 'drill: { fail-untested: false }' });
  }
  if (failsUndecided(after) && !failsUndecided(before)) {
    others.push({ effect: 'Every undecided check fails the run', undo: 'fail-undecided: false' });
  }
  const [oldPreset, preset] = [drillPresetOf(before), drillPresetOf(after)];
  if (preset === oldPreset) return others;
  const effect = `The drill has the faults and variants of the ${preset} preset`;
  return [{ effect, undo: `drill: { preset: ${oldPreset} }` }, ...others];
}
