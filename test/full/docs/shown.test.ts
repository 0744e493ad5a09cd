import { expectShown } from './shown.js';

it.each([
  ['a\nx\ny\nc', 'a\n…\nc'],
  ['held   12.5s (1s7i19cgnuzg)', 'held 3.0s (ddd0646b1622)'],
])('%j may be shown as %j', (output, shown) => {
  expect(() => expectShown(output, shown)).not.toThrow();
});

it.each([
  ['a\nx\nc', 'a\nc'],
  ['a\nx\nc', 'a\n…\nd'],
  ['a', 'a\nb'],
  ['a\nb', 'a'],
  ['axb', 'a.b'],
])('%j may not be shown as %j', (output, shown) => {
  expect(() => expectShown(output, shown)).toThrow();
});
