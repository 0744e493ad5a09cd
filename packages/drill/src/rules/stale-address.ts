import { formatIpv4 } from '@netreel/wire';
import { bothRun, connectionsOf, isPair, pairsOf } from '../facts/conversations.js';
import { requestsEndOf } from '../facts/facts.js';
import { containersOf } from '../facts/services.js';
import { errorLinesOf } from '../judge/evidence.js';
import type { Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';
import { hasFailed } from '../report/table.js';

export const rule: Rule = {
  id: 'stale-address',
  explains: OUTAGE,
  supersedes: ['crash-loop'],
  docs: {
    summary: 'A client keeps connecting to the address that its server had before.',
    why:
      'A container that starts takes the lowest free address, which need not be its last '
      + "one. Docker's DNS follows at once, but some programs look a name up only at their "
      + 'start, as nginx and HAProxy do by default.',
    remedy:
      'Let the client look the name up again every few seconds at 127.0.0.11. nginx needs a '
      + '`resolver` and the name in a variable; HAProxy needs `resolvers`.',
  },
  match: (facts) => {
    const { run, control } = facts;
    // Where all works, the old address may be that of another server which the client needs.
    if (!hasFailed(facts.cell)) return [];
    const lateAt = requestsEndOf(run) - run.timing.afterNs / 2;
    return pairsOf(connectionsOf(control))
      .filter((pair) => bothRun(run, pair))
      .flatMap(({ client, server }) => {
        const now = containersOf(run, server).flatMap(({ addresses }) => addresses);
        const before = containersOf(control, server).flatMap(({ addresses }) => addresses);
        const late = run.flows.filter(
          (flow) => flow.client === client && flow.attempts.some((at) => at >= lateAt),
        );
        const stale = late.find(
          ({ address }) => before.includes(address) && !now.includes(address),
        );
        const hasFollowed = run.flows.some(
          (flow) =>
            flow.client === client
            && flow.server === server
            && !before.includes(flow.address)
            && control.flows.some((usual) => isPair(usual, flow) && usual.port === flow.port),
        );
        return stale === undefined || hasFollowed
          ? []
          : [
              {
                service: client,
                peer: server,
                title: `${client} keeps the old address of ${server}`,
                evidence: [
                  `${client} still connects to ${formatIpv4(stale.address)}, which ${server} had before; `
                    + `${server} now has ${now.map(formatIpv4).join(', ')}`,
                  ...errorLinesOf(facts, client),
                ],
                remedy:
                  `let ${client} look the name up again every few seconds at 127.0.0.11, as with nginx's \`resolver\` `
                  + "or HAProxy's `resolvers`",
              },
            ];
      });
  },
};
