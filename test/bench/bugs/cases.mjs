// The bugs of the benchmark. Each scenario is correct as it is written, and a case sets the variables that break it.
// `images`: the test images that it needs; `shared`: variables of both the broken and the correct version.
// A case without `broken` has no correct version, since no package has the fix.
// `symptom` matches the `CHECK: DETAIL` of the bug; other findings count neither as the bug nor as false.
// `isInView`: the search, or the scenario after a miss, was developed with this bug in view.
// A case with `isCorrectOnly` has no known bug.

import { existsSync } from 'node:fs';

const PLANTED = { release: 'planted', isInView: true };

const planted = (system, bugs) =>
  bugs.map((bug) => ({ name: bug, group: system, file: `planted/${system}.yaml`, broken: { bug }, ...PLANTED }));

/** The scenarios whose bugs a search has found are examples. */
const fileOf = (name) =>
  [`further/${name}.yaml`, `../../../examples/anomalies/released/${name}.yaml`].find((file) =>
    existsSync(new URL(file, import.meta.url)),
  );

/** The name of a scenario begins with its server. */
const imageOf = (name, version) => `${name.split('-')[0]}-${version}`;

const SERVERS = { etcd: 'etcd', postgres: 'PostgreSQL', redis: 'Redis', sqlite: 'SQLite' };
const ETCD_OF_DEBIAN = { bookworm: '3.4.23', trixie: '3.5.16', forky: '3.5.30' };
const releaseOf = (name, version) => `${SERVERS[name.split('-')[0]]} ${ETCD_OF_DEBIAN[version] ?? version}`;

/** Of the group `further`, which was drawn at random. */
const UNSEEN = ['postgres-in-place', 'postgres-merge-isolation', 'postgres-gin-conflicts'];

/** Each row has a name, the buggy and the fixed version, the symptom, and perhaps a scenario and variables. */
const releases = (group, rows) =>
  rows.map(([name, buggy, fixed, symptom, scenario = name, variables = {}]) => ({
    name,
    group,
    release: releaseOf(name, buggy),
    isInView: !UNSEEN.includes(name),
    file: fileOf(scenario),
    images: [buggy, fixed].map((version) => imageOf(name, version)),
    shared: { image: `test/${imageOf(name, fixed)}` },
    broken: { image: `test/${imageOf(name, buggy)}`, ...variables },
    symptom,
  }));

const newest = (scenario, version) => ({
  name: `newest-${scenario.split('-')[0]}`,
  group: 'newest',
  release: releaseOf(scenario, version),
  file: fileOf(scenario),
  images: [imageOf(scenario, version)],
  shared: { image: `test/${imageOf(scenario, version)}` },
  isCorrectOnly: true,
});

/** A check that fails for its history, and not for a lack of answers or of a verdict. */
const anomaly = (check) =>
  new RegExp(`^${check}: (?!no (first read|final read|history|setup)|nothing succeeded|a client was ended|undecided)`);

/** By a case's name: what its public report says, and the report's address. */
export const REPORTS = {
  'redis-waitaof': ['`WAITAOF` returns before the sync', 'https://github.com/redis/redis/pull/13793'],
  'nats-deferred-sync': [
    'JetStream acknowledges messages that it has not synced',
    'https://github.com/nats-io/nats-server/issues/7564',
  ],
  'etcd-old-leader': ['a leader that was stuck ends renewed leases', 'https://github.com/etcd-io/etcd/issues/15247'],
  'etcd-early-answer': [
    'a lone member acknowledges a write before its log has it',
    'https://github.com/etcd-io/etcd/issues/14370',
  ],
  'sqlite-wal-reset': ['a checkpoint misses a reset of the log', 'https://sqlite.org/wal.html#walresetbug'],
  'postgres-serializable': ["serializable transactions have a G2-item, in Jepsen's analysis of 12.3"],
  'redis-manifest': ['the folder of a new manifest is not synced', 'https://github.com/redis/redis/pull/10737'],
  'etcd-compaction': ['the revision goes back', 'https://github.com/etcd-io/etcd/issues/17780'],
  'sqlite-savepoint': [
    'frames lack checksums after the rollback of a savepoint',
    'https://sqlite.org/releaselog/3_50_2.html',
  ],
  'postgres-in-place': ['an update in place of the catalogue is lost', 'https://www.postgresql.org/docs/release/15.9/'],
  'postgres-merge-isolation': [
    '`MERGE` omits a serialization failure',
    'https://www.postgresql.org/docs/release/15.18/',
  ],
  'postgres-gin-conflicts': [
    'conflicts are missed in GIN indexes and bitmap scans',
    'https://www.postgresql.org/docs/release/15.4/',
  ],
  'etcd-watch-deletion': ['etcd 18089', 'https://github.com/etcd-io/etcd/issues/18089'],
  'etcd-watch-slow': ['etcd 17529', 'https://github.com/etcd-io/etcd/issues/17529'],
  'etcd-watch-crash': ['etcd 19179', 'https://github.com/etcd-io/etcd/issues/19179'],
  'etcd-watch-snapshot': ['etcd 20221', 'https://github.com/etcd-io/etcd/issues/20221'],
  'etcd-watch-revision': ['etcd 17780', 'https://github.com/etcd-io/etcd/issues/17780'],
  'etcd-watch-replay': ['etcd 15271', 'https://github.com/etcd-io/etcd/issues/15271'],
};

