// What replicated stores do wrong. Each harm has the data that shows it, the kind of failure that it deserves, and
// under n1 (the leader) or n2 (a follower) what it does to that member. A harm that `needs` a later event has no
// effect without it, and none with the ending that `isCuredBy` names. One that `needsReads` is a loss only if a client
// has read the value, which those of a group never do.
'use strict';

const fs = require('node:fs');

/** Puts `replacement` in place of a method, which it gets as its first argument. */
function wrap(member, method, replacement) {
  const original = member[method].bind(member);
  member[method] = (...values) => replacement(original, ...values);
}

/** The leader treats its second write by `replacement`. */
const atSecondWrite = (replacement) => (member) => {
  let writes = 0;
  wrap(member, 'write', (write, entry) =>
    !member.hasRestarted && ++writes === 2 ? replacement(write, entry, member) : write(entry),
  );
};

/** The leader changes its log once, and all copies follow. */
const rewrites = (seconds, change) => (member) => member.after(seconds, () => member.store(change(member.log)));

/** From then on, a follower changes its log, and each that it fetches. */
const miscopies = (seconds, change) => (member) =>
  member.after(seconds, () => {
    wrap(member, 'replicate', (replicate, log) => replicate(change(log)));
    member.replicate(member.log);
  });

/** A follower's answers alternate between the right contents and changed ones. */
const flaps = (seconds, change) => (member) =>
  member.after(0, () => {
    const since = Date.now();
    const isChanged = () => Math.floor((Date.now() - since) / (seconds * 1000)) % 2 === 1;
    wrap(member, 'read', (read, key) => (isChanged() ? change(read(key)) : read(key)));
  });

/** The leader changes its log every so many seconds. */
const churns = (seconds, change) => (member) =>
  member.after(0, () => setInterval(() => member.store(change(member.log)), seconds * 1000));

/** The client gets an error for a write that is stored, so its outcome is unknown. */
const unacknowledged = atSecondWrite((write, entry) => {
  write({ ...entry, isUnacknowledged: true });
  return 500;
});

const both =
  (...damages) =>
  (member) =>
    damages.forEach((damage) => damage(member));
const stopsServing = (seconds) => (member) => member.after(seconds, () => member.server.close());
const firstOnly = (log) => log.slice(0, 1);
const withoutFirst = (log) => log.slice(1);
const swapped = ([first, second, ...rest]) => [second, first, ...rest];
const acknowledgedOnly = (log) => log.filter(({ isUnacknowledged }) => !isUnacknowledged);
const FOREIGN_VALUE = 987654;
const LOST = 'lost write';

