import { quotedOutputs } from './quoted-outputs.js';

it('takes each output out of a detail, with its own lines', () => {
  const [out, error] = ['say "é"\n\\n\x1b[0m', 'no\ndisk'];
  const detail =
    `stdout should match a, b, was ${JSON.stringify(`${out}\n`)}; `
    + `stderr should match c, was ${JSON.stringify(error)}; db has exited`;
  expect(quotedOutputs(detail)).toEqual({
    rest: 'stdout should match a, b; stderr should match c; db has exited',
    outputs: [out, error],
  });
});

it.each(['stdout should match a, was empty', 'stdout should match a, was "cut…', 'stdout should match a, was "\\***"'])(
  'leaves a detail without a whole quotation: %s',
  (detail) => expect(quotedOutputs(detail)).toEqual({ rest: detail, outputs: [] }),
);
