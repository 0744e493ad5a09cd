// Increments a counter in another service under a lease in Redis, with a fencing token. BUG plants a mistake.

const Redis = require('ioredis');
const { Refusal, call, serveHttp, sleep } = require('../lib/calls.cjs');

const { BUG } = process.env;
const LEASE_MS = 1000;
const WORK_MS = 100;
const ATTEMPTS = 6;

const ACQUIRE = `
  if not redis.call('set', 'lease', ARGV[1], 'PX', ARGV[2], 'NX') then return false end
  return redis.call('incr', 'token')`;
const RELEASE = 'return redis.call("get", "lease") == ARGV[1] and redis.call("del", "lease")';

const redis = new Redis({
  host: 'redis',
  connectTimeout: 2000,
  socketTimeout: 3000,
  retryStrategy: () => 500,
  maxRetriesPerRequest: null,
  enableOfflineQueue: false,
});
redis.on('error', () => {});

/** The fencing token; null while somebody else has the lease. */
async function acquire(holder) {
  if (BUG !== 'two-step-lock') return redis.eval(ACQUIRE, 0, holder, LEASE_MS);
  // After a reconnection the client repeats a command, so the lease may be this holder's already.
  const isOwn = (await redis.setnx('lease', holder)) === 1 || (await redis.get('lease')) === holder;
  if (!isOwn) return null;
  await redis.pexpire('lease', LEASE_MS);
  return redis.incr('token');
}

async function increment() {
  const holder = String(Math.random());
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const token = await acquire(holder);
    if (token === null) {
      await sleep(WORK_MS * (1 + 2 * Math.random()));
      continue;
    }
    try {
      const count = await call('counter', 'read', { token }, 2000);
      await sleep(WORK_MS);
      return await call('counter', 'write', { token, next: count + 1 }, 2000);
    } finally {
      redis.eval(RELEASE, 0, holder).catch(() => {});
    }
  }
  throw new Refusal('the lease is taken');
}

serveHttp({ 'POST /count': increment, 'GET /count': () => call('counter', 'peek', {}, 2000) });
