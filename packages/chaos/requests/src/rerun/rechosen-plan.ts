// The plan of a rerun with other variables, another engine or other images.

import { EXIT, UserError } from '@netreel/errors';
import { type ReplayPlan, listedVariables } from '@netreel/lab';
import { readStoredScenario, rechosen, withImageOptions } from '@netreel/scenario';
import { recordedHistories } from '@netreel/share';
import { type AnyRecord, type LabSpec, SECOND } from '@netreel/sim';
import type { Step } from '@netreel/world';
import type { RequestContext } from '../context.js';
import type { LabChoices } from '../run/request.js';

/** Another program may take as long as a scenario's step may by default. */
const PATIENCE_NS = 600 * SECOND;

export const isOfScenario = ({ manifest, lab }: ReplayPlan): boolean => manifest.scenario !== '' && lab.isLive !== true;

export function rechosenPlan({ paths }: RequestContext, plan: ReplayPlan, choices: LabChoices): ReplayPlan {
  const { vars, engine, images } = choices;
  if ((vars ?? engine ?? images) === undefined) return plan;
  const { run, scenario: stored } = plan.manifest;
  if (!isOfScenario(plan)) {
    if (vars !== undefined) throw new UserError(EXIT.wrong, `--var has no effect: ${run} was a live lab or a test`);
    const lab = withChoices(plan.lab, choices);
    return { ...plan, lab, manifest: { ...plan.manifest, lab: lab as never }, patienceNs: PATIENCE_NS };
  }
  const lateByNs = latenessOf(readStoredScenario(run, stored, plan.lab).steps, plan);
  const choice = { vars, engine, images, lateByNs, readHistory: recordedHistories(paths) };
  const { text, lab } = rechosen(run, { text: stored, lab: plan.lab }, choice);
  const variables = listedVariables({ ...readStoredScenario(run, text, lab), lab }, text);
  return { ...plan, lab, manifest: { ...plan.manifest, ...variables, scenario: text, lab: lab as never } };
}

function withChoices(lab: LabSpec, { engine, images }: LabChoices): LabSpec {
  const chosen = images === undefined ? lab : { ...lab, images: withImageOptions(lab.images, images) };
  if (engine === undefined) return chosen;
  const { apiVersion: _api, ...rest } = chosen;
  return { ...rest, engine, nodes: lab.nodes.map(({ engine: _own, ...node }) => node) };
}

/** For each step with `at`: how much later its first input came. A step without one was as late as it had to be. */
function latenessOf(steps: readonly Step[], { inputs }: ReplayPlan): number[] {
  const ordered = [...inputs].sort((one, other) => one.at - other.at);
  let [next, startedAt] = [0, 0];
  return steps.flatMap((step) => {
    startedAt = Math.max(startedAt, step.at ?? 0);
    const found = ordered.findIndex(({ at, body }, place) => place >= next && at >= startedAt && begins(body, step));
    if (found >= 0) [next, startedAt] = [found + 1, ordered[found]!.at];
    return step.at === undefined ? [] : [startedAt - step.at];
  });
}

function begins(body: AnyRecord, step: Step): boolean {
  const { type, line, id, rule } = body as { type: string; line?: string; id?: string; rule?: { id: string } };
  if (step.kind === 'command') return line === step.command;
  if (step.kind === 'fault') return type === 'FaultOrdered' && step.rules.some((each) => each.id === rule!.id);
  return step.kind === 'lift' && type === 'FaultLifted' && step.ids.includes(id!);
}
