// Counts visits in Redis, over one connection. When that connection ends, the program exits, and leaves it to Docker to
// start it again.

const http = require('node:http');
const net = require('node:net');
const readline = require('node:readline');

const redis = net.connect(6379, process.env.REDIS_HOST);
const waiting = [];

readline.createInterface({ input: redis }).on('line', (reply) => waiting.shift()(reply));
redis.on('close', () => {
  console.error('lost the connection to Redis');
  process.exit(1);
});

http.createServer((request, response) => {
  redis.write('INCR visits\r\n');
  waiting.push((reply) => {
    if (reply.startsWith(':')) response.end(`You are visitor ${reply.slice(1)}\n`);
    else response.writeHead(503).end(`${reply}\n`);
  });
}).listen(3000);
