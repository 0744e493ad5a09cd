import { formatIpv4 } from '@netreel/wire';
import { type Pair, arePeers, bothRun, connectionsOf, isPair, pairsOf } from '../facts/conversations.js';
import { type RunFacts, requestsEndOf } from '../facts/facts.js';
import { containersOf } from '../facts/services.js';
import { hasFailed } from '../judge/cell-result.js';
import type { JudgedRun } from '../judge/cell.js';
import { CAUTIONS } from '../judge/migration.js';
import type { Match, Rule } from '../judge/rule.js';
import { OUTAGE, ofKind } from '../judge/symptom.js';
import { errorLinesOf, failedFlowLines } from './evidence/evidence.js';
import { fixedAddresses } from './evidence/fixed-addresses.js';

/** How these programs are told to look a name up again. */
const SETTINGS = [
  [/\b(nginx|openresty)\b/, "nginx's `resolver` with `valid=5s`, and the name in a variable"],
  [/\bhaproxy\b/, "HAProxy's `resolvers`"],
] as const;

export const rule: Rule = {
  id: 'stale-address',
  explains: OUTAGE,
  supersedes: ['crash-loop'],
  docs: {
    summary: 'A client keeps connecting to the address that its server had before.',
    why:
      'A container that starts takes the lowest free address, which need not be its last '
      + "one. Docker's DNS follows at once, but some programs look a name up only at their "
      + 'start, as nginx and HAProxy do by default. The members of a cluster may save each '
      + "other's addresses.",
    remedy:
      'Let the client look the name up again every few seconds at 127.0.0.11. nginx needs a '
      + "`resolver` with `valid=5s`, since Docker's answers last ten minutes, and the name in a "
      + 'variable. HAProxy needs `resolvers`. For other '
      + 'programs the drill tries a fixed `ipv4_address` for the server.',
    caution: `${CAUTIONS.address} ${CAUTIONS.network} ${CAUTIONS.savedAddresses}`,
  },
  match: (facts) => {
    const { run, control } = facts;
    // Where all works, the old address may be that of another server which the client needs.
    if (!hasFailed(facts.cell)) return [];
    return pairsOf(connectionsOf(control))
      .filter((pair) => bothRun(run, pair))
      .flatMap((pair) => {
        const seen = staleUseOf(facts, pair);
        if (seen === undefined) return [];
        const { client, server } = pair;
        const now = addressesOf(run, server).map(formatIpv4).join(', ');
        const old = oldAddressesOf(facts, server).map(formatIpv4);
        const evidence = [
          `${client} ${seen}, which ${server} had before; ${server} now has ${now}`,
          ...failedFlowLines(facts, (flow) => flow.client === client && old.includes(flow.target ?? '')),
          ...errorLinesOf(facts, client),
        ];
        const describe = arePeers(control, client, server) ? ofCluster : ofClient;
        return [{ ...describe(facts, pair), evidence }];
      });
  },
};

const addressesOf = (run: RunFacts, service: string): number[] =>
  containersOf(run, service).flatMap(({ addresses }) => addresses);

const oldAddressesOf = ({ run, control }: JudgedRun, service: string): number[] =>
  addressesOf(control, service).filter((each) => !addressesOf(run, service).includes(each));

/** What the client does with the server's old address; undefined if it does not use it. */
function staleUseOf(facts: JudgedRun, pair: Pair): string | undefined {
  const { run, control, symptoms } = facts;
  const { client, server } = pair;
  const lateAt = requestsEndOf(run) - run.timing.afterNs / 2;
  const before = addressesOf(control, server);
  const old = oldAddressesOf(facts, server);
  const ports = control.flows.filter((each) => isPair(each, pair)).map(({ port }) => port);
  const hasFollowed = run.flows.some(
    (flow) => isPair(flow, pair) && !before.includes(flow.address) && ports.includes(flow.port),
  );
  if (hasFollowed) return undefined;
  // Another server of the client may have taken the address, and is then asked at its own port.
  const others = pairsOf(connectionsOf(control))
    .filter((each) => each.client === client)
    .flatMap((each) => addressesOf(run, each.server));
  const stale = run.flows.find(
    (flow) =>
      flow.client === client
      && old.includes(flow.address)
      && (ports.includes(flow.port) || (flow.port === 0 && !others.includes(flow.address)))
      && flow.attempts.some((at) => at >= lateAt),
  );
  if (stale !== undefined) return `still connects to ${formatIpv4(stale.address)}`;
  // A member that finds another one or itself at a saved address may never try it again.
  const isSilent = ofKind(symptoms, 'silence').some(({ silence }) => silence && isPair(silence, pair));
  if (!isSilent || !arePeers(control, client, server)) return undefined;
  return membersOf(control, client).flatMap((member) =>
    old
      .filter((each) => addressesOf(run, member).includes(each))
      .map((each) => `no longer talks to ${server}: ${member} has taken ${formatIpv4(each)}`),
  )[0];
}

function membersOf(control: JudgedRun['control'], member: string): string[] {
  return control.wanted
    .map(({ service }) => service)
    .filter((each) => each === member || arePeers(control, member, each));
}

/** All pairs of a cluster make one finding. */
function ofCluster(facts: JudgedRun, { client }: Pair): Omit<Match, 'evidence'> {
  const members = membersOf(facts.control, client);
  const otherwise = 'let them know each other by name, and look it up for each connection';
  const fixed = fixedAddresses(facts, members, otherwise);
  return {
    service: members[0]!,
    key: 'networks',
    title: `${members.join(', ')} keep each other's old addresses`,
    remedy: fixed ? 'give each a fixed `ipv4_address`' : otherwise,
    ...(fixed && { ...fixed, caution: [CAUTIONS.savedAddresses, fixed.caution ?? []].flat().join(' ') }),
  };
}

function ofClient(facts: JudgedRun, { client, server }: Pair): Omit<Match, 'evidence'> {
  const commands = containersOf(facts.control, client).flatMap((each) => each.commands.flat());
  const setting = SETTINGS.find(([program]) => program.test(commands.join(' ')))?.[1];
  const otherwise =
    `let ${client} look the name up again `
    + (setting ? `every few seconds at 127.0.0.11, with ${setting}` : 'for each connection');
  const fixed = setting === undefined && fixedAddresses(facts, [server], otherwise);
  return {
    service: client,
    peer: server,
    title: `${client} keeps the old address of ${server}`,
    remedy: fixed ? `${otherwise}, or give ${server} a fixed \`ipv4_address\`` : otherwise,
    // A new network restarts the client anyway.
    ...(fixed && { caution: CAUTIONS.address, migration: { kind: 'restart', service: client }, ...fixed }),
  };
}
