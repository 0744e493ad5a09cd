// Sound workloads for a durable Redis, and the slips that authors make in them.

const CLI = 'redis-cli -h db';
const SESSION = { session: CLI, add: 'sadd s $value', read: 'smembers s' };
const LISTS = {
  begin: 'multi',
  append: 'rpush $key $value',
  read: 'lrange $key 0 -1',
  commit: 'exec',
  pipelined: true,
};

export const SOUND = {
  'set': { add: `${CLI} sadd s $value`, read: `${CLI} smembers s` },
  'list': { append: `${CLI} rpush s $value`, read: `${CLI} lrange s 0 -1` },
  'register': { write: `${CLI} set s $value`, read: `${CLI} get s` },
  'counter': { increment: `${CLI} incr s`, read: `${CLI} get s` },
  'bank': {
    keys: 2,
    session: CLI,
    transfer: 'multi\nhincrby bank $from -$amount\nhincrby bank $to $amount\nexec',
    read: 'hvals bank',
  },
  'queue': { enqueue: `${CLI} rpush s $value`, dequeue: `${CLI} lpop s` },
  'lock': { acquire: { run: `${CLI} setnx s $value`, declined: '/^0$/' }, release: `${CLI} del s` },
  'transaction': { session: `${CLI} --json`, rate: '10/s', transactions: LISTS },
  'session': SESSION,
  'list of servers': { add: { client: 'redis://box,db/3' }, read: { client: 'valkey://db:6379/3?timeout=5' } },
};

const { set, list, register, counter, bank, queue, lock, transaction } = SOUND;

/** `shows` is a part of the result. With `needsCalibration`, the clients' work alone cannot reveal the slip. */
export const SLIPS: Record<string, { keys: object; shows: string; needsCalibration?: true }> = {
  'a read of another key': { keys: { ...set, read: `${CLI} smembers t` }, shows: 'smembers t`, got ``' },
  'a read of the first value only': { keys: { ...list, read: `${CLI} lrange s 0 0` }, shows: '1`, and took it for [' },
  'numbered rows': { keys: { ...set, read: `${CLI} --no-raw smembers s` }, shows: '1) "1' },
  'an error in other words': { keys: { ...set, add: 'echo "$value: Tabelle fehlt"' }, shows: 'Tabelle fehlt' },
  'an error that only a fault brings': {
    keys: { ...set, add: `echo $value >/tmp/spool; ${set.add} 2>/dev/null || echo not stored` },
    shows: 'got `not stored`',
  },
  'a missing commit': { keys: { ...set, add: `printf 'multi\\nsadd s $value\\n' | ${CLI}` }, shows: 'QUEUED' },
  'a session whose answers have several lines': {
    keys: { ...SESSION, session: `timeout 600 ${CLI}` },
    shows: '"echo"',
  },
  'a value with a prefix': { keys: { ...register, write: `${CLI} set s v$value` }, shows: 'took it for "v' },
  'a wrong place of the value': {
    keys: { ...register, read: { run: register.read, value: '/v=(.*)/' } },
    shows: 'took it for nothing',
  },
  'a counter that is set': { keys: { ...counter, increment: `${CLI} set s 1` }, shows: 'took it for 1' },
  'another database': { keys: { add: { client: 'redis://db/1' }, read: { client: 'redis://db/2' } }, shows: '`[]`' },
  'a dequeue from another queue': { keys: { ...queue, dequeue: `${CLI} lpop t` }, shows: 'lpop t' },
  'a refusal that counts as a lock': {
    keys: { ...lock, acquire: { ...lock.acquire, declined: 'nil' } },
    shows: 'setnx',
  },
  'an append to another list': {
    keys: { ...transaction, transactions: { ...LISTS, append: 'rpush l$key $value' } },
    shows: 'lrange',
  },
  "a server's id in place of the value": {
    keys: { ...list, read: `seq $(${CLI} llen s)` },
    shows: '[1, 2, 3]',
    needsCalibration: true,
  },
  'a step of two': {
    keys: { ...counter, increment: `${CLI} incrby s 2` },
    shows: 'returned 6',
    needsCalibration: true,
  },
  'a cas that never matches': {
    keys: { ...register, cas: { run: 'echo $old $value no', declined: 'no' } },
    shows: 'no cas succeeded',
    needsCalibration: true,
  },
  'a transfer in another table': {
    keys: { ...bank, transfer: bank.transfer.replaceAll('bank', 'other') },
    shows: 'changed no balance',
    needsCalibration: true,
  },
  'a dequeue that only looks': {
    keys: { ...queue, dequeue: `${CLI} lindex s 0` },
    shows: 'must remove',
    needsCalibration: true,
  },
  'a release of another lock': {
    keys: { ...lock, release: `${CLI} del t` },
    shows: 'after the first release',
    needsCalibration: true,
  },
};
