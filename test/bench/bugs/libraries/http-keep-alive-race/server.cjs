// Closes idle connections after five seconds, or, in the fixed version, later than its client.

const { createServer } = require('node:http');
const { always } = require('netreel/assert');

const closedAsIdle = new Set();
const keepAliveTimeout = process.env.VERSION === 'old' ? 5000 : 600_000;

createServer({ keepAliveTimeout }, (request, response) => {
  always(!closedAsIdle.has(Number(request.url.slice(1))), 'closing an idle connection fails no request');
  response.end();
})
  .on('timeout', (socket) => {
    closedAsIdle.add(socket.remotePort);
    socket.destroy();
  })
  .listen(80);
