// A store over HTTP with registers, a list, accounts and a queue. BUG plants a mistake.
import { createServer } from 'node:http';

const { BUG, LEADER } = process.env;
const values = new Map();
const items = [];
const balances = { alice: 10, bob: 10, carol: 10 };
const queue = [];
const work = () =>
  new Promise((resolve) => {
    setTimeout(resolve, 2);
  });

const routes = {
  'GET kv': ({ key }) => (values.has(key) ? [200, { node: { value: values.get(key) } }] : [404, 'no such key']),
  async 'PUT kv'({ key, body }) {
    const { old, value } = JSON.parse(body);
    if (old !== undefined && values.get(key) !== old) return [412, 'another value'];
    if (BUG === 'cas-in-two-steps') await work();
    values.set(key, value);
    return [200, ''];
  },
  'GET items': () => [200, items.map((id) => ({ id: String(id) }))],
  'POST items': ({ body }) => {
    items.push(body);
    if (BUG === 'stored-twice' && items.length === 5) items.push(body);
    // The client must not conclude from an error that nothing was stored.
    return items.length % 4 === 0 ? [500, 'stored, and then failed'] : [201, ''];
  },
  'GET accounts': () => [200, balances],
  async 'POST accounts'({ body }) {
    const { from, to, amount } = JSON.parse(body);
    if (balances[from] < amount) return [409, 'insufficient funds'];
    balances[from] -= amount;
    if (BUG === 'transfer-in-two-steps') await work();
    balances[to] += amount;
    return [200, ''];
  },
  'POST queue': ({ body }) => [200, queue.push(Number(body))],
  'DELETE queue': () => [200, (BUG === 'last-in-first-out' ? queue.pop() : queue.shift()) ?? null],
};

createServer(async (request, response) => {
  if (LEADER !== undefined) return void response.writeHead(307, { location: `http://${LEADER}${request.url}` }).end();
  const [, kind, key] = request.url.split('/');
  let body = '';
  for await (const piece of request) body += piece;
  const [status, answer] = await routes[`${request.method} ${kind}`]({ key, body });
  response.writeHead(status).end(typeof answer === 'string' ? answer : JSON.stringify(answer));
}).listen(80);
