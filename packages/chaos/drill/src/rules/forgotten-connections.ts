import { MINUTE } from '@netreel/sim';
import { counted } from '@netreel/text';
import { pairsOf } from '../facts/conversations.js';
import { failedCountOf } from '../facts/requests.js';
import { serviceIn } from '../facts/tasks.js';
import type { Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';
import { errorLinesOf } from './evidence/evidence.js';

/** IPVS forgets an established connection after this time without a packet. */
const VIRTUAL_IDLE_NS = 15 * MINUTE;
const CAUTION =
  '`dnsrr` removes the virtual address, and connections through it may hang. Restart its clients afterwards, with '
  + '`docker service update --force`.';

export const rule: Rule = {
  id: 'forgotten-connections',
  explains: OUTAGE,
  supersedes: ['crash-loop', 'stale-connections'],
  docs: {
    summary: "A service's virtual address forgets connections after 15 idle minutes.",
    why:
      'A swarm balances connections with IPVS, which forgets one after 900 s without a '
      + 'packet and tells neither end. Linux sends its first TCP keep-alive only after two '
      + 'hours. A pool then hands out dead connections.',
    remedy:
      'Give the server `endpoint_mode: dnsrr`, which the drill tries. Or let either end '
      + 'send keep-alives, or close idle connections, in less than 15 minutes.',
    caution: CAUTION,
  },
  match: (facts) => {
    const { target, cell, control, run } = facts;
    const failed = failedCountOf(cell.requests);
    const isLong = target.kind === 'cluster' && run.timing.isIdle && cell.lastingNs > VIRTUAL_IDLE_NS;
    if (!isLong || failed === 0) return [];
    const [from, until] = [cell.faultAt + MINUTE / 2, cell.faultAt + VIRTUAL_IDLE_NS];
    const idle = pairsOf(control.connections.filter(({ isVirtual }) => isVirtual)).filter(({ client, server }) =>
      run.flows.some(
        (flow) =>
          flow.client === client
          && flow.server === server
          && flow.exchanges.some((at) => at > until)
          && ![...flow.exchanges, ...flow.acks].some((at) => at > from && at < until),
      ),
    );
    return idle.map(({ client, server }) => ({
      service: server,
      key: 'deploy',
      title: `the virtual address of ${server} forgets connections after 15 idle minutes`,
      evidence: [
        `${client} used its connection after the pause; ${counted(failed, 'request')} failed`,
        ...errorLinesOf(facts, client),
      ],
      remedy: `give ${server} \`endpoint_mode: dnsrr\`, or let ${client} send TCP keep-alives more often than that`,
      caution: CAUTION,
      ...(serviceIn(run, server)!.ports.every(({ mode }) => mode === 'host') && {
        override: { service: { deploy: { endpoint_mode: 'dnsrr' } } },
      }),
    }));
  },
};
