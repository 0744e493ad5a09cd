// Each request reads Redis, asks for a price over a pool of connections, and joins a batch that a timer sends.
// The API logs each call that it makes, with its latency by its own clock.

import { Agent, createServer, get } from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const { POOL = 50, BATCH_MS = 5, PAUSE_MS = 0, FRESH } = process.env;
const prices = new Agent({ keepAlive: FRESH === undefined, maxSockets: Number(POOL) });
const audits = new Agent({ keepAlive: true });
const log = (route, since, result) => console.log(JSON.stringify([route, performance.now() - since, result]));

function fetched(agent, host, path) {
  const route = `GET ${path.replace(/\d+/, '*')}`;
  return new Promise((resolve) => {
    let since = performance.now();
    const end = (result) => resolve(log(route, since, result) ?? result);
    get({ agent, host, path }, (answer) => answer.resume().on('end', () => end(String(answer.statusCode))))
      .on('socket', (socket) => (socket.connecting ? socket.once('lookup', begin) : begin()))
      .on('error', ({ code }) => end(code));
    function begin() {
      since = performance.now();
    }
  });
}

const replies = [];
const redis = connect(6379, 'cache').on('data', (data) => {
  for (const _ of `${data}`.matchAll(/\n/g)) replies.shift()();
});

function count() {
  const since = performance.now();
  redis.write('*2\r\n$4\r\nINCR\r\n$4\r\nhits\r\n');
  return new Promise((resolve) => replies.push(() => resolve(log('INCR', since, 'ok'))));
}

let batch;
function audit() {
  batch ??= sleep(Number(BATCH_MS)).then(() => {
    batch = undefined;
    return fetched(audits, 'audit', '/audit');
  });
  return batch;
}

let requests = 0;
createServer(async (request, answer) => {
  await count();
  if (PAUSE_MS > 0) await sleep(Number(PAUSE_MS));
  const result = await fetched(prices, 'pricing', `/prices/${++requests}`);
  await audit();
  answer.writeHead(result === '200' ? 200 : 502).end();
}).listen(80);
