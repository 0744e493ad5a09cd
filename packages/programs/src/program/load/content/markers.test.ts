import { writingRequestOf } from './markers.js';

it.each([
  ['Note ${id}', 'id'],
  ['Costs $$$id', 'id'],
  ['Costs $$id', undefined],
  ['$identity', undefined],
])('finds in the body %s the marker %s', (body, placeholder) => {
  expect(writingRequestOf([{ method: 'POST', url: '/', headers: {}, body }])?.placeholder).toBe(placeholder);
});
