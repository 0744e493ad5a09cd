// Answers each request after a query of PostgreSQL and a job for the worker. It exits when it loses either server.

const http = require('node:http');
const net = require('node:net');

/** Returns a function that sends a request and waits for its answer. Each answer ends with a match of `end`. */
function connect(host, port, end) {
  const socket = net
    .connect(port, host)
    .setEncoding('latin1')
    .on('close', () => process.exit(1));
  const waiting = [];
  let received = '';
  socket.on('data', (text) => {
    const answers = (received + text).split(end);
    received = answers.pop();
    for (const answer of answers) waiting.shift()(answer);
  });
  return (request) =>
    new Promise((resolve) => {
      waiting.push(resolve);
      socket.write(request, 'latin1');
    });
}

/** A message of PostgreSQL's protocol, with fewer than 252 bytes. */
const message = (type, body) => `${type}\0\0\0${String.fromCharCode(body.length + 4)}${body}`;

const db = connect('db', 5432, 'Z\0\0\0\x05I');
const queue = connect('queue', 6379, '\r\n');

db(message('', '\0\x03\0\0user\0postgres\0\0')).then(() => {
  http
    .createServer(async (request, response) => {
      await db(message('Q', 'select count(*) from pg_class\0'));
      response.end(await queue('RPUSH jobs visit\r\n'));
    })
    .listen(3000);
});
