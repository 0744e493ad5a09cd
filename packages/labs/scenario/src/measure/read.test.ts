import { ScenarioText } from '../source/position.js';
import { readScenario } from '../read.js';
import { combinationsOf } from '../search/sweep.js';

const STEPS = `hosts: 1
steps:
  - { host1: echo 5, title: bench }
  - workload: { name: puts, from: router, to: "http://host1/", for: 1s }
  - fault: { loss: 1%, id: cut }
`;

it.each([
  ['{ workload: put, take: p50 }', 'no workload "put"; there are puts'],
  ['{ workload: puts }', 'take is missing'],
  ['{ workload: puts, take: p999 }', '"p999" is no figure'],
  ['{ workload: puts, take: p50, at-most: 5 }', 'for example 100ms'],
  ['{ workload: puts, take: rate, at-most: 5ms }', 'is no bound'],
  ['{ workload: puts, take: p50, unit: ms }', 'unit does not belong'],
  ['{ workload: puts, take: p50, operation: read }', 'has no operations'],
  ['{ workload: puts, take: p50, during: calm }', 'no phase "calm"'],
  ['{ workload: puts, take: p50, from: 5 }', 'has no unit'],
  ['{ step: bensh, match: /5/ }', 'did you mean bench'],
  ['{ step: 3, match: /5/ }', 'is no command'],
  ['{ step: bench }', 'expected either match'],
  ['{ step: bench, match: tps }', 'between slashes'],
  ['{ step: bench, match: /(/ }', '/(/ is not a regular expression'],
  ['{ tcp: host1, take: retransmision }', 'did you mean retransmissions'],
  ['{ tcp: "host1:80", take: rtt }', 'as in { tcp: web, port: 80 }'],
  ['{ tcp: host1, port: 0, take: rtt }', '1 or more'],
  ['{ of: [x, y], take: ratio }', 'no measure "x" stands above'],
  ['{ of: [x, y], take: ratio, every: 1s }', 'every belongs to the measures under of'],
  ['{ until: { log: a, by: all } }', 'by needs the containers'],
  ['{ until: { log: a, of: b, by: 0.5 } }', 'a share such as 90%'],
  ['{ from: { fault: cut } }', 'a measure needs one of'],
  ['{ until: { fault: cat } }', 'no fault with the id "cat"'],
  ['{ until: { helthy: db } }', 'did you mean healthy'],
  ['{ until: { fault: cut, log: x } }', 'expected one event'],
])('refuses the measure %s', (measure, problem) => {
  const read = () => readScenario('a.yaml', `${STEPS}measure:\n  m: ${measure}`);
  expect(read).toThrow(/^a.yaml:7:\d+: /);
  expect(read).toThrow(problem);
});

function runsOf(sweep: string) {
  const text = `hosts: \${n}\nengine: \${version}\nsweep: ${sweep}`;
  return combinationsOf(new ScenarioText('a.yaml', text).sweep, 'a.yaml', text);
}

it('a sweep keeps its values as written, and changes the seed fastest', () => {
  expect(
    runsOf('{ seed: 4 to 5, version: [20.10, 28], n: 2 }').map(({ variables, seed }) => [variables, seed]),
  ).toEqual([
    [{ version: '20.10', n: '2' }, 4],
    [{ version: '20.10', n: '2' }, 5],
    [{ version: '28', n: '2' }, 4],
    [{ version: '28', n: '2' }, 5],
  ]);
});

it.each([
  ['{ n: 1 to 200, seed: 1 to 200 }', 'at most 10000 runs, not 40000'],
  ['{ seed: 1 to 99999999999 }', 'from 1 to 10000 values'],
  ['{ n: [] }', 'from 1 to 10000 values'],
  ['{ n: [1, 1] }', 'twice'],
  ['{ n: 1, 2 }', 'in brackets'],
  ['{ n: 5ms to 9ms }', 'a range has whole numbers'],
  ['{ n: [[1]] }', 'a number or a text'],
  ['{ n: [5ms 10ms] }', 'write 5ms, 10ms for several, or "5ms 10ms" for one'],
  ['{ n: [1 2] }', 'write 1, 2 for'],
  ['{ n: [1 %, 2 % 3 %] }', 'write 2 %, 3 % for'],
  ['{ n: 1s 500ms }', 'one value or several'],
  ['{ n: [500, 1,000] }', 'write 1000 without'],
  ['{ n: [{ a: 1, b: 1 }, { a: 1, b: 2 }] }', 'a name of its own'],
  ['{ n: [{ a: 1 }, 2] }', 'all are mappings'],
  ['{ verison: [28] }', 'it uses ${version}'],
  ['{ seed: [a] }', 'a seed is a whole number'],
  ['{ delay: [1, 2] }', 'delay is swept, but'],
])('refuses the sweep %s', (sweep, problem) => expect(() => runsOf(sweep)).toThrow(problem));
