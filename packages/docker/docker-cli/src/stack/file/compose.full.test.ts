import { MemoryFiles } from '../../memory-files.js';
import { runDocker } from '../../run.js';

/** What `docker stack config` makes of these files, in their order. */
function configOf(files: Readonly<Record<string, string>>, env: Readonly<Record<string, string>> = {}): string {
  const named = Object.keys(files).filter((name) => name.endsWith('.yml')).flatMap((name) => ['-c', name]);
  const step = runDocker(['stack', 'config', ...named], { now: 0, files: new MemoryFiles(files),
    env: new Map(Object.entries(env)) }).next();
  if (!step.done) throw new Error('docker stack config asks no engine');
  return step.value.stderr + step.value.stdout;
}

/** The lines of the one service `a` with these members. */
const serviceLines = (members: string): string =>
  configOf({ 'a.yml': `services: {a: {image: x, ${members}}}` }).replace(/^version.*\nservices:\n {2}a:\n/, '')
    .replace(/^ {4}/gm, '').replace('image: x\n', '');

describe('docker stack config', () => {
  it("gives an empty variable the client's value, and accepts oom_score_adj", () => {
    const file = 'services: {a: {oom_score_adj: $N, environment: {A: "", B: "", C: null}}}';
    expect(configOf({ 'a.yml': file }, { A: 'west', N: '5' }))
      .toMatch(/ a:\n {4}environment:\n +A: west\n +B: ""\n +C: null\n$/);
  });

  it('takes both separators in extra_hosts', () => {
    expect(serviceLines('extra_hosts: ["a=1.2.3.4", "b:::1", "c=[::1]", d]'))
      .toBe('extra_hosts:\n  - a:1.2.3.4\n  - b:::1\n  - c:::1\n');
  });

  it('writes short forms out, members in the order of the client', () => {
    expect(serviceLines('volumes: [data:/d:ro], ports: ["127.0.0.1:80:80", "81-82:81-82/udp"], init: false, '
      + 'command: "sh -c \'a b\'", deploy: {restart_policy: {window: 60s}, resources: {limits: {memory: 50M}}, '
      + 'update_config: {order: start-first, delay: 90s}}, healthcheck: {test: curl x}')).toBe(
      'time="2024-01-01T00:00:00Z" level=warning msg="ignoring IP-address (127.0.0.1:80:80/tcp) service will listen '
      + `on '0.0.0.0'"
version: "3.13"
services:
  a:
command:
  - sh
  - -c
  - a b
deploy:
  update_config:
    delay: 1m30s
    order: start-first
  resources:
    limits:
      memory: "52428800"
  restart_policy:
    window: 1m0s
healthcheck:
  test:
    - CMD-SHELL
    - curl x
init: false
ports:
  - mode: ingress
    target: 80
    published: 80
    protocol: tcp
  - mode: ingress
    target: 81
    published: 81
    protocol: udp
  - mode: ingress
    target: 82
    published: 82
    protocol: udp
volumes:
  - type: volume
    source: data
    target: /d
    read_only: true
`);
  });

  it.each([
    ['y', '"y"'], ["{{.Task.Name}}", "'{{.Task.Name}}'"], ['&&', "'&&'"], ['08', '"08"'], ['a:b', 'a:b'],
    ['a: b', "'a: b'"],
    ['tab\\t', '"tab\\t"'], ['it is', 'it is'], ['12:30', '"12:30"'], ['2024-01-01', '"2024-01-01"'],
    ['', '""'], ['a\\nb', '|-\n    a\n    b'],
    ['a\\n', '|\n    a'], [' a\\n\\n', '|2+\n     a\n'],
  ])('quotes %s as Go\'s library does', (text, shown) => {
    expect(serviceLines(`labels: {l: "${text}"}`)).toBe(`labels:\n  l: ${shown}\n`);
  });

  it.each([
    ['987654321098765432', '987654321098765432'], ['12345678.5', '1.23456785e+07'], ['1.10', '1.1'],
    ['!reset null', 'null'],
  ])('gives a variable with the value %s the text %s', (value, text) => {
    expect(serviceLines(`environment: {A: ${value}}`)).toBe(`environment:\n  A: "${text}"\n`);
  });

  it('lets many services share nested anchors', () => {
    const services = Array.from({ length: 120 }, (_, index) => `s${index}: {<<: *base}`);
    const text = `x-a: &tags {a: b}\nx-b: &base {image: x, labels: *tags}\nservices: {${services.join()}}`;
    expect(configOf({ 'a.yml': text })).toContain('  s119:\n    image: x\n    labels:\n      a: b\n');
  });

  it('sorts names with digits as numbers, and letters last', () => {
    expect(serviceLines('labels: {a10: , a9: , ab: , a_b: , A: , a: }').match(/\S+(?=: "")/g))
      .toEqual(['A', 'a', 'a_b', 'a9', 'a10', 'ab']);
  });

  it('makes numbers and flags of references, not of texts', () => {
    expect(serviceLines('tty: "${T:-yes}", deploy: {replicas: "${N:-2}"}')).toBe('deploy:\n  replicas: 2\ntty: true\n');
    expect(serviceLines('tty: "yes"')).toBe('services.a.tty must be a boolean\n');
  });

  it('finds files from the folder of the first, and the variables in them', () => {
    expect(configOf({ 'app/a.yml': 'services: {a: {image: x, env_file: v.env, environment: [B=2]}}\nsecrets: '
      + '{s: {file: ../s}}', 'app/v.env': 'A=1\nB=1\nC\n' }, { C: '3' })).toBe(`version: "3.13"
services:
  a:
    environment:
      A: "1"
      B: "2"
      C: "3"
    env_file:
      - v.env
    image: x
secrets:
  s:
    file: /s
`);
  });

  it('puts later files over earlier ones', () => {
    const [one, other] = ['command: [a], dns: [a], ports: ["80:80", "81:81"], init: true, deploy: {replicas: 2}',
      'command: [b], dns: [b], ports: ["80:90"], init: false, deploy: {replicas: 0}'];
    expect(configOf({ '1.yml': `services: {a: {image: x, ${one}}}`, '2.yml': `services: {a: {image: y, ${other}}}` }))
      .toBe(configOf({ '1.yml': 'services: {a: {image: y, command: [b], dns: [a, b], ports: ["80:90", "81:81"], init: '
        + 'true, deploy: {replicas: 0}}}' }));
    expect(configOf({ '1.yml': 'version: "3.8"', '2.yml': 'version: "3"' }))
      .toBe('version mismatched between two composefiles : 3.8 and 3.13\n');
  });
});

