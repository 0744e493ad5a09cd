import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandStep, FaultStep, Scenario } from '@netreel/world';
import { readScenario } from '../read.js';
import { scenarioSchema } from '../schema.js';

const HEAD = 'name: x\nhosts: 3\n';
const FILES: Readonly<Record<string, string>> = {
  'crowd.yaml': 'vars: { image: busybox, count: 2 }\nsteps:\n' +
    '  - each: { n: "1 to ${count}" }\n    do: [{ host1: "docker run --name c${n} ${image}" }]\n',
  'shared.yaml': 'vars: { net: ov }\ntemplates:\n  network: [{ host1: "docker network create ${net}" }]\n',
  'round.yaml': '- include: round.yaml\n',
  'wrong.yaml': 'steps:\n  - host9: docker ps\n',
};

const read = (text: string, seed?: number): Scenario => readScenario('lab.yaml', HEAD + text, seed, (name) =>
  (name in FILES ? { name, text: FILES[name]! } : undefined));

const commands = (text: string): string[] => read(text).steps
  .map((step) => `${(step as CommandStep).host}: ${(step as CommandStep).command}`);

const complaint = (text: string): string => {
  try {
    read(text);
    return 'accepted';
  } catch (error) {
    return (error as Error).message;
  }
};

describe('a scenario says much in few words', () => {
  it('by variables, which leave the shell its own', () => {
    expect(commands('vars: { image: nginx }\nsteps:\n  - host1: docker run ${image} sh -c "echo ${HOME}"\n'))
      .toEqual(['host1: docker run nginx sh -c "echo ${HOME}"']);
  });

  it('by loops over hosts, ranges and lists, the last one fastest', () => {
    expect(commands('steps:\n  - each: { host: hosts, n: 1 to 2 }\n    do:\n      - ${host}: echo ${n}\n'))
      .toEqual(['host1: echo 1', 'host1: echo 2', 'host2: echo 1', 'host2: echo 2', 'host3: echo 1', 'host3: echo 2']);
    expect(commands('steps:\n  - repeat: 2\n    do: [{ host1: date }]\n' +
      '  - each: { w: [a, b] }\n    do: [{ host1: "${w}" }]\n'))
      .toEqual(['host1: date', 'host1: date', 'host1: a', 'host1: b']);
  });

  it('by templates and files, whose variables whoever uses them may set', () => {
    expect(commands('include: shared.yaml\nsteps:\n  - use: network\n  - use: network\n    with: { net: two }\n' +
      '  - include: crowd.yaml\n    with: { count: 1 }\n')).toEqual(['host1: docker network create ov',
      'host1: docker network create two', 'host1: docker run --name c1 busybox']);
  });

  it('by chance, which only the seed decides', () => {
    const text = 'steps:\n  - fault: { pause: { random: 2 of hosts }, for: { random: 5s to 20s } }\n';
    const drawn = (seed: number): unknown => {
      const { rules, forNs } = read(text, seed).steps[0] as FaultStep;
      return [rules[0]!.from, forNs];
    };
    expect(drawn(7)).toEqual(drawn(7));
    const [hosts, ns] = drawn(7) as [string[], number];
    expect([hosts.length, ns >= 5e9 && ns <= 20e9]).toEqual([2, true]);
    expect(new Set(Array.from({ length: 20 }, (_, seed) => JSON.stringify(drawn(seed)))).size).toBeGreaterThan(15);
  });

  it('by steps that run at once, and pings from each to each', () => {
    const { steps } = read('steps:\n  - host2: docker run -d --name web nginx\n  - reachable: [web, host1]\n');
    expect(steps.map((step) => (step.kind === 'command' ? `${step.host}: ${step.command}` : step.kind))).toEqual([
      'host2: docker run -d --name web nginx', 'host2: docker exec web ping -c 1 -W 1 host1',
      'host1: ping -c 1 -W 1 web', 'gather']);
  });
});

describe('a mistake in what was written out is told where it was written', () => {
  it.each([
    ['in a loop', 'steps:\n  - repeat: 2\n    do:\n      - host7: date\n', /^lab\.yaml:6:16: no host "host7"/],
    ['in an included file', 'steps:\n  - include: wrong.yaml\n', /^wrong\.yaml:2:12: no host "host9"/],
    ['a file that is not there', 'steps:\n  - include: none.yaml\n', /^lab\.yaml:4:14: no file "none.yaml" to include/],
    ['a file within itself', 'steps:\n  - include: round.yaml\n', /^round\.yaml:1:\d+: .* more than 30 deep/],
    ['a template that is not there', 'steps:\n  - use: crowd\n',
      /^lab\.yaml:4:10: no template "crowd"; there are none/],
    ['a loop without steps', 'steps:\n  - repeat: 3\n', /^lab\.yaml:4:5: repeat needs steps: do/],
    ['a draw from nothing', 'steps:\n  - wait: { random: often }\n',
      /^lab\.yaml:4:\d+: nothing can be drawn from "often"/],
    ['too many to pick', 'steps:\n  - fault: { pause: { random: 4 of hosts } }\n',
      /^lab\.yaml:4:\d+: cannot pick 4 of 3/],
    ['an unknown event', 'never: [peace]\n', /^lab\.yaml:3:9: expected an event type/],
    ['an unknown workload', 'availability: { of: crowd }\n', /^lab\.yaml:3:21: no workload "crowd"; there are none/],
    ['an unknown phase', 'steps:\n  - workload: { name: w, from: host1, to: http://web/, for: 1s }\n' +
      'availability:\n  - { of: w, during: chaos }\n', /^lab\.yaml:6:\d+: no phase "chaos"; there are none/],
    ['a workload without an end', 'steps:\n  - workload: { name: w, from: host1, to: http://web/ }\n',
      /^lab\.yaml:4:\d+: /],
    ['an unknown container', 'steps:\n  - reachable: [web]\n',
      /^lab\.yaml:4:\d+: no container "web" was named/],
  ])('%s', (_what, text, expected) => expect(complaint(text)).toMatch(expected));
});

it('docs/scenario.schema.json is the schema of what is read (`netreel schema` writes it)', () => {
  const published = readFileSync(join(__dirname, '../../../../../docs/scenario.schema.json'), 'utf8');
  expect(JSON.parse(published)).toEqual(JSON.parse(JSON.stringify(scenarioSchema())));
  // Node.js's `exec` fails for longer output.
  expect(Buffer.byteLength(published)).toBeLessThan(1024 * 1024);
});
