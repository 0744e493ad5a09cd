// The protocols that `init` recognises. Those whose server speaks first come first, since a message
// of another protocol counts as a broken handshake there.

import type { Protocol } from './protocol.js';

const { raw } = String;
const zeros = (count: number): string => raw`\0`.repeat(count);
const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** Sets `$host` and `$port`. */
const SPLIT_TARGET = 'at=$target; host=${at%:*}; port=${at#*:};';

export const PROTOCOLS: readonly Protocol[] = [
  {
    name: 'MySQL',
    usualPort: 3306,
    // The server blocks a host after 100 aborted handshakes, but not after refused logins. An
    // unknown plugin makes every version ask for the password in a turn of its own.
    questions: () => [
      [
        { expect: raw`^...\0\n\d` },
        { send: raw`\x2e\0\0\x01\x01\x82\x08\0\0\0\0\x01\x21${zeros(23)}netreel\0\0none\0`, expect: raw`^...\x02\xfe` },
        { send: raw`\0\0\0\x03`, expect: raw`#28000|^...\x04\0` },
      ],
    ],
    logsQuestion: true,
    store: {
      programs: ['mariadb', 'mysql'],
      logins(environment) {
        const of = (name: string) => environment[`MARIADB_${name}`] ?? environment[`MYSQL_${name}`];
        return [
          { user: 'root', password: of('ROOT_PASSWORD') },
          ...(of('USER') ? [{ user: of('USER'), password: of('PASSWORD'), database: of('DATABASE') }] : []),
        ];
      },
      operations(program, { user, password, database }) {
        const sql =
          `${program} -h $host -P $port -u ${user}${password && ` -p${password}`}`
          + `${database && ` -D ${database}`} -Ne`;
        const [create, table] = database
          ? ['', 'netreel_$key']
          : ['create database if not exists netreel; ', 'netreel.of_$key'];
        return {
          add:
            `${SPLIT_TARGET} ${sql} "${create}create table if not exists ${table} (v int primary key) `
            + `engine InnoDB; insert into ${table} values ($value); commit"`,
          read: { run: `${SPLIT_TARGET} ${sql} "select v from ${table}"`, absent: '/ERROR (1146|1049)/' },
          durability: {
            test: `${SPLIT_TARGET} ${sql} "select @@innodb_flush_log_at_trx_commit" | grep -x "[13]"`,
            settings: 'innodb_flush_log_at_trx_commit=1',
          },
        };
      },
    },
  },
  {
    name: 'NATS',
    usualPort: 4222,
    questions: () => [
      [{ expect: '^INFO {' }, { send: raw`CONNECT {}\r\nPING\r\n`, expect: 'PONG' }],
      [{ expect: '^INFO {.*"server_id"' }],
    ],
    store: 'its image has no client',
  },
  {
    name: 'PostgreSQL',
    usualPort: 5432,
    // The server does not log a client that leaves when it is asked for its password. 28000 refuses
    // a host or a role, which a server that starts or stops does not get to.
    questions: ({ POSTGRES_USER: user = 'postgres' }) => [
      [
        {
          send: startupMessage(/^[\w.-]{1,63}$/.test(user) ? user : 'postgres'),
          expect: raw`^R\0\0\0.\0\0\0[^\0]|Z\0\0\0\x05I|\0C28000`,
        },
      ],
    ],
    store: {
      programs: ['psql'],
      logins: (environment) =>
        ['postgres', ...(environment['POSTGRES_DB'] ? [environment['POSTGRES_DB']] : [])].map((database) => ({
          user: environment['POSTGRES_USER'] ?? environment['POSTGRESQL_USERNAME'] ?? 'postgres',
          password: environment['POSTGRES_PASSWORD'] ?? environment['POSTGRESQL_PASSWORD'],
          database,
        })),
      operations(program, { user, password, database }) {
        const sql =
          `${password && `PGPASSWORD=${password} `}${program} ` + `-d postgres://$target/${database} -U ${user} -wtAc`;
        return {
          add:
            `${sql} "create schema if not exists netreel; `
            + 'create table if not exists netreel.of_$key (v int); insert into netreel.of_$key values ($value)"',
          read: { run: `${sql} "select v from netreel.of_$key"`, absent: '/ERROR: +relation/' },
          durability: {
            test:
              `${sql} "select 'off' in (current_setting('fsync'), `
              + `current_setting('synchronous_commit'))" | grep -x f`,
            settings: 'fsync and synchronous_commit',
          },
        };
      },
    },
  },
  {
    name: 'Redis',
    usualPort: 6379,
    questions: () => [[{ send: raw`PING\r\n`, expect: raw`^(\+PONG|-NOAUTH)` }]],
    store: {
      programs: ['redis-cli', 'valkey-cli'],
      logins: (environment) => [
        { password: environment['--requirepass'] ?? environment['REDIS_PASSWORD'] ?? environment['VALKEY_PASSWORD'] },
      ],
      operations(program, { password }) {
        // An application lists and flushes its own database, which is rarely the last one.
        const ask = `${program} -h $host -p $port -n 15${password && ` --no-auth-warning -a ${password}`}`;
        const has = (setting: string, value: string) => `${ask} config get ${setting} | grep -E '^(${value})'`;
        return {
          // The client goes on in database 0 if the server has no other, as in a cluster.
          add: { run: `${SPLIT_TARGET} ${ask} sadd netreel:$key $value`, ok: '/^1$/' },
          read: { run: `${SPLIT_TARGET} ${ask} smembers netreel:$key`, failed: 'SELECT' },
          durability: {
            test:
              `${SPLIT_TARGET} ${has('appendonly', 'yes')} && ${has('appendfsync', 'always')} && `
              + has('maxmemory-policy', 'noeviction|volatile'),
            settings: 'appendonly yes, appendfsync always and no eviction',
          },
        };
      },
    },
  },
  {
    name: 'MongoDB',
    usualPort: 27017,
    page: { path: '/', text: 'MongoDB over HTTP' },
    // Every version answers isMaster in an OP_QUERY.
    questions: () => [
      [
        {
          send:
            raw`\x3a${zeros(11)}\xd4\x07${zeros(6)}admin.$cmd${zeros(5)}\x01\0\0\0`
            + raw`\x13\0\0\0\x10isMaster\0\x01\0\0\0\0`,
          expect: 'maxWireVersion',
        },
      ],
    ],
    store: {
      programs: ['mongosh', 'mongo'],
      isCostly: true,
      logins: (environment) => [
        {
          user: environment['MONGO_INITDB_ROOT_USERNAME'] ?? environment['MONGODB_ROOT_USER'] ?? 'root',
          password: environment['MONGO_INITDB_ROOT_PASSWORD'] ?? environment['MONGODB_ROOT_PASSWORD'],
        },
      ],
      operations(program, { user, password }) {
        const login = password && ` -u ${user} -p ${password} --authenticationDatabase admin`;
        const ask = `${program} mongodb://$target/netreel${login} --quiet --eval`;
        return {
          add: `${ask} 'db.of_$key.insertOne({_id:$value}, {writeConcern:{w:"majority", j:true}})'`,
          read: {
            run: `${ask} 'db.getMongo().setReadPref("nearest"); print("ids=" + db.of_$key.distinct("_id"))'`,
            ok: 'ids=',
            value: '/ids=(.*)/',
          },
        };
      },
    },
  },
  {
    name: 'AMQP',
    usualPort: 5672,
    // The answer is Connection.Start of 0-9-1, or the header of 1.0.
    questions: () => [[{ send: raw`AMQP\0\0\x09\x01`, expect: raw`^\x01\0\0....\0\n\0\n|^AMQP.\x01` }]],
    store: "its image has no AMQP client; for RabbitMQ, publish the management plugin's port 15672",
  },
  {
    name: "RabbitMQ's management API",
    usualPort: 15672,
    page: { path: '/', text: 'RabbitMQ Management' },
    questions: () => [[{ send: raw`GET /api/overview HTTP/1.0\r\n\r\n`, expect: 'realm="RabbitMQ Management"' }]],
    store: {
      // These are the requests of rabbitmqadmin, whose two versions share no syntax.
      programs: [],
      logins({ RABBITMQ_DEFAULT_USER: user, RABBITMQ_DEFAULT_PASS: password, ...others }) {
        const credentials = base64(`${user ?? 'guest'}:${password ?? 'guest'}`);
        const database = encodeURIComponent(others['RABBITMQ_DEFAULT_VHOST'] ?? '/');
        return [{ password: (user ?? password) && credentials, database }];
      },
      operations(_, { password, database }) {
        const headers = { Authorization: `Basic ${password || base64('guest:guest')}` };
        const queue = `http://$target/api/queues/${database}/netreel`;
        // Only a quorum queue syncs before it confirms. Each read counts as a delivery.
        const settings = { 'x-queue-type': 'quorum', 'x-delivery-limit': 10_000 };
        return {
          add: {
            before: [{ http: `PUT ${queue}`, headers, body: { durable: true, arguments: settings } }],
            http: `POST http://$target/api/exchanges/${database}/amq.default/publish`,
            headers,
            body: { routing_key: 'netreel', payload: 'v$value', payload_encoding: 'string', properties: {} },
            ok: '"routed":true',
          },
          read: {
            http: `POST ${queue}/get`,
            headers,
            body: { count: 10_000, ackmode: 'ack_requeue_true', encoding: 'auto' },
            value: raw`/"payload":"v(\d+)"/g`,
          },
          durability: {
            test:
              `curl -fs -H "Authorization: ${headers.Authorization}" `
              + `http://$target/api/policies/${database} | grep -vE "ttl|expires|max-length|limit"`,
            settings: 'policies that keep all messages',
          },
        };
      },
    },
  },
  {
    name: 'MQTT',
    usualPort: 1883,
    // The return code 3 says that the server is unavailable.
    questions: () => [
      [{ send: raw`\x10\x0c\0\x04MQTT\x04\x02\0\x3c\0\0`, expect: raw`^\x20\x02\0[^\x03]` }, { send: raw`\xe0\0` }],
    ],
    store: {
      programs: ['mosquitto_pub'],
      logins: () => [{}],
      operations(program) {
        // An application that subscribes to # gets no topic that begins with a dollar sign.
        const topic = raw`-h $host -p $port -t \$/netreel/$key`;
        const retain = (text: string) => `${program} ${topic}/${text} -m ${text} -q 1 -r`;
        return {
          add: `${SPLIT_TARGET} ${retain('$value')}`,
          // Only its timeout ends a subscription, with the status 27 since version 2. The marker
          // tells an empty broker from a silent one.
          read: {
            run: `${SPLIT_TARGET} ${retain('marker')} && mosquitto_sub ${topic}/+ -W 1`,
            ok: ['exit 0', 'exit 27', '/^marker$/m'],
            value: raw`/^\d+$/gm`,
          },
          durability: 'a broker acknowledges a retained message before it saves it',
        };
      },
    },
  },
  {
    name: 'Kafka',
    usualPort: 9092,
    // ApiVersions, whose answer repeats the correlation id.
    questions: () => [[{ send: raw`\0\0\0\x11\0\x12\0\0reel\0\x07netreel`, expect: raw`^....reel\0\0` }]],
    store: 'its clients connect to the advertised addresses, and not to the published port',
  },
  {
    name: 'etcd',
    usualPort: 2379,
    page: { path: '/version', text: 'etcdserver' },
    questions: () => [[{ send: raw`GET /health HTTP/1.0\r\n\r\n`, expect: '"health": ?"true"' }]],
    store: {
      // Its image has no shell. A prefix of nine bytes joins the value's base64 without padding.
      programs: [],
      logins: () => [{}],
      operations: () => ({
        encoding: 'base64',
        add: { http: 'POST http://$target/v3/kv/put', body: { key: `${base64('/netreel/')}$value`, value: '$value' } },
        read: {
          http: 'POST http://$target/v3/kv/range',
          body: { key: base64('/netreel/'), range_end: base64('/netreel0') },
          value: '.kvs[].value',
          absent: [],
        },
      }),
    },
  },
  {
    name: 'ZooKeeper',
    usualPort: 2181,
    // A member without a quorum answers ruok, but has no mode.
    questions: () => [[{ send: 'srvr', expect: 'Mode: (leader|follower|observer|standalone)' }]],
    store: {
      programs: ['zkCli.sh', '/usr/share/zookeeper/bin/zkCli.sh'],
      isCostly: true,
      logins: () => [{}],
      operations: (program) => ({
        add: { run: `${program} -server $target create /netreel-$key-$value x`, ok: 'Created /netreel' },
        read: {
          run: `${program} -server $target ls /`,
          ok: raw`/[[ ]zookeeper[,\]]/`,
          value: raw`/netreel-\w+-(\d+)/g`,
        },
      }),
    },
  },
];

function startupMessage(user: string): string {
  const fields = ['user', user, 'database', 'postgres', '', ''];
  const length = 8 + fields.join(' ').length;
  return `${zeros(3)}\\x${length.toString(16)}${raw`\0\x03\0\0`}${fields.join(zeros(1))}`;
}
