// The runs of an upgrade drill. Each run with a deployment begins with the old version. It is compared with runs on
// empty volumes of the version in which it ends.

import { type Control, type RunFacts, type Timing, endsInServerError } from '@netreel/drill';
import { EXIT, UserError } from '@netreel/errors';
import { withUpgradeFrom } from '@netreel/scenario';
import { WrittenScenario } from '@netreel/trials';
import type { PreparedDrill } from '../../request.js';
import type { RunQueue } from '../../runs/run-queue.js';
import { DrillRuns, type RunsOptions } from '../../runs/runs.js';
import { DrillScript } from '../../runs/script.js';

export interface VersionRuns {
  readonly runs: DrillRuns;
  readonly control: Control;
  /** Why the version fails on empty volumes. The runs are then the other version's, without their requests. */
  readonly misfit?: string;
}

/** Throws a `UserError` unless the old version is healthy. */
export async function startVersions(
  drill: PreparedDrill,
  options: RunsOptions,
  queue: RunQueue,
): Promise<Record<'old' | 'new', VersionRuns>> {
  const start = async (script: DrillScript): Promise<VersionRuns | string[]> => {
    const runs = new DrillRuns(script, { ...options, isUpgrade: true }, queue);
    try {
      return { runs, control: await runs.findControl(1) };
    } catch (error) {
      if (!(error instanceof UserError) || error.exit !== EXIT.failed) throw error;
      return error.message.split('\n').slice(1, -1);
    }
  };
  // A worker keeps one set-up, and the cells need that of the old version.
  const now = await start(newVersionScript(drill));
  const old = await start(drill.script);
  if (Array.isArray(old)) {
    const lines = [
      `the scenario does not fit ${drill.old!.name} even on empty volumes, so no upgrade was tried:`,
      ...old,
      'Give the scenario requests that both versions answer, and --within enough time for the start.',
    ];
    throw new UserError(EXIT.failed, lines.join('\n'));
  }
  if (!Array.isArray(now)) return { old, new: now };
  const misfit = now.map((line) => line.trim()).join('; ');
  return { old, new: { runs: old.runs, control: withDeclaredServices(old.control, drill), misfit } };
}

function newVersionScript({ script: { written }, scenario }: PreparedDrill): DrillScript {
  const value = withUpgradeFrom(written.with(written.trial, written.seed), undefined);
  const source = { file: written.name, value, included: new Map(Object.entries(written.files)) };
  return new DrillScript(new WrittenScenario(source, scenario.lab));
}

/** It wants one container of each service that the new version declares. */
function withDeclaredServices(old: Control, { options: { project } }: PreparedDrill): Control {
  const hasEnded = (name: string): boolean =>
    old.containers.some(({ service }) => service === name) && !old.wanted.some(({ service }) => service === name);
  const wanted = project!.services.filter(({ name, isJob }) => !isJob && !hasEnded(name));
  return { ...withoutRequests(old), wanted: wanted.map(({ name }) => ({ service: name, count: 1 })) };
}

const withoutRequests = <Facts extends RunFacts>(facts: Facts): Facts => ({
  ...facts,
  workloads: [],
  failedChecks: [],
  flows: [],
  harm: undefined,
});

/** A 404 may mean that the scenario is outdated. A server error is the version's own, whatever it was asked. */
const withOnlyServerErrors = (facts: RunFacts): RunFacts => ({
  ...withoutRequests(facts),
  workloads: facts.workloads.filter(({ load, history }) => load && !history && endsInServerError(load)),
});

/** The runs of the cells that end in the version `last`. */
export function runsEndingIn(last: VersionRuns, old: VersionRuns): Pick<DrillRuns, 'runnerFor'> {
  // A page of limited length is compared with one that has had at least as many writes.
  const timingOf = ({ control }: VersionRuns, timing: Timing): Timing => ({
    ...timing,
    leadsNs: control.timing.leadsNs,
    warmupNs: Math.max(control.timing.warmupNs, old.control.timing.warmupNs),
  });
  return {
    runnerFor: (turn) => {
      const [struck, usual] = [old.runs.runnerFor(turn), last.runs.runnerFor(turn)];
      return {
        ...struck,
        controlOf: (facts) => ({ ...usual.controlOf(facts), ...(last.misfit && { wanted: last.control.wanted }) }),
        run: async (timing, injections, ...rest) => {
          const run = await (injections === undefined
            ? usual.run(timingOf(last, timing), undefined, ...rest)
            : struck.run(timingOf(old, timing), injections, ...rest));
          return last.misfit === undefined ? run : { ...run, facts: run.facts && withOnlyServerErrors(run.facts) };
        },
      };
    },
  };
}
