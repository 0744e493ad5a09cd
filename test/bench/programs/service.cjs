// A service that is up and has nothing to do: it keeps connections to its neighbour, asks how that is every ten
// seconds, and beats every five; its pool looks after idle connections each second.
const http = require('node:http');

const agent = new http.Agent({ keepAlive: true, maxFreeSockets: 4 });
const idle = new Map();
let beats = 0;

http
  .createServer((request, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ path: request.url, beats, idle: idle.size }));
  })
  .listen(80);
setInterval(() => {
  beats++;
}, 5_000);
setInterval(() => {
  const now = Date.now();
  for (const [connection, since] of idle) if (now - since > 30_000) idle.delete(connection);
}, 1_000).unref();
setInterval(() => {
  http
    .get({ host: process.argv[2], path: '/health', agent }, (answer) => {
      if (answer.statusCode !== 200) throw new Error(`status ${answer.statusCode}`);
      answer.resume();
      idle.set(answer.socket, Date.now());
    })
    .on('error', (error) => console.error(error.code));
}, 10_000);
