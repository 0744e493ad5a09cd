import type { ClientHistory } from '../history.js';
import { excuseCutOffMembers } from './cut-off.js';

const ALL = [1, 2, 3];
const LASTING = [{ from: 0, until: Infinity }];
/** This reader has also read during the work. */
const WORKER = 5;

const publish = (n) => ({ type: 'publish', client: 1, start: n, end: n, outcome: 'ok', value: n, position: `${n}` });
const read = (client, target, got) => ({
  type: 'subscribe',
  client,
  target,
  start: 40,
  end: 60,
  outcome: 'ok',
  phase: 'final',
  subscription: { habit: 'oldest', after: '0', events: got.map((n) => [41, `${n}`, n]) },
});

function excusedOf(finals, faults) {
  const work = [...ALL.map(publish), { ...read(WORKER, 'a', []), start: 0, end: 1, phase: undefined }];
  const history = { operations: [...work, ...finals], feed: { isOpaque: false, announcesTrims: false } };
  const { operations } = excuseCutOffMembers(history as unknown as ClientHistory, faults);
  return operations.filter(({ outcome }) => outcome === 'unknown').map(({ client }) => client);
}

const AUDITS = [read(7, 'a', ALL), read(8, 'b', [1])];

it.each([
  ['a member that lags under a fault', AUDITS, LASTING, [8]],
  ['a reader that ends on that member', [...AUDITS, read(WORKER, 'b', [1])], LASTING, [8, WORKER]],
  ['no reader that lags on a current member', [...AUDITS, read(WORKER, 'a', [1])], LASTING, [8]],
  ['nobody after the fault', AUDITS, [{ from: 0, until: 30 }], []],
  ['nobody if all members lag', [read(7, 'a', [1]), read(8, 'b', [1])], LASTING, []],
])('excuses %s', (_, finals, faults, clients) => {
  expect(excusedOf(finals, faults)).toEqual(clients);
});
