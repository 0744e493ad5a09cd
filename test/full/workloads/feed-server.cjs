// Feeds as server-sent events and as pages of JSON. A feed's name lists its bugs and its manners.

const { randomUUID } = require('node:crypto');
const { createServer } = require('node:http');

const feeds = new Map();

/** What follows each event, by a part of the feed's name. */
const TRAILERS = {
  beats: ({ value }) => `event: heartbeat\ndata: ${JSON.stringify({ value })}\n\n`,
  receipts: ({ id, value }) => `event: receipt\nid: ${id}\ndata: ${JSON.stringify({ value })}\n\n`,
  resets: () => 'id\n\n',
  floods: ({ value }) => (value === '110' ? `data: ${'x'.repeat(1_200_000)}\n\n` : ''),
};

createServer((request, response) => {
  const [, name, action, argument = request.headers['last-event-id']] = request.url.split('/');
  if (!feeds.has(name)) feeds.set(name, { log: [], oldest: 0, readers: new Set() });
  const feed = feeds.get(name);
  const { log, readers } = feed;
  const index = log.findIndex(({ id }) => id === argument);
  const trailerOf = TRAILERS[name] ?? (() => 'data: ping\n\n');
  // An id may come in a block of its own, and the next event inherits it.
  const separator = name === 'beats' ? '\n\n' : '\n';
  const send = (event) =>
    response.write(`id: ${event.id}${separator}data: ${JSON.stringify(event)}\n\n${trailerOf(event)}`);
  if (action === 'publish' || action === 'delete') {
    const id = name === 'beats' ? String(log.length) : randomUUID();
    log.push({ id, key: `k${argument}`, ...(action === 'publish' && { value: argument }) });
    if (!name.includes('drops') || log.length % 9 > 0) for (const reader of readers) reader(log.at(-1));
    response.end();
  } else if (action === 'trim') {
    feed.oldest = Math.max(feed.oldest, index);
    response.end();
  } else if (index >= 0 && index + 1 < feed.oldest) {
    response.writeHead(410).end();
  } else if (action === 'page') {
    response.end(JSON.stringify({ items: log.slice(index + 1, index + 6) }, null, 2));
  } else {
    response.writeHead(200, { 'Content-Type': 'text/event-stream' }).flushHeaders();
    if (index >= 0 && !name.includes('forgets'))
      for (const each of log.slice(name.includes('repeats') ? index : index + 1)) send(each);
    readers.add(send);
    response.on('close', () => readers.delete(send));
  }
}).listen(80);
