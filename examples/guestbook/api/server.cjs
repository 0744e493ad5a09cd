// A page with a form. Its entries are a list in Redis.

const http = require('node:http');
const net = require('node:net');
const { text } = require('node:stream/consumers');

const FORM = '<form method="post"><input name="message"> <button>Sign</button></form>';

http
  .createServer((request, response) => {
    answer(request, response).catch((error) => {
      console.error(error.message);
      response.writeHead(503).end();
    });
  })
  .listen(3000);
process.on('SIGTERM', () => process.exit());

async function answer(request, response) {
  if (request.url !== '/') return response.writeHead(404).end();
  if (request.method === 'POST') {
    const message = new URLSearchParams(await text(request)).get('message') ?? '';
    // What this leaves is safe in HTML, and in a quoted argument of Redis.
    const escaped = message.replace(/[^\w .,-]/gu, (sign) => `&#${sign.codePointAt(0)};`);
    await redis(`LPUSH entries "<p>${escaped}</p>"`);
    return response.writeHead(303, { location: '/' }).end();
  }
  const entries = (await redis('LRANGE entries 0 -1')).match(/<p>.*/g) ?? [];
  return response.writeHead(200, { 'content-type': 'text/html' }).end(FORM + entries.join('\n'));
}

/** Sends one command over a connection of its own. */
async function redis(command) {
  const socket = net.connect(6379, process.env.REDIS_HOST);
  socket.setTimeout(1000, () => socket.destroy(new Error('Redis does not answer')));
  socket.write(`${command}\r\nQUIT\r\n`);
  const reply = await text(socket);
  if (reply.startsWith('-') || !reply.endsWith('+OK\r\n')) throw new Error(`Redis: ${reply}`);
  return reply;
}
