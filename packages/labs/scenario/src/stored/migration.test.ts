import type { Scenario } from '@netreel/world';
import { ScenarioText } from '../source/position.js';
import { readScenario } from '../read.js';
import { readStoredScenario } from './stored.js';

const HOSTS = 'hosts: { two: { address: 10.0.0.2, interfaces: { eth1: 10.1.0.2/24 } }, one: { address: 10.0.0.3 } }';
const PLAIN = 'docker swarm init';
const ADVERTISING = 'docker swarm init --advertise-addr eth0';
const CLONE = 'images: any\ncoordinator: false\nthink-time: 10ms';
const EXPORT = 'think-time: 1us';

const textOf = (head: string, step: object) => `${head}\n${HOSTS}\nsteps: [${JSON.stringify(step)}]`;

function meaningOf(head: string, step: object = { at: '1s', two: PLAIN }) {
  const { lab, steps } = readScenario('lab.yaml', textOf(head, step));
  const hasNames = !lab.nodes.some(({ isUnnamed }) => isUnnamed);
  return { engine: lab.engine, hasNames, command: (steps[0] as { command: string }).command };
}

it.each([CLONE, EXPORT, 'think-time: 1ns', `defaults: 2\n${EXPORT}`])('a clone or export keeps its lab: %j', (head) => {
  expect(meaningOf(head)).toEqual({ engine: '20.10.24', hasNames: false, command: ADVERTISING });
});

it.each([
  '# no loss: 1 write is lost\n# Found by netreel explore a.yaml in run 3; shrunk from 9 steps in 20 runs.',
  '# Found by netreel explore a.yaml, run 3, where 9 things happened; made small in 20 runs.\r\n',
  '# no loss: undecided, since a key expired\n# Written by netreel explore a.yaml; not shrunk.',
  '# A cell of netreel drill a.yaml: db is killed.',
  '\n# My note.\n\n# A test of netreel drill a.yaml, among other events: db is killed.',
  '# a/long/path.yaml, with requests for\n# netreel drill.',
  '# a.yaml with the remedies of compose.netreel.yaml.',
  '# a.yaml with the fixes of compose.netreel.yaml.',
  '# a.yaml, whose fixes are applied while it runs.',
  'drill: { cell: { action: kill, wait-at: 1s, after: 1s, within: 1s, failures: [] } }',
])('a file of a search, a drill or init keeps its engine: %j', (head) => {
  expect(meaningOf(head)).toEqual({ engine: '20.10.24', hasNames: true, command: ADVERTISING });
});

it.each([
  '',
  'defaults: 1',
  'think-time: 10ms',
  'think-time: 0s',
  `${CLONE}\nclone: { unseen: [] }\nhost-names: true`,
  'name: mine\n# Found by netreel explore a.yaml',
])('any other file stays as it is written: %j', (head) => {
  expect(meaningOf(head)).toEqual({ engine: '29.10.2', hasNames: true, command: PLAIN });
});

it('keeps what a written file says itself', () => {
  expect(meaningOf(`${CLONE}\nengine: 28`)).toMatchObject({ engine: '28.5.2', hasNames: false });
  expect(meaningOf(`${EXPORT}\nengine: 28`)).toMatchObject({ engine: '28.5.2', hasNames: true });
  expect(meaningOf(`${CLONE}\napi: 1.47\nhost-names: true`)).toMatchObject({ engine: '27.5.1', hasNames: true });
});

it("yields to --engine, but not to the user's default", () => {
  const text = textOf(EXPORT, { at: '1s', wait: '1s' });
  expect(new ScenarioText('a', text, { engine: '28' }).value).toMatchObject({ engine: '28.5.2' });
  expect(new ScenarioText('a', text, { defaultEngine: '28' }).value).toMatchObject({ engine: '20.10.24' });
});

it.each([
  { two: PLAIN, expect: { exit: 1 } },
  { two: `${PLAIN} 2>&1; true` },
  { two: `${PLAIN} --advertise-addr eth1` },
  { two: `${PLAIN} --force-new-cluster` },
  { one: PLAIN },
])('leaves a swarm init that needs no address: %j', (step: { one?: string; two?: string }) => {
  expect(meaningOf(CLONE, step).command).toBe(step.two ?? step.one);
});

it.each([
  [{}, '20.10.24'],
  [{ apiVersion: '1.44' }, '26.1.5'],
  [{ engine: '29' }, '29.7.2'],
  [{ engine: '29.8.0' }, '29.8.0'],
] as const)('a stored text without an engine has that of its lab: %j', (stored, engine) => {
  const { engine: _new, ...lab } = readScenario('run', 'hosts: 1').lab;
  expect(readStoredScenario('run', 'hosts: 1', { ...lab, ...stored }).lab.engine).toBe(engine);
});

const VERSIONS = 'hosts: { a: { engine: 29 }, b: { engine: 28.0.1 } }\nsteps: [{ upgrade: { b: 29 } }]';
const enginesOf = ({ lab, steps }: Scenario) => [
  lab.engine,
  ...lab.nodes.flatMap(({ engine }) => engine ?? []),
  (steps[0] as { command: string }).command.split('=')[1],
];

it('the versions in the text of a run up to 0.11.0 keep their meaning', () => {
  const text = `engine: 29.8.0\n${VERSIONS}`;
  const { lab } = readScenario('run', text);
  expect(enginesOf(readStoredScenario('run', text, lab))).toEqual(['29.8.0', '29.10.2', '28.0.1', '29.10.2']);
  const former = readStoredScenario('run', text, { ...lab, engine: '29' });
  expect(enginesOf(former)).toEqual(['29.7.2', '29.7.2', '28.5.2', '29.7.2']);
});

describe.each([
  '# Found by netreel explore a.yaml in run 3; shrunk from 9 steps in 20 runs.',
  '# netreel run netreel.yaml        runs the project without faults',
  '# A regression test for the incident of 12:00:00. It fails with the change, and passes without.',
  '# Exported from the run a-20270108-163729.',
  'clone: { unseen: [] }',
])('in a file that Netreel wrote: %j', (head) => {
  it('29 is 29.7.2, with a notice', () => {
    const text = `${head}\nengine: 29\n${VERSIONS}`;
    expect(enginesOf(readScenario('a.yaml', text))).toEqual(['29.7.2', '29.7.2', '28.5.2', '29.7.2']);
    expect(new ScenarioText('a.yaml', text).warnings()).toEqual([
      expect.stringContaining('engine 29 means 29.7.2'),
      expect.stringContaining('engine 28.0.1 means 28.5.2'),
    ]);
    expect(enginesOf(readScenario('a.yaml', text.replace('b: 29 }', 'b: 29.10 }'))).at(-1)).toBe('29.10.2');
    expect(new ScenarioText('a.yaml', text, { engine: '29' }).value).toMatchObject({ engine: '29.10.2' });
  });

  it('29 is the newest release beside a full version, which only a later Netreel writes', () => {
    const text = `${head}\nengine: 29.9.0\n${VERSIONS}`;
    expect(enginesOf(readScenario('a.yaml', text))).toEqual(['29.9.0', '29.10.2', '28.0.1', '29.10.2']);
    expect(new ScenarioText('a.yaml', text).warnings()).toEqual([]);
  });
});
