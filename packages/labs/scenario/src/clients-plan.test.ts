import { readScenario } from './read.js';

const READ = "read: 'GET http://db/$key'";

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
  ['to: [http://a/, http://b/]', 'several targets need operations'],
])('refuses %s', (keys, problem) => {
  expect(() => workloadOf(keys)).toThrow(problem);
});
