// The bugs of the benchmark. Each scenario is correct as it is written, and a case sets the variables that break it.
// `images`: the test images that it needs; `shared`: variables of both the broken and the correct version.
// A case without `broken` has no correct version, since no package has the fix.

const planted = (system, bugs) =>
  bugs.map((bug) => ({ name: bug, group: system, file: `planted/${system}.yaml`, broken: { bug } }));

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
  },
  ...[
    'bullmq-outage',
    'bullmq-unblocked',
    'grpc-idle-loop',
    'http-keep-alive-race',
    'ioredis-dead-peer',
    'pg-boss-crash',
    'socketio-ack',
    'undici-paused-parser',
  ].map((name) => ({ name, group: 'libraries', file: `libraries/${name}/scenario.yaml`, broken: { version: 'old' } })),
  {
    name: 'etcd-local-reads',
    group: 'servers',
    file: 'servers/etcd.yaml',
    images: ['etcd'],
    broken: { quorum: 'false' },
  },
  {
    name: 'redis-everysec',
    group: 'servers',
    file: 'servers/redis.yaml',
    images: ['redis'],
    broken: { appendfsync: 'everysec' },
  },
  {
    name: 'postgres-async-commit',
    group: 'servers',
    file: 'servers/postgres.yaml',
    images: ['postgres'],
    broken: { 'synchronous-commit': 'off' },
  },
  {
    name: 'etcd-single-member',
    group: 'published',
    file: 'published/etcd-single-member.yaml',
    images: ['etcd', 'etcd-3.4.16'],
    broken: { image: 'test/etcd-3.4.16' },
  },
  { name: 'etcd-old-leader', group: 'published', file: 'published/etcd-old-leader/scenario.yaml', images: ['etcd'] },
  {
    name: 'redis-waitaof',
    group: 'published',
    file: 'published/redis-waitaof.yaml',
    images: ['redis-8.6.2', 'redis-7.4.0'],
    broken: { image: 'test/redis-7.4.0' },
  },
  {
    name: 'nats-deferred-sync',
    group: 'published',
    file: 'published/nats-deferred-sync/scenario.yaml',
    images: ['nats'],
  },
];
