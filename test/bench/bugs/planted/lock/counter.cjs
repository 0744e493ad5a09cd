// A durable counter that refuses the holders of old fencing tokens. BUG plants a mistake.

const { always, sometimes } = require('netreel/assert');
const { answerCalls } = require('../lib/calls.cjs');
const { openJournal } = require('../lib/journal.cjs');

const { BUG } = process.env;
const journal = openJournal('/data/journal');
let state = journal.records.at(-1) ?? { count: 0, token: 0 };

function save(token, count) {
  sometimes(token < state.token, 'a worker outlives its lease');
  if (token < state.token && BUG !== 'no-fence') throw new Error('the lease has passed on');
  state = { count, token };
  journal.append(state);
  journal.sync();
}

answerCalls({
  peek: () => state.count,
  read({ token }) {
    if (BUG !== 'fence-on-write-only') save(token, state.count);
    return state.count;
  },
  write({ token, next }) {
    const { count } = state;
    save(token, next);
    always(next === count + 1, 'a write increments the counter', { from: count, to: next });
    return next;
  },
});
