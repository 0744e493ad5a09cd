// The workload of a group, as far as it works in the trial.

import { readClientHistory, readGroupRecord } from '@netreel/views';
import type { Clients, Endpoint } from '../requests.js';
import { answerCommand } from '../servers/ask-servers.js';
import { CLIENT_TIMEOUT, type ServerTrial } from '../servers/server-trial.js';
import { findClient, operationsOf, targetsOf } from '../servers/writes.js';
import type { Traffic } from '../traffic.js';
import type { LabScript } from '../trial-lab.js';
import type { FoundGroup } from './discover.js';
import { configurationOf } from './logins.js';

export interface PlannedGroup extends FoundGroup {
  readonly name: string;
  /** One for each member. */
  readonly endpoints: readonly Endpoint[];
}

/** Sentinel and Patroni look for new replicas every 10 s. */
const SETTLING_SECONDS = 12;
const TRIAL_RECOVERY = '10s';

/** A text says why the group gets no writes. */
export function* trafficOfGroup(
  trial: ServerTrial,
  clients: Clients,
  group: PlannedGroup,
): LabScript<Traffic | string> {
  const { name, kind, members, endpoints } = group;
  const servers = members.map(({ service }, index) => ({
    name,
    service,
    endpoint: endpoints[index]!,
    speaksHttp: false,
  }));
  const forming = formingSteps(clients, group);
  yield* trial.lab.run(...forming);
  const client = yield* findClient(trial, kind.store, servers[0]!);
  if (typeof client === 'string') return client;
  const { from, program, setUp } = client;
  const logins = members
    .flatMap(({ service }) => kind.store.logins(configurationOf(service)))
    .sort((a, b) => Number(!a.password) - Number(!b.password));
  const failures: string[] = [];
  for (const login of new Map(logins.map((each) => [JSON.stringify(each), each])).values()) {
    const { add, read, leader, encoding } = operationsOf(trial, kind.store, program, login);
    const keysFor = (names: readonly string[]) => ({
      group: { name, server: kind.server, members: names },
      from,
      to: servers.filter((_, index) => names.includes(members[index]!.name)).flatMap((each) => targetsOf(each, from)),
      rate: kind.rate,
      timeout: CLIENT_TIMEOUT,
      keys: ['group'],
      ...(encoding && { encoding }),
      add,
      read,
      ...(leader && { leader }),
    });
    const names = yield* membersWithCopy(trial, keysFor(members.map((each) => each.name)));
    if (typeof names === 'string') {
      failures.push(names);
      continue;
    }
    const workload = trial.secrets.declared({ name: `${name}-writes`, ...keysFor(names) });
    return {
      comment: `Writes to the group ${name}, which go to another member after a failure.`,
      setUp: [...forming, ...setUp],
      workloads: [workload],
      checks: [],
      endpoints,
      secrets: trial.secrets.usedBy(workload),
      notes: [`${names.join(', ')} are the group ${name}; a drill tests its failover`],
    };
  }
  return failures[0]!;
}

function formingSteps(clients: Clients, { members, endpoints, formingSeconds }: PlannedGroup): object[] {
  const hosts = new Set(members.flatMap(({ service }) => service.hosts));
  return [
    ...endpoints.map((endpoint, index) => ({
      ...clients.step(endpoint, answerCommand({ endpoint, exchange: members[index]!.exchange })),
      within: '2m',
    })),
    { wait: `${formingSeconds + SETTLING_SECONDS}s`, title: 'The members find each other' },
    // A group that has run for a minute has its first files on disk.
    ...[...hosts].map((host) => ({ [host]: 'sync' })),
  ];
}

/** An arbiter or a delayed replica shows no write, and stays an ordinary service. */
function* membersWithCopy(trial: ServerTrial, keys: object): LabScript<string[] | string> {
  const { stdout, stderr } = yield* trial.run({ ...keys, recover: TRIAL_RECOVERY });
  const record = readGroupRecord(stdout);
  const failure = readClientHistory(stdout)?.unfinished;
  if (record === undefined || failure !== undefined) return failure ?? stderr.trim();
  const lost = record.writes.find(({ isLost }) => isLost);
  if (lost !== undefined) return `${lost.member} takes writes that the others do not get`;
  const behind = record.copies.filter(({ missing }) => missing > 0);
  const names = record.members.filter((name) => !behind.some(({ member }) => member === name));
  return names.length > 1 ? names : (behind[0]!.failure ?? 'they do not share their writes');
}
