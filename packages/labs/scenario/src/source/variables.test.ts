import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { drawSchedule, writtenSchedule } from '@netreel/schedules';
import { readBudget } from '../search/explore-budget.js';
import { ScenarioText } from './position.js';
import { readScenario, readScenarioFile } from '../read.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-vars-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'words.yaml');
writeFileSync(join(folder, 'shared.yaml'), 'vars: { word: old, line: "echo ${word}" }\n');
writeFileSync(file, 'include: shared.yaml\nvars: { count: 1 }\nhosts: ${count}\nsteps:\n  - host1: ${line}\n');

it('given values replace declared ones, also where the text is read again', () => {
  const { scenario, text } = readScenarioFile(file, undefined, undefined, { vars: { count: '3', word: '3.10' } });
  expect(scenario.lab.nodes.filter(({ kind }) => kind === 'host')).toHaveLength(3);
  expect(scenario.steps).toMatchObject([{ command: 'echo 3.10' }]);
  expect(readScenario('elsewhere', text)).toEqual(scenario);
});

it('a given value stays text', () => {
  const { scenario, text } = readScenarioFile(file, undefined, undefined, { vars: { word: '[a: b] x' } });
  expect(scenario.steps).toMatchObject([{ command: 'echo [a: b] x' }]);
  expect(readScenario('elsewhere', text)).toEqual(scenario);
});

it('a value for a variable that is not declared is refused', () => {
  expect(() => readScenarioFile(file, undefined, undefined, { vars: { cuont: '3' } })).toThrow(
    /"cuont" was given a value, but vars has word, line, count/,
  );
});

it('a search draws the random values of an own operation for each use', () => {
  const budget = readBudget(
    new ScenarioText(
      'own.yaml',
      `hosts: 1
explore:
  kinds: []
  operations: []
  faults: 20
  steps: [{ fault: { kill: { random: "1 of [a1, a2]" }, for: { random: 1s to 3s } } }]`,
    ),
    [0, 30e9],
  );
  const faults = writtenSchedule(drawSchedule(budget, 1)).map(({ fault }) => fault as { kill: string; for: string });
  expect(new Set(faults.map(({ kill }) => kill))).toEqual(new Set(['a1', 'a2']));
  expect(new Set(faults.map((fault) => fault.for)).size).toBeGreaterThan(10);
});

const PAIRED = `hosts: 2
sweep: { region: [{ name: eu, delay: 10ms }, { name: us, delay: 45ms }] }
underlay: { latency: "\${region.delay}" }
steps: [{ host1: "echo \${region} '\${region.delay}' \${HOME} \${a.b}" }]`;

it('a sweep has the labels of its mappings, and a label chooses the fields', () => {
  expect(new ScenarioText('a.yaml', PAIRED).sweep.get('region')).toEqual(['eu', 'us']);
  expect(new ScenarioText('a.yaml', PAIRED, { vars: { region: 'us' } }).value).toMatchObject({
    underlay: { latency: '45ms' },
    steps: [{ host1: "echo us '45ms' ${HOME} ${a.b}" }],
  });
  expect(() => new ScenarioText('a.yaml', PAIRED, { vars: { region: 'asia' } })).toThrow('there are eu, us');
  expect(() => new ScenarioText('a.yaml', PAIRED.replace('.delay', '.dealy'))).toThrow('did you mean delay?');
});

it("a host's address is a value, also in vars, in the hosts' own keys and by a variable", () => {
  const { steps, lab } = readScenario(
    'a.yaml',
    `vars: { url: "http://\${db2.address}/", n: 1 }
hosts: { db1: { address: 10.1.2.3, daemon: { dns: ["\${db2.address}"] } }, db2: {} }
steps: [{ each: { host: hosts }, do: [{ db1: "echo \${url} \${host.address} \${db\${n}.address}" }] }]`,
  );
  expect(steps).toMatchObject([
    { command: 'echo http://192.168.65.11/ 10.1.2.3 10.1.2.3' },
    { command: 'echo http://192.168.65.11/ 192.168.65.11 10.1.2.3' },
  ]);
  expect(lab.nodes[0]!.daemon).toEqual({ dns: ['192.168.65.11'] });
});

it.each([
  ['underlay: { latency: ${delay} }', '${delay}'],
  ['steps: [{ host1: sleep ${delay} && true, title: nap }]', 'sleep ${delay} && true'],
  ['underlay: { latency: "${dealy}" }', '${dealy}'],
  ['steps:\n  - host1: ping ${host1.adress}', '${host1.adress}'],
  ['steps:\n  - wait: ${dealy}', '${dealy}'],
  ['steps:\n  - fault:\n      delay: ${dealy}', '${dealy}'],
])('the advice on %j works', (keys, wrong) => {
  const text = `hosts: 1\nvars: { delay: 5ms }\n${keys}`;
  let advice: string | undefined;
  try {
    readScenario('a.yaml', text);
  } catch (error) {
    advice = /; write (".*"|\$\{[\w.]+\})/.exec((error as Error).message)?.[1];
  }
  expect(advice).toBeDefined();
  expect(
    JSON.stringify(
      readScenario(
        'a.yaml',
        text.replace(wrong, () => advice!),
      ),
    ),
  ).not.toContain('${');
});

it('a duration has falling units, and several durations are none', () => {
  const read = (wait: string) => readScenario('a.yaml', `hosts: 1\nsteps:\n  - wait: ${wait}`).steps;
  expect(read('1m 30s')).toEqual(read('90s'));
  for (const wait of ['5ms 10ms', '500ms 1s', '1s, 10ms']) expect(() => read(wait)).toThrow('is 2 values');
  expect(new ScenarioText('a.yaml', 'sweep: { a: [1m 30s, 2m], b: ["1 2"], c: [1 2, 3 4] }').sweep.size).toBe(3);
});

it.each([
  ['steps: [{ db: docker run -d --name db nginx }]', []],
  ['steps: [{ db: docker run -d --name db --network back nginx }]', ['db']],
  ['host-names: true\nsteps: [{ db: docker service create --name db nginx }]', []],
  ['files: { compose.yaml: "services:\\n  web:\\n    image: nginx" }', ['web']],
  ['host-names: false', ['db', 'web']],
])('with %j, the hosts without a name in DNS are %j', (keys, names) => {
  const { lab } = readScenario('a.yaml', `hosts: { db: { address: 10.0.0.5 }, web: { address: 10.0.0.6 } }\n${keys}`);
  expect(lab.nodes.filter(({ isUnnamed }) => isUnnamed).map(({ name }) => name)).toEqual(names);
});
