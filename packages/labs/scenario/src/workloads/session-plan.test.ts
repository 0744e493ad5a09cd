import { readScenario } from '../read.js';

const read = (keys: string) =>
  readScenario(
    'lab.yaml',
    `hosts: 1\nsteps:\n  - workload: { name: w, from: router, for: 1s, ${keys} }`,
    undefined,
    (name) => (name === 'secret:KEY' ? { name, text: 'hunter2' } : undefined),
  );

test('a secret becomes a private variable, and stands in no step', () => {
  const { lab, steps } = read('to: "https://web/", secrets: KEY, headers: { X-Key: $KEY }');
  expect(lab.privateVariables).toEqual({ KEY: 'hunter2' });
  expect(JSON.stringify(steps)).not.toContain('hunter2');
});

test.each([
  ['to: "http://web/", secrets: OTHER', 'OTHER is neither set in the environment nor in .netreel/secrets.yaml'],
  [
    'to: "http://web/", requests: [GET /$token, { http: GET /, save: { token: .t } }]',
    'no earlier request saves $token',
  ],
  ['to: "http://web/", login: { http: GET /, save: { id: .id } }', '$id is built in'],
  ['to: "http://web/", requests: { http: POST /, body: a, form: { a: 1 } }', 'give one of body and form'],
  ['to: "http://web/", requests: fetch it', 'expected a method and a URL'],
  ['to: "http://web/", via: "a;b"', 'expected hosts'],
  ['to: "tcp://db:1", login: GET /', 'login belongs to HTTP'],
  ['to: "tcp://db:1", slow: 1s', 'slow needs a line to send'],
  ['read: get, write: set $value, via: host1', 'via belongs to HTTP requests'],
  ['read: get, write: set $value, requests: GET /', 'requests belongs to a workload without operations'],
])('refuses %s', (keys, problem) => {
  expect(() => read(keys)).toThrow(problem);
});
