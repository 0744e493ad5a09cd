// Calls between the programs of a system, as JSON lines over TCP, and the HTTP server for its clients.

const net = require('node:net');

const PORT = 7000;

/** An answer that says that the request had no effect. */
class Refusal extends Error {}

function readMessages(socket, take) {
  let buffered = '';
  socket
    .setNoDelay()
    .setEncoding('utf8')
    .on('error', () => {});
  socket.on('data', (text) => {
    buffered += text;
    for (let end; (end = buffered.indexOf('\n')) >= 0; buffered = buffered.slice(end + 1)) {
      take(JSON.parse(buffered.slice(0, end)));
    }
  });
}

/** Answers calls with the function of that name. */
function answerCalls(methods) {
  net
    .createServer((socket) =>
      readMessages(socket, async ([number, method, argument]) => {
        const [result, error] = await Promise.resolve(argument)
          .then(methods[method])
          .then(
            (value) => [value],
            ({ message }) => [null, message],
          );
        socket.write(`${JSON.stringify([number, result, error])}\n`);
      }),
    )
    .listen(PORT);
}

const connections = new Map();

function connect(host) {
  const connection = { socket: net.connect(PORT, host), open: new Map(), calls: 0 };
  readMessages(connection.socket, ([number, result, error]) => connection.open.get(number)?.(result, error));
  connection.socket.on('close', () => {
    connections.delete(host);
    for (const settle of connection.open.values()) settle(null, `no answer from ${host}`);
  });
  connections.set(host, connection);
  return connection;
}

/** Sends the call once. A time-out closes the connection, and the call may still take effect. */
function call(host, method, argument, timeoutMs) {
  const connection = connections.get(host) ?? connect(host);
  const number = connection.calls++;
  connection.socket.write(`${JSON.stringify([number, method, argument])}\n`);
  const timer = setTimeout(() => connection.socket.destroy(), timeoutMs);
  return new Promise((resolve, reject) =>
    connection.open.set(number, (result, error) => {
      clearTimeout(timer);
      connection.open.delete(number);
      if (error === null) resolve(result);
      else reject(new Error(error));
    }),
  );
}

/**
 * Serves `METHOD /name/argument` on port 80 with the route `METHOD /name`. A refusal is 503, another error 500.
 * Requests have no body, so `node:http` is not needed, and a run is cheaper without it.
 */
function serveHttp(routes) {
  net
    .createServer((socket) => {
      let head = '';
      socket
        .on('error', () => {})
        .on('data', async (bytes) => {
          head += bytes;
          if (!head.endsWith('\r\n\r\n')) return;
          const [method, path] = head.split(' ', 2);
          const [, name, ...rest] = path.split('/');
          const [status, body] = await Promise.resolve()
            .then(() => routes[`${method} /${name}`](...rest))
            .then(
              (value) => ['200 OK', JSON.stringify(value)],
              (error) => [
                error instanceof Refusal ? '503 Service Unavailable' : '500 Internal Server Error',
                error.message,
              ],
            );
          socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
        });
    })
    .listen(80);
}

const sleep = (ms) =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
  });

module.exports = { Refusal, answerCalls, call, serveHttp, sleep };
