// The files of examples/anomalies.

/** The file, its test image, and how its failure begins. */
export const FINDINGS = [
  ['etcd-stale-read', 'etcd', 'not linearizable'],
  ['galera-lost-update', 'galera', 'lost update'],
  ['mongodb-rollback', 'mongo-4.2', 'lost write'],
  ['mysql-lost-update', 'mysql', 'lost update'],
  ['nats-lazy-sync', 'nats-2.10', 'lost write'],
  ['postgres-async-commit', 'postgres', 'lost write'],
  ['postgres-write-skew', 'postgres', 'write skew (G2-item)'],
  ['rabbitmq-partition', 'rabbitmq', 'lost message'],
  ['redis-cluster-lost-writes', 'redis', 'lost write'],
  ['redis-lock-clock', 'redis', 'two holders'],
  ['redis-sentinel-lost-writes', 'redis', 'lost write'],
] as const;
