// How well-known servers are told to keep what they acknowledge.

import type { RunFacts } from '../facts/facts.js';
import { type Subject, settingsOf } from '../plan/subject.js';
import type { Match } from './rule.js';

interface KnownServer {
  readonly programs: readonly string[];
  /** For its command line, where later options replace earlier ones. */
  readonly options?: string;
  readonly advice?: string;
}

const SERVERS: readonly KnownServer[] = [
  { programs: ['redis-server', 'valkey-server', 'keydb-server'], options: '--appendonly yes --appendfsync always' },
  { programs: ['postgres'], options: '-c fsync=on -c synchronous_commit=on' },
  { programs: ['mysqld', 'mariadbd'], options: '--innodb-flush-log-at-trx-commit=1' },
  { programs: ['mongod'], advice: 'write with `j: true` or `w: majority`' },
  { programs: ['mosquitto'], advice: 'set `persistence true`, `autosave_on_changes true` and `autosave_interval 1`' },
  {
    programs: ['nats-server'],
    advice: 'publish to a JetStream stream with file storage, and set `sync_interval: always`',
  },
  { programs: ['rabbitmq-server'], advice: 'use durable queues, persistent messages and publisher confirms' },
  { programs: ['beanstalkd'], advice: 'give it a binlog in a volume with `-b`, and `-f 0`' },
  { programs: ['memcached'], advice: 'keep these writes in a store that has files' },
];

export function knownServerOf(
  { harm }: RunFacts,
  service: string,
): (KnownServer & { readonly program: string }) | undefined {
  const running = (harm?.holdings ?? [])
    .filter((each) => each.service === service && each.kind === 'process')
    .flatMap(({ name }) => name.split(' '));
  return SERVERS.flatMap((server) =>
    server.programs.filter((each) => running.includes(each)).map((program) => ({ ...server, program })),
  )[0];
}

export function durabilityRemedy(facts: Subject, service: string): Pick<Match, 'remedy' | 'key' | 'override'> {
  const otherwise =
    `let ${service} write the data to a file in a volume, ` + 'and sync the file and its folder, before it answers';
  const { program, options, advice = otherwise } = knownServerOf(facts.control, service) ?? {};
  if (options === undefined) return { remedy: advice };
  const remedy = `start it with \`${options}\``;
  const settings = settingsOf(facts, service);
  const words = settings?.command ?? (settings?.entrypoint ? [] : [program!]);
  // A shell would take the options for its own.
  if (/^(\S*\/)?(ba|a)?sh$/.test([...(settings?.entrypoint ?? []), ...words][0] ?? '')) {
    return { remedy, key: 'command' };
  }
  return { remedy, key: 'command', override: { service: { command: [...words, ...options.split(' ')] }, otherwise } };
}
