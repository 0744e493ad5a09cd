import { readScenario } from '../read.js';

const READ = "read: 'GET http://db/$key'";
const QUEUE = 'enqueue: push $value, dequeue: pop';
const LOCK = 'acquire: { run: lock $value, declined: busy }, release: unlock $value';

function workloadOf(keys: string) {
  const {
    steps: [step],
  } = readScenario('lab.yaml', `hosts: 1\nsteps:\n  - workload: { name: w, from: host1, for: 1s, ${keys} }\n`);
  return step?.kind === 'command' ? step.workload : undefined;
}

it.each([
  [`${READ}, write: 'PUT http://db/$key $value'`, 'linearizable'],
  [`${READ}, add: 'POST http://db/ $value'`, 'no-lost-writes'],
  [`${READ}, append: 'POST http://db/ $value', check: linearizable`, 'linearizable'],
  ['read: /app/bank.js, transfer: /app/bank.js#move, keys: [a, b]', 'conserved-sum'],
  [QUEUE, 'at-least-once'],
  ["enqueue: { client: 'amqp://u:p?a=b@q:1/v?queue=j$key' }, dequeue: pop $key, keys: 2", 'at-least-once'],
  ["enqueue: { client: 'amqp://team/a?:p@q:1?queue=j' }, dequeue: pop", 'at-least-once'],
  [LOCK, 'mutual-exclusion'],
])('the operations choose the check: %s', (keys, name) => {
  expect(workloadOf(keys)).toMatchObject({ name: 'w', lastsNs: 1e9, container: '', check: { name } });
});

it.each([
  [READ, 'a checked workload needs one of write, cas, add'],
  ['write: put $value', 'write needs read'],
  [`${READ}, write: put 1`, 'write must use $value'],
  [`${READ}, write: put $value, keys: 2`, 'with 2 keys it must use $key'],
  [`${READ}, write: put $value, add: put $value`, 'write and add need a workload each'],
  [`${READ}, write: put $target $value`, '$target needs the key to'],
  [`${READ}, write: put $value, to: [a, b]`, 'no operation uses $target'],
  [`${READ}, cas: put $old $value`, 'cas needs ok or declined'],
  [`${READ}, cas: { run: put $old $value, ok: 1 }`, 'write exit 1 for an exit status, or /^1$/ for that output'],
  [`${READ}, write: 'PUT ftp://db/ $value'`, 'only http:// and https:// are built in'],
  [`${READ}, write: http://db/$value`, 'expected a method and a URL'],
  [`${READ}, write: { run: put $value, body: x }`, 'body and headers belong to http'],
  [`${READ}, write: { run: put $value, faild: x }`, 'did you mean failed?'],
  [`${READ}, write: 'put "$value'`, 'quote'],
  ["read: { run: get, value: '/(/' }, write: put $value", 'is not a regular expression'],
  [`${READ}, transfer: move $from $to $amount`, 'transfer needs two or more accounts'],
  [`${READ}, write: put $value, check: conserved-sum`, 'can be checked by linearizable'],
  ['operations: { push: put $value }', 'operations of your own need a model'],
  ['operations: { push: put $value }, model: absent.js', 'no JavaScript or TypeScript file "absent.js"'],
  ['enqueue: push $value', 'enqueue needs dequeue'],
  [`${QUEUE}, ${READ}`, 'a queue is checked by enqueue and dequeue, without read'],
  ['enqueue: { run: push $value, weight: 0 }, dequeue: pop', 'enqueue has the weight 0'],
  [`${QUEUE}, lease: 1s`, 'lease belongs to acquire and release'],
  ["enqueue: push $value, dequeue: { client: 'nats://n:1' }", 'a built-in client makes a queue of its own'],
  ["enqueue: { client: 'nats://n:1?queue=a' }, dequeue: pop", 'only an amqp:// URL has a parameter'],
  ["enqueue: { client: 'amqp://q:1?queue=a' }, dequeue: pop $key, keys: 2", 'with 2 keys it must use $key'],
  ['acquire: lock, release: unlock', 'acquire needs ok or declined'],
  ['acquire: { run: lock, ok: mine }, release: unlock $value', 'the token $value, which acquire does not set'],
  ['acquire: { run: lock $id, ok: mine }, release: unlock $id', '$id is new in each operation'],
  ['acquire: { run: lock, ok: mine }, release: { run: unlock, weight: 2 }', 'release has no weight'],
  [`${LOCK}, clients: 1`, 'a lock needs two or more clients'],
  [`${LOCK}, settle: 1s`, 'a lock has no final reads'],
  ['to: [http://a/, http://b/]', 'several targets need operations'],
])('refuses %s', (keys, problem) => {
  expect(() => workloadOf(keys)).toThrow(problem);
});
