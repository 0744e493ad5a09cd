import { containersOfMembers, groupsOf } from '../facts/groups.js';
import { lateRequestsOf } from '../facts/late-requests.js';
import { serversOf } from '../facts/servers.js';
import { servicesOf } from '../facts/subject.js';
import type { JudgedRun } from '../judge/cell.js';
import { CAUTIONS } from '../judge/migration.js';
import type { Match, Rule } from '../judge/rule.js';
import { OUTAGE, ofKind } from '../judge/symptom.js';
import { errorLinesOf } from './evidence/evidence.js';
import { memberLogLines } from './evidence/group-advice.js';

export const rule: Rule = {
  id: 'single-point-of-failure',
  explains: OUTAGE,
  docs: {
    summary: 'A system has replicated servers, and still stops working without one container.',
    why:
      'A group protects only what is replicated in it. A queue or a stream may have one replica, a '
      + 'client may know one member, and the members may all need one coordinator.',
    remedy:
      'Give queues and streams three replicas, and clients all members. Replicate what the '
      + 'members need, or let them work without it.',
    caution: `${CAUTIONS.queues} ${CAUTIONS.newMembers}`,
  },
  match(facts) {
    const { control, target, variant } = facts;
    const { name: service } = target;
    const failing = failingWithout(facts);
    const shared = { service, ...(!variant.absentMember?.isGone && { isRisk: true as const }) };
    return groupsOf(control).flatMap(({ name, members, workload }): Match[] => {
      const own = servicesOf({ containers: containersOfMembers(control, members) });
      const stall = failing.find((each) => each.workload === workload);
      if (!servicesOf(target).some((each) => own.includes(each))) {
        if (stall === undefined) return [];
        return [
          {
            ...shared,
            peer: name,
            title: `${name} takes no writes while ${service} is away`,
            evidence: [stall.text, ...memberLogLines(facts, members)],
            remedy: `replicate ${service} too, or let the members of ${name} work without it`,
            caution: CAUTIONS.newMembers,
          },
        ];
      }
      const hurt = control.workloads.find((each) => !each.group && failing.some((one) => one.workload === each.name));
      if (stall !== undefined || hurt === undefined) return [];
      return [
        {
          ...shared,
          peer: name,
          title: `requests fail while ${service} is away, although ${name} works without it`,
          evidence: [
            failing.find((each) => each.workload === hurt.name)!.text,
            ...serversOf(control, hurt).flatMap((each) => errorLinesOf(facts, each)),
          ],
          remedy:
            'give your queues and streams replicas on the other ' + `members, and your clients all members of ${name}`,
          caution: CAUTIONS.queues,
        },
      ];
    });
  },
};

/**
 * The workloads that fail when the row's service has been away for longer than any failover takes.
 */
function failingWithout(facts: JudgedRun): { workload: string; text: string }[] {
  const { variant, symptoms } = facts;
  if (variant.absentMember?.isGone) return ofKind(symptoms, 'requests');
  if (variant.pause === undefined || variant.servedWithDns !== undefined) return [];
  return lateRequestsOf(facts)
    .filter(({ sent, failures }) => failures.length === sent)
    .map(({ workload, sent, failures }) => ({
      workload,
      text: `the last ${sent} requests of ${workload} during the stop failed: ${failures[0]!}`,
    }));
}
