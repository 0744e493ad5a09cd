// The scenario of a run or a task, whose lab was made earlier and has decided the engine.

import { EXIT, UserError } from '@netreel/errors';
import { type EngineVersion, type LabSpec, engineProfile, isFormerVersion } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { ScenarioText, type ScenarioTextOptions } from '../source/position.js';
import { scenarioOf } from '../read.js';

/** A stored lab without an engine has that of its API version, or else 20.10. */
export const storedEngine = (lab: LabSpec): EngineVersion => engineProfile(lab.engine, lab.apiVersion).release;

/** The options with which a text means what it meant when `lab` was made from it. */
export const storedOptions = (lab: LabSpec): ScenarioTextOptions => ({
  seed: lab.seed,
  defaultEngine: storedEngine(lab),
  isFormerRun: isFormerVersion(lab.engine),
});

/** The text from which `lab` was made. `added`: more steps, as they are written. */
export function storedSource(name: string, text: string, lab: LabSpec, added?: readonly string[]): ScenarioText {
  return new ScenarioText(name, text, { ...storedOptions(lab), added });
}

export function readStoredScenario(name: string, text: string, lab: LabSpec, added?: readonly string[]): Scenario {
  const scenario = scenarioOf(storedSource(name, text, lab, added), lab.seed);
  if (Object.keys(scenario.lab.histories ?? {}).every((digest) => lab.histories?.[digest])) return scenario;
  throw new UserError(EXIT.wrong, 'this replay is too long to be added to a run; play a part of it, as with for: 1h');
}
