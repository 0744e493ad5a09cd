// The bugs of the benchmark. Each scenario is correct as it is written, and a case sets the variables that break it.
// `images`: the test images that it needs; `shared`: variables of both the broken and the correct version.

const planted = (system, bugs) =>
  bugs.map((bug) => ({ name: bug, group: system, file: `planted/${system}.yaml`, broken: { bug } }));

/** In the order of the table. */
export const CASES = [
  ...planted('raft',
    ['stale-read', 'no-fsync', 'wall-clock-lease', 'vote-by-length', 'vote-not-saved', 'old-term-commit']),
  ...planted('lock', ['no-fence', 'fence-on-write-only', 'two-step-lock']),
  ...planted('outbox', ['retry-without-key', 'mark-before-send', 'dual-write']),
  { name: 'lost-update', group: 'outbox', file: 'planted/outbox.yaml', images: ['postgres'],
    shared: { postgres: 'test/postgres' }, broken: { bug: 'lost-update' } },
  ...['bullmq-outage', 'bullmq-unblocked', 'grpc-idle-loop', 'http-keep-alive-race', 'ioredis-dead-peer',
    'pg-boss-crash', 'socketio-ack', 'undici-paused-parser']
    .map((name) => ({ name, group: 'libraries', file: `libraries/${name}/scenario.yaml`, broken: { version: 'old' } })),
  { name: 'etcd-local-reads', group: 'servers', file: 'servers/etcd.yaml', images: ['etcd'],
    broken: { quorum: 'false' } },
  { name: 'redis-everysec', group: 'servers', file: 'servers/redis.yaml', images: ['redis'],
    broken: { appendfsync: 'everysec' } },
  { name: 'postgres-async-commit', group: 'servers', file: 'servers/postgres.yaml', images: ['postgres'],
    broken: { 'synchronous-commit': 'off' } },
];
