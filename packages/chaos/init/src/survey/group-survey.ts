// Surveys a project with its groups. A trial that finds some starts again, since their members need
// published ports and hosts of their own.

import type { ProjectContext } from '@netreel/project';
import type { ProjectSummary } from '@netreel/scenario';
import { type FoundGroup, discoverGroups, untestedNote } from '../groups/discover.js';
import { type WantedGroup, canPublish, planGroups } from '../groups/plan.js';
import { trafficOfGroup } from '../groups/writes.js';
import { NO_TRAFFIC, type Traffic } from '../project/traffic.js';
import type { LabScript } from '../script/trial-lab.js';
import { ServerTrial } from '../servers/server-trial.js';
import type { TrialView } from '../start/trial.js';
import { type Survey, type SurveyPlan, surveyProject } from './survey.js';

const namesOf = ({ members }: FoundGroup): string => members.map(({ name }) => name).join(', ');

/** The project that is returned has the members on their hosts. */
export async function surveyWithGroups(
  context: ProjectContext,
  usual: SurveyPlan,
): Promise<Survey & { readonly project: ProjectSummary }> {
  let found: FoundGroup[] = [];
  let notes: string[] = [];
  const first = await surveyProject(context, {
    ...usual,
    *prepare(view) {
      ({ groups: found, notes } = yield* discoverGroups(view, usual.project));
      return found.length === 0;
    },
  });
  if (found.length === 0) return { ...withTraffic(first, [], notes), project: usual.project };
  context.progress?.(`Starting it again, with clients for the members ${found.map(namesOf).join(' and ')}`);
  let wanted = found.map((group): WantedGroup => ({ ...group, isInside: !canPublish(group) }));
  for (;;) {
    const { plan, groups } = planGroups(usual, wanted);
    const outcomes: (Traffic | string)[] = [];
    const prepare = function* (view: TrialView): LabScript<boolean> {
      const trial = new ServerTrial(view.lab, plan.clients, view.serverSecrets, 'group');
      for (const [index, group] of groups.entries()) {
        const outcome = yield* trafficOfGroup(trial, plan.clients, group);
        outcomes[index] = typeof outcome === 'string' ? view.mask(outcome) : outcome;
      }
      return outcomes.every(isTraffic);
    };
    const survey = await surveyProject(context, { ...plan, prepare });
    if (outcomes.every(isTraffic)) return { ...withTraffic(survey, outcomes, notes), project: plan.project };
    wanted = wanted.flatMap((group, index) => {
      const outcome = outcomes[index]!;
      if (isTraffic(outcome)) return [group];
      // A server may admit only the clients of its own subnet.
      if (!group.isInside) return [{ ...group, isInside: true }];
      notes.push(untestedNote(group.members, outcome));
      return [];
    });
  }
}

const isTraffic = (outcome: Traffic | string): outcome is Traffic => typeof outcome !== 'string';

function withTraffic(survey: Survey, traffic: readonly Traffic[], notes: readonly string[]): Survey {
  const written = traffic.flatMap(({ endpoints }) => endpoints.map(({ service }) => service));
  return {
    ...survey,
    traffic: [...traffic, { ...NO_TRAFFIC, notes }, ...survey.traffic],
    reaches: [...survey.reaches, { reached: written, written, stored: written, cost: 0 }],
  };
}
