// The table of rules, and the findings that it makes of a drill's runs. Rules go by what happened, never by the name
// of an image.

import type { Observation } from '@netreel/explore';
import type { ProjectSummary } from '@netreel/scenario';
import { type Cell, hasFailed } from '../drill/table.js';
import type { JudgedVariant } from '../drill/variants.js';
import { dockerBug, forgottenConnections, movedFromVolume, nowhereToGo, replicasOnOneNode, taskNotReplaced,
  lostQuorum } from './cluster-rules.js';
import { deadConsumer, slowReconnect, staleAddress, staleConnections, startRace } from './connection-rules.js';
import { addressTaken, crashLoop, leftoverFile, lostNamespace, noRestartPolicy, restartLimit }
  from './container-rules.js';
import { errorLines } from './evidence.js';
import { type Cause, type Finding, type Rule, type RunFacts, type Severity, keyOf } from './finding.js';
import { locationOf } from './location.js';
import { duplicateWrite, noTimeout, retryStorm } from './outside-rules.js';
import { cutRequests, dataOutsideVolume, ignoredStop, slowStop } from './redeploy-rules.js';
import { noRollback, stoppedTasksAsked, stuckUpdate, trafficBeforeReady, updateGap } from './update-rules.js';

interface RuleRow {
  readonly match: Rule;
  readonly severity: Severity;
  /** What it recognises also follows from other causes, so it counts only if no earlier rule explains the failure. */
  readonly isLastResort?: true;
  /** A warning that also explains a cell which fails. */
  readonly mayFail?: true;
}

/** The worst first. */
export const RULES: Readonly<Record<string, RuleRow>> = {
  'data-outside-volume': { match: dataOutsideVolume, severity: 'failure' },
  'moved-from-volume': { match: movedFromVolume, severity: 'failure' },
  'too-few-managers': { match: lostQuorum, severity: 'failure' },
  'nowhere-to-go': { match: nowhereToGo, severity: 'failure' },
  'task-not-replaced': { match: taskNotReplaced, severity: 'failure' },
  'stuck-update': { match: stuckUpdate, severity: 'failure' },
  'docker-bug': { match: dockerBug, severity: 'failure' },
  'forgotten-connections': { match: forgottenConnections, severity: 'warning', mayFail: true },
  'duplicate-write': { match: duplicateWrite, severity: 'failure' },
  'no-timeout': { match: noTimeout, severity: 'warning', mayFail: true },
  'address-taken': { match: addressTaken, severity: 'failure' },
  'no-restart-policy': { match: noRestartPolicy, severity: 'failure' },
  'restart-limit': { match: restartLimit, severity: 'failure' },
  'leftover-file': { match: leftoverFile, severity: 'failure' },
  'lost-namespace': { match: lostNamespace, severity: 'failure' },
  'stale-address': { match: staleAddress, severity: 'failure' },
  'crash-loop': { match: crashLoop, severity: 'failure', isLastResort: true },
  'start-race': { match: startRace, severity: 'failure', isLastResort: true },
  'dead-consumer': { match: deadConsumer, severity: 'failure', isLastResort: true },
  'replicas-on-one-node': { match: replicasOnOneNode, severity: 'warning' },
  'update-gap': { match: updateGap, severity: 'warning' },
  'traffic-before-ready': { match: trafficBeforeReady, severity: 'warning' },
  'stopped-tasks-asked': { match: stoppedTasksAsked, severity: 'warning' },
  'no-rollback': { match: noRollback, severity: 'warning' },
  'ignored-stop': { match: ignoredStop, severity: 'warning' },
  'slow-stop': { match: slowStop, severity: 'warning' },
  'cut-requests': { match: cutRequests, severity: 'warning' },
  'stale-connections': { match: staleConnections, severity: 'warning' },
  'slow-reconnect': { match: slowReconnect, severity: 'warning' },
  'retry-storm': { match: retryStorm, severity: 'warning' },
};

const UNEXPLAINED = 'unexplained';
const EVIDENCE_MAX = 5;

/** `seen` is undefined for a run that gave no verdict. */
export type CellFacts = Omit<RunFacts, 'seen'> & { readonly seen: Observation | undefined };

/** Whether a cause may be the symptom of another. */
export const isVague = ({ rule }: Cause): boolean => rule === UNEXPLAINED || RULES[rule]!.isLastResort === true;

/** A cell that has failed has at least one cause. */
export function causesOf({ seen, ...facts }: CellFacts): Cause[] {
  const { cell } = facts;
  const causes: Cause[] = [];
  // A redeploy's lost data explains a failed check, but not a system that stays down.
  const isExplained = (): boolean => causes.some(({ severity, rule }) =>
    severity === 'failure' && (rule !== 'data-outside-volume' || cell.state === 'check-failed'));
  if (seen !== undefined) {
    for (const [rule, { match, isLastResort, mayFail, ...row }] of Object.entries(RULES)) {
      const severity = mayFail && hasFailed(cell) ? 'failure' : row.severity;
      if ((severity === 'failure' && !hasFailed(cell)) || (isLastResort && isExplained())) continue;
      causes.push(...match({ ...facts, seen }).map((each) => ({ ...each, rule, severity })));
    }
  }
  return hasFailed(cell) && !isExplained() ? [unexplained(cell), ...causes] : causes;
}

function unexplained(cell: Cell): Cause {
  const { service, state, problems, failedChecks, notes, logs } = cell;
  const checks = failedChecks.map(({ check, detail }) => `${check}: ${detail}`);
  const containers = [...new Set(logs.map(({ container }) => container))];
  const evidence = [...(problems.length > 0 ? problems : checks), ...errorLines(cell, containers), ...notes];
  const outcomes: Partial<Record<Cell['state'], string>> =
    { 'unfinished': 'the run gives no verdict', 'check-failed': 'a check fails' };
  return { rule: UNEXPLAINED, severity: 'failure', service, evidence: evidence.slice(0, EVIDENCE_MAX),
    title: `after a fault of ${service}, ${outcomes[state] ?? 'the system does not recover'}; no rule knows why` };
}

/** One finding for each cause, with the evidence of the first variant that shows it. */
export function findingsOf(judged: readonly (readonly JudgedVariant[])[], project: ProjectSummary | undefined):
  Finding[] {
  const findings = new Map<string, Finding>();
  for (const { cell: { service, fault, action, file }, causes } of judged.flat()) {
    for (const cause of causes) {
      const known = findings.get(keyOf(cause))
        ?? { ...cause, action, file, cells: [], location: project && locationOf(project, cause) };
      const isListed = known.cells.some((each) => each.service === service && each.fault === fault);
      findings.set(keyOf(cause), isListed ? known : { ...known, cells: [...known.cells, { service, fault }] });
    }
  }
  const order = [...Object.keys(RULES), UNEXPLAINED];
  return [...findings.values()].sort((a, b) => Number(a.severity === 'warning') - Number(b.severity === 'warning')
    || order.indexOf(a.rule) - order.indexOf(b.rule) || b.cells.length - a.cells.length);
}
