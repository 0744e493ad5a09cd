// A step in words, for the terminal and for pages.

import { describeFaults } from '@netreel/host';
import { writeDuration } from '@netreel/sim';
import type { FaultStep, StepResult } from '@netreel/world';

const PLAN_OPTION = / --(visit|arrivals|think) '\{/;

/** The step's complaints, without their quotations of what `output` shows. */
export function complaintsBeside(output: string, { complaints, mismatches }: StepResult): string[] {
  return complaints.map((complaint, place) => {
    const { of, quotation } = mismatches?.[place] ?? {};
    if (quotation === undefined) return complaint;
    // The beginning of a long text is enough.
    const text = quotation.text.replace(/…$/, '');
    return output.includes(of === 'exit' ? text.trim() : text) ? quotation.without : complaint;
  });
}

function faultLine({ leader, rules, forNs }: FaultStep): string {
  const target = leader ? ` on ${leader.member}, the leader of ${leader.group}` : '';
  return `fault${target}: ${describeFaults(rules)}${forNs === undefined ? '' : `, for ${writeDuration(forNs)}`}`;
}

/** What was done, in one line. */
export function headline(result: StepResult): string {
  const { step } = result;
  switch (step.kind) {
    case 'command':
      // The command of a workload with operations, several requests or a distribution holds its whole plan.
      if (step.workload !== undefined && (step.workload.check !== undefined || PLAN_OPTION.test(step.command))) {
        return `workload ${step.workload.name}, from ${step.workload.container || step.host}`;
      }
      if (step.label !== undefined) return step.label;
      return `${step.host} $ ${step.command}${step.background ? ' &' : ''}`;
    case 'fault':
      if (step.isSkipped) return 'fault: left out, as its whole time lay in a quiet period';
      if (step.leader !== undefined && step.rules.length === 0) {
        const { group, member } = step.leader;
        const why = member === undefined ? `no leader of ${group} was found` : `the leader ${member} is on both sides`;
        return `fault: no effect, as ${why}`;
      }
      return faultLine(step);
    case 'lift':
      return `lift: ${step.ids.join(', ')}`;
    case 'seed':
      return `seed: ${step.seed}`;
    case 'wait':
      return `wait: ${writeDuration(step.ns)}`;
    case 'gather':
      return 'all of them ended';
    case 'phase':
      return `phase: ${step.name}`;
    case 'check':
      return `check: ${step.checks.map((check) => check.name).join(', ')}`;
  }
}
