// Sends requests over one connection, with pauses of 4 to 7 seconds. It names a connection that was reset in its next
// request, because only the server knows whether a fault did that.

const { Agent, get } = require('node:http');

const agent = new Agent({ keepAlive: true });
let resetPort = 0;

function poll() {
  let port;
  const request = get(`http://server/${resetPort}`, { agent, signal: AbortSignal.timeout(10_000) }, (response) => {
    response.resume();
    console.log('request done');
  });
  request.on('socket', (socket) => {
    port = socket.localPort;
  });
  request.on('error', ({ code }) => {
    if (code === 'ECONNRESET' && request.reusedSocket) resetPort = port;
  });
  request.on('close', () => setTimeout(poll, 4000 + 3000 * Math.random()));
}

poll();
