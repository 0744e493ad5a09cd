import { readScenario } from '../read.js';

const read = (images: string, file?: string) =>
  readScenario('s.yaml', `hosts: 1\nimages: ${images}`, undefined, (name) =>
    file === undefined ? undefined : { name, text: file },
  ).lab.images;

test('images come from the word any, files and descriptions; the last description of a name counts', () => {
  expect(
    read(
      '[any, more.yaml, { docker.io/a/b: { expose: [80], command: run it } }]',
      'a/b: { user: x }\nc:\nd: { environment: [A=b=c], healthcheck: { test: [ok], interval: 1s } }',
    ),
  ).toEqual({
    any: true,
    described: {
      'a/b': { expose: ['80/tcp'], command: ['/bin/sh', '-c', 'run it'] },
      'c': {},
      'd': { environment: { A: 'b=c' }, healthcheck: { test: ['CMD', 'ok'], intervalNs: 1e9 } },
    },
  });
});

test('a file may hold the output of docker image inspect', () => {
  const Config = {
    Cmd: ['serve', 'null'],
    Entrypoint: null,
    Env: ['A=${B}'],
    ExposedPorts: { '53/udp': {} },
    Volumes: null,
    Labels: null,
    User: '',
    Healthcheck: { Test: ['NONE'], Interval: 5e9 },
  };
  expect(read('i.json', JSON.stringify([{ Id: 'x', RepoTags: ['a:1'], Config }], null, 4))?.described).toEqual({
    'a:1': {
      command: ['serve', 'null'],
      entrypoint: [],
      environment: { A: '${B}' },
      expose: ['53/udp'],
      volumes: [],
      user: '',
      healthcheck: { test: ['NONE'], intervalNs: 5e9 },
    },
  });
});

test.each([
  ['all', undefined, /s.yaml:2:.*expected any, real or a file/],
  ['{ App: {} }', undefined, /must be lowercase/],
  ['{ a: { expose: [http] } }', undefined, /expected a port/],
  ['{ a: { from: b } }', undefined, /of the catalogue/],
  ['i.yaml', 'a:\n  comand: x', /i.yaml:2:.*did you mean command/],
])('images: %s is refused with its cause', (images, file, message) => {
  expect(() => read(images, file)).toThrow(message);
});
