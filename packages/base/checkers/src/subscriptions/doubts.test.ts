import type { ClientHistory } from '../history.js';
import { judgeClientHistory, verdictOf } from '../judge.js';
import { weighFeed } from './doubts.js';

const ALL = [1, 2, 3];
const cut = (keys = {}) => [{ kind: 'blocked', from: 0, until: Infinity, ...keys }];
/** This reader has also read during the work. */
const WORKER = 5;

const publish = (n) => ({ type: 'publish', client: 1, start: n, end: n, outcome: 'ok', value: n, position: `${n}` });
const read = (client, target, got, ending = {}) => ({
  type: 'subscribe',
  client,
  target,
  start: 40,
  end: 60,
  outcome: 'ok',
  phase: 'final',
  subscription: { habit: 'oldest', after: '0', events: got.map((n) => [41, `${n}`, n]), ...ending },
});

function verdictWith(finals, sideEffects) {
  const work = [...ALL.map(publish), { ...read(WORKER, 'a', []), start: 0, end: 1, phase: undefined }];
  const feed = { isOpaque: false, announcesTrims: false };
  const history = { data: 'subscriptions', keys: ['1'], operations: [...work, ...finals], feed };
  const judge = (each) => verdictOf(judgeClientHistory(each, { check: 'exactly-once' }));
  const result = weighFeed(history as unknown as ClientHistory, judge, sideEffects);
  return result.verdict === 'undecided' ? result.reason : result.verdict;
}

const AUDITS = [read(7, 'a', ALL), read(8, 'b', [1])];
const CUT_OFF = 'a fault kept traffic from b to the end';
const refused = (after) => ({
  ...read(WORKER, 'a', [], { after }),
  phase: 'repeated',
  outcome: 'failed',
  reason: 'HTTP 500',
});

it.each([
  ['a member that lags under a cut', AUDITS, cut(), CUT_OFF],
  ['a reader that ends on that member', [...AUDITS, read(WORKER, 'b', [1])], cut(), CUT_OFF],
  ['a reader that lags on a current member', [...AUDITS, read(WORKER, 'a', [1])], cut(), 'failed'],
  ['a member that lags after the cut', AUDITS, cut({ until: 30 }), 'failed'],
  ['a member that the cut has spared', AUDITS, cut({ spares: ['b'] }), 'failed'],
  ['members that all lag', [read(7, 'a', [1]), read(8, 'b', [1])], cut(), 'failed'],
  [
    'a reader that hangs up',
    [read(7, 'a', [1], { hasHungUp: true, ending: 'Too long' })],
    [],
    'reader 7 hung up: Too long',
  ],
  [
    'a reader that is refused',
    [AUDITS[0], refused('1')],
    [],
    'no server took the subscription of reader 5 in the end: HTTP 500',
  ],
  ['a reader that is refused and has all', [AUDITS[0], refused('3')], [], 'passed'],
])('%s', (_, finals, sideEffects, verdict) => {
  expect(verdictWith(finals, sideEffects)).toBe(verdict);
});
