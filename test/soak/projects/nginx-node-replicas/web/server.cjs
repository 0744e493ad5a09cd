const { createServer } = require('node:http');
const { connect } = require('node:net');
const { hostname } = require('node:os');

createServer((_, response) => {
  const redis = connect({ host: 'redis', port: 6379, timeout: 500 });
  redis.write('INCR visits\r\n');
  redis.on('timeout', () => redis.destroy()).on('error', (error) => console.error(error.message));
  redis.on('data', (reply) => {
    response.end(`${hostname()}: ${reply}`);
    redis.destroy();
  });
  redis.on('close', () => response.writableEnded || response.writeHead(503).end());
}).listen(5000);
