import type { LoginRecord } from '@netreel/load';
import { judgeLogins } from './logins.js';
import { requests, runOf, verdictOf } from './testing.js';

const REFUSED = { failure: 'HTTP 401 for POST /login' };
const LACKING = { lack: 'HTTP 404 for GET /notes/*' };
const FAILED = { responses: 'failed', failures: ['change'] };

const runWith = (newLogin: LoginRecord) => ({ workloads: [requests('....................', { newLogin })] });

it.each<[string, LoginRecord, LoginRecord, object]>([
  ['works', {}, {}, {}],
  ['is refused after the fault', {}, REFUSED, FAILED],
  ['is refused without a fault too', REFUSED, REFUSED, {}],
  ['meets a rate limit', {}, { failure: 'HTTP 429 for POST /login' }, { responses: 'unknown' }],
  ['no longer shows the writes', {}, LACKING, FAILED],
  ['never shows the writes of another session', LACKING, LACKING, {}],
  ['never shows them, and is now refused', LACKING, REFUSED, FAILED],
])('judges a new login that %s', (...[, usual, run, verdict]) => {
  expect(verdictOf(judgeLogins, { usual: runWith(usual), run: runWith(run) })).toEqual(verdict);
});

it.each<[string, LoginRecord, object]>([
  ['only after the fault', {}, FAILED],
  ['without a fault too', REFUSED, {}],
])('judges a login that needs a cache %s', (_, usualLogin, verdict) => {
  const [uncached, usualUncached] = [runOf(runWith(REFUSED)), runOf(runWith(usualLogin))];
  expect(verdictOf(judgeLogins, { usual: runWith({}), run: runWith({}), uncached, usualUncached })).toEqual(verdict);
});
