import { readCheckedWorkload } from '../../test/checked-workload.js';

const read = (subscriptions, more = {}) =>
  readCheckedWorkload({ name: 'feed', from: 'host1', for: '1s', subscriptions, ...more }).plan;
const OWN = { publish: 'POST http://web/ $value', subscribe: 'http://web/' };

it.each([
  [{}, 'need a client'],
  [{ client: 'amqp://mq' }, 'expected a URL of etcd, redis or nats'],
  [{ client: 'etcd://root:secret@db' }, 'has no login'],
  [{ client: 'etcd://db?watches=0' }, 'from 1 to 1000'],
  [{ client: 'redis://$target' }, '$target needs the key to'],
  [{ client: 'redis://db', deletes: '10%' }, 'needs the operation delete'],
  [{ client: 'redis://db', ...OWN }, 'either client or publish'],
  [{ ...OWN, publish: 'POST http://web/' }, 'publish must use $value'],
  [{ ...OWN, subscribe: 'tail $after' }, 'needs position and value'],
  [{ ...OWN, subscribe: 'http://web/$position' }, 'has no $position, but $after and $next'],
  [{ ...OWN, delete: 'rm $key' }, 'subscribe needs key and value'],
  [{ ...OWN, size: 9 }, 'size belongs to client'],
  [{ ...OWN, cursor: 'none', subscribe: { run: 'tail', types: 'a' } }, 'types belongs to server-sent events'],
  [{ client: 'redis://db', cursor: 'server' }, 'client needs cursor: reader'],
  [{ ...OWN, cursor: 'none', trim: 'rm $position' }, 'trim needs cursor: reader'],
  [{ ...OWN, cursor: 'none', readers: ['stay', 'oldest'] }, 'oldest needs cursor: reader'],
  [{ ...OWN, cursor: 'none', subscribe: 'tail $after' }, 'subscribe has no $after'],
  [{ ...OWN, cursor: 'server' }, 'subscribe must use $client'],
])('refuses %j', (subscriptions, message) => {
  expect(() => read(subscriptions)).toThrow(message);
});

it("adds etcd's port only where the targets have none", () => {
  const transportOf = (to) => read({ client: 'etcd://$target' }, { to }).operations[0]!.transport;
  expect([['a'], ['a:1']].map(transportOf)).toMatchObject([
    { url: 'http://$target:2379/v3/kv/put' },
    { url: 'http://$target/v3/kv/put' },
  ]);
});

it('sends no operation that is turned off, not even to calibrate it', () => {
  const { operations } = read({ 'client': 'etcd://db', 'deletes': '0%', 'trim-every': 'never' });
  expect(operations.map(({ type }) => type)).toEqual(['publish', 'subscribe']);
});
