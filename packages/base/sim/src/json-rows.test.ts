import { stringifyWithRows } from './json-rows.js';

it('writes what JSON.stringify writes', () => {
  const rows = [{ key: '"rows":[é', inner: { rows: [1] } }, null, 'a', undefined, [2]];
  const value = [1, undefined, { 'a"': undefined, 'b"': -0, 'rows': rows, 'more': [{ rows: [] }, { rows: 1 }, {}] }];
  for (const keys of [undefined, [], ['rows'], ['rows']]) {
    expect(stringifyWithRows(value, keys)).toBe(JSON.stringify(value));
  }
});

it('reads a row once, and other objects each time', () => {
  const read = jest.fn(() => 1);
  const item = Object.defineProperty({}, 'a', { enumerable: true, get: read });
  for (let time = 0; time < 3; time++) stringifyWithRows({ rows: [item] }, ['rows']);
  expect(read).toHaveBeenCalledTimes(1);
  for (let time = 0; time < 3; time++) stringifyWithRows({ others: [item] }, ['rows']);
  expect(read).toHaveBeenCalledTimes(4);
});