describe('a compose file that is none', () => {
  it.each([
    ['services: {a: {image: x, ports: [80, {target: x}]}}', 'services.a.ports.1.target must be a integer'],
    ['services: {a: {image: x, environment: {A: [1]}}}', 'services.a.environment.A must be a string, number or null'],
    ['services: {a: {image: x, networks: [n, n]}}', 'services.a.networks array items[0,1] must be unique'],
    ['services: {a: {image: x, ulimits: {nofile: {soft: 1}}}}', 'services.a.ulimits.nofile hard is required'],
    ['services: {a: {image: x, healthcheck: {interval: 5x}}}',
      'services.a.healthcheck.interval Does not match format \'duration\''],
    ['version: "3.6"\nservices: {a: {image: x, init: true}}', 'services.a Additional property init is not allowed'],
    ['services: {a: {image: x, mem_limit: 5m}}', 'Configuration contains forbidden properties'],
    ['services: {a: {image: x, command: "echo \'a"}}',
      'decoding failed due to the following error(s):\n\nerror decoding \'Command\': EOF found when expecting closing '
      + 'quote'],
    ['volumes: {v: {external: true, driver: z}}',
      'conflicting parameters "external" and "driver" specified for volume "v"'],
    ['version: 3', 'version must be a string'], ['services:', 'services must be a mapping'],
    ['a: b\n c: d', 'yaml: line 2: mapping values are not allowed in this context'],
    ['services:\n  a: {image: x\n  b: {}', 'yaml: line 1: did not find expected \',\' or \'}\''],
    ['services:\n  a:\n    image: x\n    foo\n    b: c', 'yaml: line 4: could not find expected \':\''],
    ['services:\n  a:\n    image: x\n  - b', 'yaml: line 1: did not find expected key'],
    ['a: 1\na: 2', 'yaml: unmarshal errors:\n  line 2: mapping key "a" already defined at line 1'],
    ['services: {labels: {image: x, user: 1.5}}', 'services.labels.user must be a string'],
    ['services: {a: {image: x, labels: {1: a}}}', 'json: unsupported type: map[interface {}]interface {}'],
    ['a: {<<: b}', 'yaml: map merge requires map or sequence of maps as the value'],
    ['a: *b', 'yaml: unknown anchor \'b\' referenced'],
    [`a: ${'['.repeat(10_000)}`, 'yaml: line 1: nested deeper than 100 levels'],
    [`a0: &a0 [x, x]\n${Array.from({ length: 40 }, (_, place) =>
      `a${place + 1}: &a${place + 1} [*a${place}, *a${place}]\n`).join('')}`,
    'yaml: document contains excessive aliasing'],
    ['a: 1\nb: Gr\udcfc\udcdfe', 'yaml: line 2, column 6: invalid leading UTF-8 octet: '
      + 'the byte FC ("ü" in Windows-1252) is no UTF-8; save the file as UTF-8'],
  ])('%s', (text, why) => expect(configOf({ 'a.yml': text })).toBe(`${why}\n`));
});
