// Stores orders, counts them, and has each one confirmed by mail through an outbox table. BUG plants a mistake.

const { always, sometimes } = require('netreel/assert');
const { Pool } = require('pg');
const { answerCalls, call, sleep } = require('../lib/calls.cjs');

const { BUG } = process.env;
const RELAY_PAUSE_MS = 2000;
const ENQUEUE = 'insert into outbox (order_id) values ($1)';

const pool = new Pool({
  host: 'db',
  user: 'postgres',
  max: 2,
  idleTimeoutMillis: 0,
  connectionTimeoutMillis: 2000,
  query_timeout: 3000,
  idle_in_transaction_session_timeout: 2000,
});
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

/** Returns the new order's id; undefined if the request was stored before. */
async function insertOrder(client, { requestKey, item }) {
  const inserted = await client.query(
    'insert into orders (request_key, item) values ($1, $2) on conflict (request_key) do nothing returning id',
    [BUG === 'retry-without-key' ? null : requestKey, item],
  );
  sometimes(inserted.rowCount === 0, 'a request arrives twice');
  if (inserted.rowCount === 0) return undefined;
  const [{ id }] = inserted.rows;
  const counted = await client.query(`select orders from statistics${BUG === 'lost-update' ? '' : ' for update'}`);
  await client.query('update statistics set orders = $1', [counted.rows[0].orders + 1]);
  if (BUG !== 'dual-write') await client.query(ENQUEUE, [id]);
  return id;
}

async function order(request) {
  const client = await pool.connect();
  let isBroken = true;
  try {
    await client.query('begin');
    const id = await insertOrder(client, request);
    await client.query('commit');
    if (BUG === 'dual-write' && id !== undefined) await client.query(ENQUEUE, [id]);
    isBroken = false;
  } finally {
    client.release(isBroken);
  }
}

/** Sends what the outbox holds, at least once. */
async function relay() {
  const unsent = await pool.query('select id, item from outbox join orders on id = order_id where not is_sent');
  for (const mail of unsent.rows) {
    const markSent = () => pool.query('update outbox set is_sent = true where order_id = $1', [mail.id]);
    if (BUG === 'mark-before-send') await markSent();
    await call('shop', 'mail', mail, 2000);
    if (BUG !== 'mark-before-send') await markSent();
  }
}

/** Empties the outbox, and checks the statistics. */
async function settle() {
  await relay();
  const {
    rows: [counts],
  } = await pool.query('select orders, (select count(*)::int from orders) as n from statistics');
  always(counts.orders === counts.n, 'the statistics count every order', counts);
}

async function keepRelaying() {
  for (;;) {
    await sleep(RELAY_PAUSE_MS * (0.5 + Math.random()));
    await relay().catch((error) => console.log(`the relay waits: ${error.message}`));
  }
}

answerCalls({ order, settle });
keepRelaying();
