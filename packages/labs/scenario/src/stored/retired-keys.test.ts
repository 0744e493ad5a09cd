import { ScenarioText, scenarioOf } from '../index.js';

const WORKLOAD = 'steps: [workload: { name: w, from: host1, to: "http://a/", for: 1s }]';
const MEASURE = 'measure: { m: { workload: w, take: p99 } }';
const sourceOf = (keys) => new ScenarioText('lab.yaml', `hosts: 1\n${WORKLOAD}\n${keys}`);

it.each([
  ['defaults: 1', /^lab.yaml:3:\d+: defaults: 1 has no effect any more: .*calibrate: false/],
  ['rising-source-ports: false', /bind/],
  ['random-restart-order: no', /start-order/],
  ['runtime-start-delay: false', /within/],
  ['task-stop-delay: false', /within/],
  ['ext4-journal: false', /strict-disk/],
  ['calibrate-clients: false', /calibrate: false/],
  ['reseed-clients: false', /seed/],
  ['fail-undecided: false', /resets/],
  ['drill: { preset: basic }', /drill.preset: "basic" .*--quick/],
  ['drill: { fail-untested: false }', /drill.fail-untested/],
])('%s changes nothing, and a notice names its replacement', (keys, notice) => {
  expect(sourceOf(keys).warnings()).toEqual([expect.stringMatching(notice)]);
  expect(scenarioOf(sourceOf(keys))).toEqual(scenarioOf(sourceOf('')));
});

it.each([
  'defaults: 5',
  'fail-undecided: yes\nrising-source-ports: true',
  'ext4-journal: false\nstrict-disk: true',
  'poisson-arrivals: false',
  'drill: { preset: deep, fail-untested: true }',
])("%j asks for today's behaviour, and is silent", (keys) => {
  expect(sourceOf(keys).warnings()).toEqual([]);
});

it('poisson-arrivals: false gets a notice where a workload is measured', () => {
  expect(sourceOf(`poisson-arrivals: false\n${MEASURE}`).warnings()).toEqual([
    expect.stringContaining('arrivals: even'),
  ]);
});

it('what is written from a scenario has no retired key', () => {
  const value = sourceOf('defaults: 3\ndrill: { preset: full, idle: 5s }').value as { drill: object };
  expect([Object.keys(value), value.drill]).toEqual([['name', 'hosts', 'steps', 'drill', 'engine'], { idle: '5s' }]);
});
