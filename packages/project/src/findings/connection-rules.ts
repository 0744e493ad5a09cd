// Rules for services that run, and fail to reach another.

import { SECOND } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import { replacementNs, serviceIn } from '../cluster/tasks.js';
import { primarySilences } from '../drill/cell.js';
import { STEADY_NS } from '../drill/control.js';
import { type Pair, connectionsOf, contactsOf, hasClients, isPair, longestGapNs, pairsOf }
  from '../drill/conversations.js';
import { totalOf } from '../drill/requests.js';
import { requestsEndOf } from '../drill/script.js';
import { isRunning } from '../drill/services.js';
import { isOfService, servicesOf } from '../drill/subject.js';
import { roughly } from '../drill/table.js';
import { forgottenConnections } from './cluster-rules.js';
import { containersOf, errorLinesOf } from './evidence.js';
import type { Rule, RunFacts } from './finding.js';

/** A client that waits this long for a server that is back makes a short crash a long outage. */
const SLOW_RECONNECT_NS = 10 * SECOND;

const bothRun = ({ seen }: RunFacts, { client, server }: Pair): boolean =>
  [client, server].every((service) => containersOf(seen, service).some(isRunning));

export const staleAddress: Rule = (facts) => {
  const { seen, control, timing } = facts;
  const lateAt = requestsEndOf(seen, timing) - timing.afterNs / 2;
  return pairsOf(connectionsOf(control.seen)).filter((pair) => bothRun(facts, pair)).flatMap(({ client, server }) => {
    const now = containersOf(seen, server).flatMap(({ addresses }) => addresses);
    const before = containersOf(control.seen, server).flatMap(({ addresses }) => addresses);
    const late = seen.flows.filter((flow) => flow.client === client && flow.attempts.some((at) => at >= lateAt));
    const stale = late.find(({ address }) => before.includes(address) && !now.includes(address));
    const hasFollowed = seen.flows.some((flow) => flow.client === client && flow.server === server
      && !before.includes(flow.address)
      && control.seen.flows.some((usual) => isPair(usual, flow) && usual.port === flow.port));
    return stale === undefined || hasFollowed ? [] : [{
      service: client, peer: server,
      title: `${client} keeps the old address of ${server}`,
      evidence: [`${client} still connects to ${formatIpv4(stale.address)}, which ${server} had before; `
        + `${server} now has ${now.map(formatIpv4).join(', ')}`, ...errorLinesOf(facts, client)],
      remedy: `let ${client} look the name up again every few seconds at 127.0.0.11, as with nginx's \`resolver\` `
        + 'or HAProxy\'s `resolvers`',
    }];
  });
};

export const startRace: Rule = (facts) => {
  const { seen, cell, timing } = facts;
  const lateAt = requestsEndOf(seen, timing) - Math.max(timing.afterNs / 2, STEADY_NS);
  if (cell.state !== 'not-recovered') return [];
  return pairsOf(seen.flows).filter((pair) => bothRun(facts, pair)).flatMap((pair) => {
    const { client, server } = pair;
    const startedAt = Math.max(...containersOf(seen, client).map((each) => each.startedAt));
    const contacts = contactsOf(seen, pair).filter((at) => at > startedAt);
    const wasServed = seen.flows.some((flow) => isPair(flow, pair) && flow.exchanges.some((at) => at > startedAt));
    if (startedAt < cell.faultAt || contacts.length === 0 || contacts.at(-1)! > lateAt || wasServed) return [];
    return [{
      service: client, peer: server, key: 'depends_on',
      title: `${client} gives up if ${server} is not ready when it starts`,
      evidence: [`${client} last tried ${server} ${roughly(contacts.at(-1)! - startedAt)} after its start, in vain, `
        + 'and runs on without it', ...errorLinesOf(facts, client)],
      remedy: `let ${client} retry, or exit so that it is restarted; Docker ignores depends_on at a boot or a restart`,
    }];
  });
};

export const deadConsumer: Rule = (facts) => {
  const { seen, timing, cell, target, control } = facts;
  const own = isOfService(target) ? servicesOf(target) : [];
  // While requests fail, a server may be silent towards its own servers only because nobody asks it.
  const isCause = ({ client, server }: Pair): boolean =>
    cell.silent !== undefined || own.includes(server) || !hasClients(control.seen, client);
  const silences = cell.state === 'not-recovered' ? primarySilences(facts, seen, timing) : [];
  return silences.filter((pair) => bothRun(facts, pair) && isCause(pair)).map((silence) => {
    const { client, server, silentNs, usualNs } = silence;
    const isOpen = seen.connections.some((each) => isPair(each, silence));
    return {
      service: client, peer: server,
      title: `${client} runs, but never talks to ${server} again`,
      evidence: [`they talked at least every ${roughly(usualNs)}, and now not for ${roughly(silentNs)}; `
        + `${client} ${isOpen ? 'waits on an open connection' : 'has no connection, and tries none'}`,
      ...errorLinesOf(facts, client)],
      remedy: isOpen ? `give ${client} a read timeout or TCP keep-alive, and let it subscribe again when it reconnects`
        : `let ${client} reconnect without a limit, or exit so that it is restarted`,
    };
  });
};

export const staleConnections: Rule = (facts) => {
  const { cell, timing, control, target, seen } = facts;
  if (!timing.isIdle || cell.state !== 'recovered' || forgottenConnections(facts).length > 0) return [];
  const { errors, hangs } = totalOf(cell.requests);
  const resumedAt = cell.faultAt + cell.lastingNs - SECOND;
  const renewed = pairsOf(control.seen.connections).filter((pair) => servicesOf(target).includes(pair.server)
    && seen.flows.some((flow) => isPair(flow, pair) && flow.attempts.some((at) => at >= resumedAt)));
  // Clients that renew a connection without harm print no error.
  const complaining = renewed.filter(({ client }) => errorLinesOf(facts, client).length > 0);
  return (complaining.length > 0 ? complaining : renewed).map(({ client, server }) => ({
    service: client, peer: server,
    title: `${client} fails requests on dead connections to ${server}`,
    evidence: [`${errors + hangs} of the first requests after the pause failed, although ${server} was up; `
      + `${client} connected anew only then`, ...errorLinesOf(facts, client)],
    remedy: `let the pool of ${client} test a connection before it uses it, or retry once on a new one`,
  }));
};

export const slowReconnect: Rule = (facts) => {
  const { cell, fault, plan, control, target, seen } = facts;
  if (plan.full === undefined || fault !== 'kill' || cell.state !== 'recovered') return [];
  const backAt = cell.faultAt + cell.recoveryNs!;
  return pairsOf(control.seen.flows).filter(({ server }) => server === target.name).flatMap((pair) => {
    const { client, server } = pair;
    const task = serviceIn(seen, server);
    const readyAt = cell.faultAt + 2 * (plan.startTimesNs.get(server) ?? 0) + (task ? replacementNs(facts, task) : 0);
    const [waitedNs, usualNs] = [seen, control.seen].map((run) => longestGapNs(contactsOf(run, pair), readyAt, backAt));
    const hasRestarted = containersOf(seen, client).some(({ startedAt }) => startedAt > cell.faultAt);
    return waitedNs! - usualNs! < SLOW_RECONNECT_NS || hasRestarted ? [] : [{
      service: client, peer: server,
      title: `${client} is slow to try ${server} again`,
      evidence: [`${client} made no attempt for ${roughly(waitedNs!)} while requests failed`,
        ...errorLinesOf(facts, client)],
      remedy: `shorten the pause that ${client} makes after a failed connection or login`,
    }];
  });
};
