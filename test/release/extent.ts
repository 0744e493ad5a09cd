/** True under `npm run test:release`. Otherwise, as in CI, the dearest tests run a sample of their cases. */
export const IS_EXHAUSTIVE = process.env['TEST_EXHAUSTIVE'] === '1';
