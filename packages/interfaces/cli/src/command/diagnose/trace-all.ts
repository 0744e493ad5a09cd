// netreel trace without a connection: gathers the evidence of a clone or a lab, and finds what is broken.

import { evidenceOfRun } from '@netreel/clone';
import { UserError } from '@netreel/errors';
import {
  type OpenedRun,
  OtherBuildError,
  copiedTables,
  findLostFlows,
  netreelLine,
  readReplayPlan,
  runWords,
  tablesAfterStart,
} from '@netreel/lab';
import { type Diagnosis, diagnose } from '@netreel/reach';
import type { Journal } from '@netreel/runtime';
import { type Evidence, SECOND, type SimTime } from '@netreel/sim';

/** Of a lab's failed flows, only those of this last stretch are traced again. */
const RECENT_NS = 30 * SECOND;

export async function diagnoseRun(journal: Journal, opened: OpenedRun, moment: SimTime): Promise<Diagnosis> {
  const { at, tables } = await copiedTables(opened.seeker, moment);
  const own = await evidenceOfRun(opened, moment);
  const flows = opened.lab.clone === undefined ? await failedFlows(journal, opened.manifest.run, at) : {};
  const evidence = {
    ...own,
    connections: [...own.connections, ...(flows.connections ?? [])],
    unchecked: [...own.unchecked, ...(flows.unchecked ?? [])],
  };
  return diagnose({ at, evidence, tables, tablesWith: (name) => tablesAfterStart(tables, at, name) });
}

/** No journal holds single packets, so the run is executed again. */
async function failedFlows(journal: Journal, run: string, at: SimTime): Promise<Partial<Evidence>> {
  try {
    const span = { from: Math.max(0, at - RECENT_NS), upTo: at };
    const flows = findLostFlows(await readReplayPlan(journal, run), span, () => true);
    return {
      connections: flows.flatMap(({ ends, isNoticed }) =>
        ends && isNoticed ? { ...ends, source: 'kernel' as const } : [],
      ),
    };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const reason =
      error instanceof OtherBuildError
        ? `another build recorded the run; \`${netreelLine('rerun', ...runWords(run))}\` records it with this one`
        : error.message.split('\n')[0];
    return { unchecked: [`the lab's failed flows were not looked at: ${reason}`] };
  }
}