/** In the order of the table. */
export const CASES = [
  ...planted('raft', [
    'stale-read',
    'no-fsync',
    'wall-clock-lease',
    'vote-by-length',
    'vote-not-saved',
    'old-term-commit',
  ]),
  ...planted('lock', ['no-fence', 'fence-on-write-only', 'two-step-lock']),
  ...planted('outbox', ['retry-without-key', 'mark-before-send', 'dual-write']),
  {
    name: 'lost-update',
    group: 'outbox',
    file: 'planted/outbox.yaml',
    images: ['postgres'],
    shared: { postgres: 'test/postgres' },
    broken: { bug: 'lost-update' },
    ...PLANTED,
  },
  ...[
    ['bullmq-outage', 'BullMQ 6.1.2'],
    ['bullmq-unblocked', 'BullMQ 1.34.2'],
    ['grpc-idle-loop', 'grpc-js 1.9.10'],
    ['http-keep-alive-race', 'Node.js'],
    ['ioredis-dead-peer', 'ioredis 5.8.2'],
    ['pg-boss-crash', 'pg-boss 8.3.1'],
    ['socketio-ack', 'socket.io-client 4.7.4'],
    ['undici-paused-parser', 'undici 6.26.0'],
  ].map(([name, release]) => ({
    name,
    group: 'libraries',
    release,
    isInView: true,
    file: `libraries/${name}/scenario.yaml`,
    broken: { version: 'old' },
  })),
  {
    name: 'etcd-local-reads',
    group: 'servers',
    release: 'etcd 3.4.23',
    isInView: true,
    file: 'servers/etcd.yaml',
    images: ['etcd'],
    broken: { quorum: 'false' },
  },
  {
    name: 'redis-everysec',
    group: 'servers',
    release: 'Redis 7.0',
    isInView: true,
    file: 'servers/redis.yaml',
    images: ['redis'],
    broken: { appendfsync: 'everysec' },
  },
  {
    name: 'postgres-async-commit',
    group: 'servers',
    release: 'PostgreSQL 15',
    isInView: true,
    file: 'servers/postgres.yaml',
    images: ['postgres'],
    broken: { 'synchronous-commit': 'off' },
  },
  {
    name: 'etcd-old-leader',
    group: 'published',
    release: 'etcd 3.4.23',
    file: 'published/etcd-old-leader/scenario.yaml',
    images: ['etcd'],
  },
  {
    name: 'redis-waitaof',
    group: 'published',
    release: 'Redis 7.4.0',
    file: 'published/redis-waitaof.yaml',
    images: ['redis-8.6.2', 'redis-7.4.0'],
    broken: { image: 'test/redis-7.4.0' },
  },
  {
    name: 'nats-deferred-sync',
    group: 'published',
    release: 'NATS 2.9.10',
    file: 'published/nats-deferred-sync/scenario.yaml',
    images: ['nats'],
  },
  ...releases('released', [
    ['etcd-early-answer', '3.4.16', 'bookworm', anomaly('linearizable of register')],
    // A corrupt database fails the final reads.
    ['sqlite-wal-reset', '3.51.2', '3.53.4', /^no-lost-writes of rows:/],
    ['postgres-serializable', '12.3', '14.5', anomaly('serializable of lists')],
  ]),
  ...releases('further', [
    // Every release refuses to start with a torn log.
    ['redis-manifest', '7.0.0', '7.0.12', anomaly('no-lost-writes of members')],
    ['etcd-compaction', 'bookworm', 'trixie', anomaly('linearizable of revisions')],
    ['sqlite-savepoint', '3.49.2', '3.53.4', anomaly('no-lost-writes of orders')],
    ['postgres-in-place', '15.8', '15.18', anomaly('no-lost-writes of indexes')],
    ['postgres-merge-isolation', '15.17', '15.18', anomaly('snapshot-isolation of lists')],
    ['postgres-gin-conflicts', '15.3', '15.18', anomaly('serializable of documents')],
  ]),
  ...releases('watches', [
    [
      'etcd-watch-deletion',
      'bookworm',
      'forky',
      /^exactly-once of feed: (gap at the start|lost tail): .* the deletion/,
    ],
    ['etcd-watch-slow', 'bookworm', 'forky', /^exactly-once of feed: gap.* not told of the trim/],
    ['etcd-watch-revision', 'bookworm', 'forky', /^exactly-once of feed: two values/, 'etcd-watch-crash'],
    ['etcd-watch-crash', 'trixie', 'forky', /^exactly-once of feed: (gap|lost tail).* the deletion/],
    ['etcd-watch-snapshot', 'trixie', 'forky', /^exactly-once of feed: event before the start/],
    // 3.4 lacks the setting for earlier snapshots.
    [
      'etcd-watch-replay',
      'bookworm',
      'forky',
      /^exactly-once of feed: step back/,
      'etcd-watch-snapshot',
      { flags: '' },
    ],
  ]),
  ...[
    ['redis-streams', 'redis-8.8.0', 'Redis 8.8.0'],
    ['nats-streams', 'nats-2.10', 'NATS 2.10'],
  ].map(([name, image, release]) => ({
    name,
    release,
    group: 'streams',
    file: `servers/${name}.yaml`,
    images: [image],
    isCorrectOnly: true,
  })),
  newest('etcd-compaction', 'forky'),
  newest('postgres-serializable', '18.6'),
  newest('redis-manifest', '8.8.0'),
];
