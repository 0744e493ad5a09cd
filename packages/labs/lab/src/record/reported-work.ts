// Agents report the work that took no virtual time, which saves a measure of time the re-execution of its run.

import { type FreeWorkNote, replayFreeWork } from '@netreel/host';
import type { RunManifest } from '@netreel/runtime';
import type { Json, LabSpec } from '@netreel/sim';
import { type FreeWork, FreeWorkLog, Measuring } from '@netreel/views';
import type { Scenario } from '@netreel/world';

/** Asks for nothing if the run is re-executed anyway, for its network. */
export function askForFreeWork(scenario: Scenario): Pick<RunManifest, 'reportsFreeWork'> {
  const { lacksFreeWork, network } = new Measuring(scenario);
  return lacksFreeWork && !network.isWanted ? { reportsFreeWork: true } : {};
}

export function reportedWork(lab: LabSpec, notes: readonly Json[]): FreeWork {
  const log = new FreeWorkLog(lab);
  replayFreeWork(notes as readonly FreeWorkNote[], log);
  return log.work;
}
