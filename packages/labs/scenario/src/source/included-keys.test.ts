import { dirname, join } from 'node:path';
import type { Include } from './expand.js';
import { ScenarioText } from './position.js';
import { readScenario } from '../read.js';

const FILES: Readonly<Record<string, string>> = {
  'lab/lab.yaml': `
include: net/net.yaml
name: other
seed: 9
vars: { count: 3 }
hosts: \${count}
swarm: { managers: 1 }
steps: [{ host1: date }]
`,
  'lab/net/net.yaml': 'hosts: 7\nunderlay: { latency: 5ms, round-trips: times.csv }\n',
  'lab/net/times.csv': ',host1,host2,host3\nhost1,0,30,8\nhost2,30,0,30\nhost3,8,30,0\n',
  'lab/paths.yaml': `
stack: { env-file: [.env, /etc/env], secrets: { files: x } }
images: [real, images.yaml, { web: simulated }]
share: [app/src, ../docs]
disk: { sync: { samples: sync.txt } }
service-times: { web: { samples: [1ms] } }
outside: { pay.test: { har: pay.har } }
underlay: { topology: { file: net.gml }, links: [{ between: [a, b], trace: ping.txt }] }
`,
  'lab/wrong.yaml': 'hosts: 2\nswarm: { managers: 3 }\n',
  'lab/typo.yaml': 'hosts: 2\nswarms: true\n',
};

const include: Include = (path, from) => {
  const name = join(dirname(from), path);
  return name in FILES ? { name, text: FILES[name]! } : undefined;
};
const keysOf = (text: string, options = {}) => new ScenarioText('test.yaml', text, { include, ...options }).value;

it("takes an included file's lab, and nothing of its script", () => {
  expect(keysOf('include: lab/lab.yaml\nsteps: [{ each: { host: hosts }, do: [{ "${host}": id }] }]')).toEqual({
    name: 'test',
    engine: expect.any(String),
    hosts: 3,
    underlay: { 'latency': '5ms', 'round-trips': 'lab/net/times.csv' },
    swarm: { managers: 1 },
    steps: [{ host1: 'id' }, { host2: 'id' }, { host3: 'id' }],
  });
});

it("lets the scenario's keys and variables replace those of the file", () => {
  const keys = keysOf('include: lab/lab.yaml\nvars: { count: 5 }\nunderlay: { mtu: 1400 }');
  expect(keys).toMatchObject({ hosts: 5 });
  expect(keys).toHaveProperty('underlay', { mtu: 1400 });
  expect(keysOf('include: lab/lab.yaml', { vars: { count: '4' } })).toMatchObject({ hosts: 4 });
});

it('gives the lab that the same keys give in the scenario itself', () => {
  const own = 'hosts: 3\nswarm: true\nunderlay: { latency: 5ms, round-trips: lab/net/times.csv }';
  const labOf = (text: string) => readScenario('test.yaml', text, undefined, include).lab;
  expect(labOf('include: lab/lab.yaml')).toEqual(labOf(own));
});

it('counts paths from the file that has them', () => {
  expect(keysOf('include: lab/paths.yaml')).toMatchObject({
    'stack': { 'files': 'lab', 'env-file': ['lab/.env', '/etc/env'], 'secrets': { files: 'x' } },
    'images': ['real', 'lab/images.yaml', { web: 'simulated' }],
    'share': { 'lab/app/src': '/app/src', 'docs': '/docs' },
    'disk': { sync: { samples: 'lab/sync.txt' } },
    'service-times': { web: { samples: ['1ms'] } },
    'outside': { 'pay.test': { har: 'lab/pay.har' } },
    'underlay': { topology: { file: 'lab/net.gml' }, links: [{ between: ['a', 'b'], trace: 'lab/ping.txt' }] },
  });
});

it.each([
  ['wrong', /^lab\/wrong\.yaml:2:\d+: 3 managers need/],
  ['typo', /^lab\/typo\.yaml:2:\d+: .*swarm/],
])('names the place of a mistake in %s.yaml', (name, message) => {
  expect(() => readScenario('test.yaml', `include: lab/${name}.yaml`, undefined, include)).toThrow(message);
});

it('reads the run of an earlier release as that did, without the keys', () => {
  expect(keysOf('include: lab/lab.yaml\nhosts: 1', { isFormerRun: true })).not.toHaveProperty('swarm');
});
