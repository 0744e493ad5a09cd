import { readScenario } from './read.js';

const HOSTS = 'hosts: { two: { interfaces: { eth1: 10.1.0.2/24 } }, one: {} }';
const PLAIN = 'docker swarm init';
const ADVERTISING = 'docker swarm init --advertise-addr eth0';

function commandOf(keys: string, step: object): unknown {
  const text = `${HOSTS}\n${keys}\nsteps: [${JSON.stringify(step)}]`;
  return (readScenario('lab.yaml', text).steps[0] as { command: string }).command;
}

it.each([
  ['', { two: PLAIN }, ADVERTISING],
  ['', { two: `${PLAIN} --data-path-port 7789` }, `${ADVERTISING} --data-path-port 7789`],
  ['defaults: 3\nthink-time: 1us', { at: '1s', two: PLAIN }, ADVERTISING],
])('swarm init of an earlier release advertises eth0: %j, %j', (keys, step, command) => {
  expect(commandOf(keys, step)).toBe(command);
});

it.each([
  ['defaults: 3', { two: PLAIN }],
  ['defaults: 3', { at: '1s', two: PLAIN }],
  ['clone: { unseen: [] }', { two: PLAIN }],
  ['', { two: PLAIN, expect: { exit: 1 } }],
  ['', { two: `${PLAIN} 2>&1; true` }],
  ['', { two: `${PLAIN} --advertise-addr eth1` }],
  ['', { two: `${PLAIN} --force-new-cluster` }],
  ['', { one: PLAIN }],
])('any other stays as it is written: %j, %j', (keys, step: { one?: string; two?: string }) => {
  expect(commandOf(keys, step)).toBe(step.two ?? step.one);
});
