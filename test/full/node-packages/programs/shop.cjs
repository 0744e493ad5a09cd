// A small shop as many are written: Express, sessions in Redis, orders in PostgreSQL, mails by a queue, news by a
// socket.
const assert = require('node:assert/strict');
const { once } = require('node:events');
const { Queue, QueueEvents, Worker } = require('bullmq');
const express = require('express');
const session = require('express-session');
const jwt = require('jsonwebtoken');
const { Pool } = require('pg');
const pino = require('pino');
const { createClient } = require('redis');
const { Server } = require('socket.io');
const { io } = require('socket.io-client');
const { z } = require('zod');
const check = require('./check.cjs');

const log = pino({
  base: null,
  timestamp: false,
  transport: { target: 'pino/file', options: { destination: '/tmp/log' } },
});
const order = z.object({ what: z.string().min(2), count: z.coerce.number().int() });
const connection = { host: 'redis' };

async function start() {
  const { RedisStore } = await import('connect-redis');
  const redis = await createClient({ url: 'redis://redis' }).connect();
  const pool = new Pool({ connectionString: 'postgres://app:secret@db/shop' });
  await pool.query('create table orders (id serial primary key, what text, count int)');
  const mails = new Queue('mails', { connection });
  const app = express();
  app.use(
    express.json(),
    session({ store: new RedisStore({ client: redis }), secret: 'any', resave: false, saveUninitialized: false }),
  );
  app.post('/orders', async (request, response) => {
    const { what, count } = order.parse(request.body);
    request.session.orders = (request.session.orders ?? 0) + 1;
    const { rows } = await pool.query('insert into orders (what, count) values ($1, $2) returning *', [what, count]);
    await mails.add('thanks', rows[0], { delay: 60_000 });
    log.info(rows[0], 'ordered');
    response.status(201).json({ ...rows[0], orders: request.session.orders });
  });
  app.use((error, _request, response, next) => {
    if (response.headersSent) next(error);
    else response.status(400).json({ name: error.name });
  });
  const server = app.listen(3000);
  await once(server, 'listening');
  return new Server(server);
}

const post = (body, headers = {}) =>
  fetch('http://localhost:3000/orders', {
    method: 'POST',
    body: JSON.stringify(body),
    headers: { 'content-type': 'application/json', ...headers },
  });
let news;

check({
  'the shop starts': async () => {
    news = await start();
  },
  'express, pg, zod and a session in Redis': async () => {
    const first = await post({ what: 'tea', count: '2' });
    assert.deepEqual(await first.json(), { id: 1, what: 'tea', count: 2, orders: 1 });
    const [cookie] = first.headers.get('set-cookie').split(';');
    assert.equal((await (await post({ what: 'milk', count: 1 }, { cookie })).json()).orders, 2);
    assert.equal((await post({ what: '' })).status, 400);
  },
  'bullmq: a job that waits a minute': async () => {
    const events = new QueueEvents('mails', { connection });
    const worker = new Worker('mails', async ({ data }) => data.what, { connection });
    const [{ returnvalue }] = await once(events, 'completed');
    assert.equal(returnvalue, 'tea');
    await worker.close();
  },
  'socket.io': async () => {
    news.on('connection', (socket) => socket.on('ask', (text, answer) => answer(`${text}!`)));
    assert.equal(await io('http://localhost:3000').emitWithAck('ask', 'news'), 'news!');
  },
  'jsonwebtoken': () => assert.equal(jwt.verify(jwt.sign({ a: 1 }, 'word', { expiresIn: '1h' }), 'word').a, 1),
  'pino: a transport in a thread of its own': async () => {
    await new Promise((done) => {
      log.flush(done);
    });
    assert.equal(
      require('node:fs').readFileSync('/tmp/log', 'utf8').split('\n')[0],
      '{"level":30,"id":1,"what":"tea","count":2,"msg":"ordered"}',
    );
  },
});
