// Scenarios whose check `no-lost-writes of items` is undecided, also under the faults of their searches.

const SET_UP = [
  'docker network create net',
  'docker run -d --name db --network net redis:7',
  'docker run -dit --name box --network net redis:7 sh',
].map((line) => ({ host1: line }));

const WORKLOAD = {
  name: 'items',
  from: 'box',
  for: '1s',
  recover: '1s',
  append: 'redis-cli -h db rpush l $value',
  read: 'redis-cli -h db lrange l 0 -1',
};

const LAB = { hosts: 1, behaviour: 'fixed', explore: { kinds: ['delay'], operations: [], faults: 1 } };

/** The last step ends the clients before their reads have settled. */
export const TOLERATED = {
  ...LAB,
  steps: [...SET_UP, { workload: WORKLOAD }, { wait: '3s' }, { host1: 'docker rm -f box' }],
};

/** A surge makes the list longer than the read's limit. */
export const UNTOLERATED = {
  ...LAB,
  steps: [
    ...SET_UP,
    { workload: { ...WORKLOAD, settle: '0s', read: 'redis-cli -h db lrange l 0 39' } },
    { fault: { surge: 'items', operations: 100 } },
    { wait: '3s' },
  ],
};
