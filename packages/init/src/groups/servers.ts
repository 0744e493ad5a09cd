// The servers that run as groups, and how their writes differ from those to a single server.

import type { Operations, Protocol, Replicated, ShellLogin, Store } from '../servers/protocol.js';
import { PROTOCOLS } from '../servers/protocols.js';

const { raw } = String;
const protocolOf = (name: string): Protocol => PROTOCOLS.find((each) => each.name === name)!;

/** The protocol with its store, in which `change` replaces some parts. */
function adapted(name: string, change: (usual: Store) => Partial<Store> = () => ({})) {
  const protocol = protocolOf(name);
  const usual = protocol.store as Store;
  return { protocol, store: { ...usual, ...change(usual) } };
}

function builtIn(scheme: string, logins: Store['logins']): Store {
  const operations = (_: string, { user, password, database }: ShellLogin): Operations => {
    const login = (user || password) && `${user}:${password}@`;
    const url = { client: `${scheme}://${login}$target${database && `/${database}`}` };
    // AMQP does not name a queue's leader, which begins as the member that has declared it.
    return { add: url, read: url, ...(['nats', 'zookeeper'].includes(scheme) && { leader: url }) };
  };
  return { programs: [], logins, operations };
}

export const REPLICATED: readonly Replicated[] = [
  {
    server: 'redis',
    process: /^(?!.*(--|\[)sentinel)\S*\b(redis|valkey|keydb)-server\b/,
    rate: '2/s',
    protocol: protocolOf('Redis'),
    store: builtIn('redis', (environment) => [
      ...adapted('Redis').store.logins(environment),
      { password: environment['requirepass'] },
      {},
    ]),
  },
  {
    server: 'postgresql',
    process: /^(\S*python\S* )?(\S*\/)?(postgres|postmaster|patroni(\.py)?|pg_basebackup|pg_autoctl)( |:|$)/,
    rate: '1/s',
    ...adapted('PostgreSQL', (usual) => ({
      logins: (environment) => [
        ...usual.logins(environment),
        {
          user: environment['PATRONI_SUPERUSER_USERNAME'] ?? environment['superuser.username'] ?? 'postgres',
          password:
            environment['PATRONI_SUPERUSER_PASSWORD']
            ?? environment['PGPASSWORD_SUPERUSER']
            ?? environment['POSTGRESQL_POSTGRES_PASSWORD']
            ?? environment['superuser.password'],
          database: 'postgres',
        },
      ],
    })),
  },
  {
    server: 'mysql',
    process: /^\S*\b(mysqld|mariadbd)\b/,
    rate: '1/s',
    ...adapted('MySQL', (usual) => ({
      operations(program, login) {
        const operations = usual.operations(program, login);
        // root may write to a read-only replica. There, this subquery has two rows, and fails.
        const guard = "select (select 0 union select concat(@@read_only) not in ('0', 'OFF')); ";
        return { ...operations, add: (operations.add as string).replace('-Ne "', `$&${guard}`) };
      },
    })),
  },
  { server: 'mongodb', process: /^\S*\bmongod\b/, rate: '15/m', ...adapted('MongoDB') },
  {
    server: 'etcd',
    process: /^\S*\betcd( (?!gateway|grpc-proxy)|$)/,
    rate: '2/s',
    ...adapted('etcd', (usual) => ({
      operations: (program, login) => ({
        ...usual.operations(program, login),
        leader: {
          http: 'POST http://$target/v3/maintenance/status',
          body: {},
          ok: raw`/"member_id": ?("\d+").*"leader": ?\1/`,
        },
      }),
    })),
  },
  {
    server: 'zookeeper',
    process: /^\S*java .*\bQuorumPeerMain\b/,
    rate: '2/s',
    protocol: protocolOf('ZooKeeper'),
    store: builtIn('zookeeper', () => [{}]),
  },
  {
    server: 'rabbitmq',
    process: /^\S*beam\S* .*-s rabbit boot/,
    rate: '1/s',
    protocol: protocolOf('AMQP'),
    store: builtIn('amqp', (environment) => {
      const of = (name: string) =>
        environment[`RABBITMQ_DEFAULT_${name.toUpperCase()}`] ?? environment[`default_${name}`];
      return [
        { user: of('user'), password: of('pass'), database: of('vhost') },
        { user: environment['RABBITMQ_USERNAME'] ?? 'user', password: environment['RABBITMQ_PASSWORD'] },
      ];
    }),
  },
  {
    server: 'nats',
    process: /^\S*\bnats-server\b/,
    rate: '2/s',
    protocol: protocolOf('NATS'),
    store: builtIn('nats', (environment) => [
      { user: environment['--user'], password: environment['--pass'] ?? environment['--auth'] },
      { user: environment['authorization.user'], password: environment['authorization.password'] },
    ]),
  },
];