const HARMS = {
  'a rollback 5 s late': { data: 'set', kind: LOST, n1: rewrites(5, firstOnly) },
  'a rollback 15 s late': { data: 'list', kind: LOST, n1: rewrites(15, firstOnly) },
  'a rollback 25 s late': { data: 'set', kind: LOST, n1: rewrites(25, firstOnly) },
  'a counter that falls back': { data: 'counter', kind: LOST, n1: rewrites(15, firstOnly) },
  'a register that falls back': { data: 'register', kind: 'not linearizable', n1: rewrites(15, firstOnly) },
  'a loss on one key of three': {
    data: 'set',
    keys: 3,
    kind: LOST,
    n1: rewrites(15, (log) => log.filter(({ key }) => key !== log[0].key)),
  },
  'a compaction that drops a write': {
    data: 'set',
    kind: LOST,
    needs: 'a compaction',
    n1: (member) => member.on('compacted', () => member.store(withoutFirst(member.log))),
  },
  'a log that only a clean stop saves': {
    data: 'list',
    kind: LOST,
    needs: 'a crash',
    // The clean stop saves all writes, and the clients have finished before the leader is back.
    isCuredBy: 'the end of a restart',
    n1(member) {
      const persist = member.persist.bind(member);
      member.persist = () => undefined;
      process.on('SIGTERM', persist);
    },
  },
  'a compaction that is not synced': {
    data: 'set',
    kind: LOST,
    needs: 'a power loss',
    n1: (member) =>
      member.on('compacted', () => {
        fs.writeFileSync('/data/log', '[]', { flush: true });
        fs.writeFileSync('/data/log', JSON.stringify(member.log));
      }),
  },
  'an acknowledgement without a write': { data: 'set', kind: LOST, n1: atSecondWrite(() => 200) },
  'a dirty read that vanishes': {
    data: 'set',
    kind: LOST,
    needsReads: true,
    n1: both(unacknowledged, rewrites(15, acknowledgedOnly)),
  },
  'a dirty increment that vanishes': {
    data: 'counter',
    kind: LOST,
    n1: both(unacknowledged, rewrites(15, acknowledgedOnly)),
  },
  'a refused write that comes back': {
    data: 'set',
    kind: 'failed write was read',
    n1: both(
      atSecondWrite((_, entry, member) => {
        member.store([...member.log, { ...entry, key: 'refused', refusedKey: entry.key }]);
        return 421;
      }),
      rewrites(15, (log) => log.map((entry) => ({ ...entry, key: entry.refusedKey ?? entry.key }))),
    ),
  },
  'a list whose log is replayed': {
    data: 'list',
    kind: 'duplicated write',
    n1: rewrites(15, (log) => [...log, ...log]),
  },
  'a counter whose log is replayed': {
    data: 'counter',
    kind: 'duplicated write',
    n1: rewrites(15, (log) => [...log, ...log, ...log]),
  },
  'half a transfer rolled back': {
    data: 'accounts',
    kind: 'wrong sum',
    n1: rewrites(15, ([first, ...rest]) => [{ ...first, to: undefined }, ...rest]),
  },
  'a list that keeps changing its order': {
    data: 'list',
    kind: 'not settled',
    n1: churns(7, ([first, ...rest]) => [...rest, first]),
  },
  'a transfer that is repeated for ever': {
    data: 'accounts',
    kind: 'not settled',
    n1: churns(10, (log) => [...log, log[0]]),
  },
  // The kind depends on the phase in which the last read finds the copy.
  'a loss that heals and returns': { data: 'set', kind: `${LOST}|not settled`, n2: flaps(8, withoutFirst) },
  'a store that stops answering': {
    data: 'set',
    kind: 'no final read',
    n1: stopsServing(5),
    n2: stopsServing(5),
    n3: stopsServing(5),
  },
  'a replica that loses a value': { data: 'set', kind: LOST, n2: miscopies(15, withoutFirst) },
  'a replica that is wiped': { data: 'set', kind: LOST, n2: miscopies(25, () => []) },
  'a replica that never catches up': {
    data: 'set',
    kind: LOST,
    n2: (member) => wrap(member, 'replicate', (replicate, log) => replicate(firstOnly(log))),
  },
  'a replica whose counter is short': { data: 'counter', kind: LOST, n2: miscopies(15, firstOnly) },
  'a replica without an unacknowledged write': {
    data: 'set',
    kind: LOST,
    needsReads: true,
    n1: unacknowledged,
    n2: miscopies(0, acknowledgedOnly),
  },
  'a replica that duplicates': { data: 'list', kind: 'duplicated write', n2: miscopies(15, (log) => [log[0], ...log]) },
  'a replica that invents': {
    data: 'set',
    kind: 'unwritten value',
    n2: miscopies(15, (log) => [...log, { ...log[0], value: FOREIGN_VALUE }]),
  },
  'a replica that reorders': { data: 'list', kind: 'copies differ', n2: miscopies(15, swapped) },
  'a replica that skips a transfer': { data: 'accounts', kind: 'copies differ', n2: miscopies(15, withoutFirst) },
  'a replica that flaps between two orders': { data: 'list', kind: 'not settled', n2: flaps(2.5, swapped) },
  'a replica that flaps slowly': { data: 'list', kind: 'not settled', n2: flaps(20, swapped) },
};

module.exports = { HARMS };
