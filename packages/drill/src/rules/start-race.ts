import { STEADY_NS } from '../facts/control.js';
import { bothRun, contactsOf, isPair, pairsOf } from '../facts/conversations.js';
import { requestsEndOf } from '../facts/facts.js';
import { containersOf } from '../facts/services.js';
import { errorLinesOf } from '../judge/evidence.js';
import type { Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';
import { roughly } from '../report/table.js';

export const rule: Rule = {
  id: 'start-race',
  explains: OUTAGE,
  supersedes: ['dead-consumer'],
  docs: {
    summary: 'A service starts before its server, and runs on without it.',
    why:
      'Only Compose knows `depends_on`. At a boot or a restart Docker starts containers in '
      + 'any order, and a program that tries its server once may try too early.',
    remedy:
      'Let the program retry until the server answers, or exit so that Docker starts it '
      + 'again.',
  },
  match: (facts) => {
    const { run, cell } = facts;
    const lateAt = requestsEndOf(run) - Math.max(run.timing.afterNs / 2, STEADY_NS);
    if (cell.state !== 'not-recovered') return [];
    return pairsOf(run.flows)
      .filter((pair) => bothRun(run, pair))
      .flatMap((pair) => {
        const { client, server } = pair;
        const startedAt = Math.max(...containersOf(run, client).map((each) => each.startedAt));
        const contacts = contactsOf(run, pair).filter((at) => at > startedAt);
        const wasServed = run.flows.some(
          (flow) => isPair(flow, pair) && flow.exchanges.some((at) => at > startedAt),
        );
        if (
          startedAt < cell.faultAt
          || contacts.length === 0
          || contacts.at(-1)! > lateAt
          || wasServed
        )
          return [];
        return [
          {
            service: client,
            peer: server,
            key: 'depends_on',
            title: `${client} gives up if ${server} is not ready when it starts`,
            evidence: [
              `${client} last tried ${server} ${roughly(contacts.at(-1)! - startedAt)} after its start, in vain, `
                + 'and runs on without it',
              ...errorLinesOf(facts, client),
            ],
            remedy:
              `let ${client} retry, or exit so that it is restarted; `
              + 'Docker ignores depends_on at a boot or a restart',
          },
        ];
      });
  },
};
