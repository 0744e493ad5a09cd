// Feeds with opaque positions, as server-sent events and as pages of JSON. A feed's name lists its bugs.

const { randomUUID } = require('node:crypto');
const { createServer } = require('node:http');

const feeds = new Map();

createServer((request, response) => {
  const [, name, action, argument = request.headers['last-event-id']] = request.url.split('/');
  if (!feeds.has(name)) feeds.set(name, { log: [], oldest: 0, readers: new Set() });
  const feed = feeds.get(name);
  const { log, readers } = feed;
  const index = log.findIndex(({ id }) => id === argument);
  const send = (event) => response.write(`id: ${event.id}\ndata: ${JSON.stringify(event)}\n\ndata: ping\n\n`);
  if (action === 'publish' || action === 'delete') {
    log.push({ id: randomUUID(), key: `k${argument}`, ...(action === 'publish' && { value: argument }) });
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
