import { type StateFact, factDifferences } from './map-facts.js';

const container = (name: string, image: string, ...settings: readonly (readonly [string, string])[]): StateFact[] => [
  { host: 'a', name, value: image },
  ...settings.map(([key, value]) => ({ host: 'a', name: `${key} of ${name}`, value, owner: name })),
];

it('compares a secret, and does not show it', () => {
  const [first, second] = ['b2xk', 'bmV3'].map((value) => [{ host: '', name: 'Data', value, isSecret: true }]);
  expect(factDifferences(first!, second!)).toEqual([{ host: '', name: 'Data', was: '***', is: '*** (other)' }]);
  expect(factDifferences(first!, first!)).toEqual([]);
});

it('has every setting of what both states have, and one line for what only one has', () => {
  const first = [
    ...container('web', 'nginx', ['cmd', 'x'], ['tty', 'false']),
    ...container('db', 'redis', ['cmd', 'y']),
  ];
  const second = container('web', 'httpd', ['tty', 'false'], ['user', 'www']);
  expect(factDifferences(first, second).map(({ name, was, is }) => [name, was, is])).toEqual([
    ['web', 'nginx', 'httpd'],
    ['cmd of web', 'x', undefined],
    ['db', 'redis', undefined],
    ['user of web', undefined, 'www'],
  ]);
});
