// A connection that reads into buffers of the program's own.
const { connect, createServer } = require('node:net');

const buffers = [Buffer.alloc(4), Buffer.alloc(6)];
let turn = 0;
const pieces = [];
const server = createServer((socket) => socket.end('some words for small buffers'));
server.listen(0, '127.0.0.1', () => {
  const socket = connect({
    port: server.address().port,
    host: '127.0.0.1',
    onread: {
      buffer: () => buffers[turn++ % 2],
      callback: (size, buffer) => {
        pieces.push(buffer.toString('utf8', 0, size));
      },
    },
  });
  socket.on('end', () => {
    console.log(pieces);
    console.log(pieces.join(''), socket.bytesRead);
    server.close();
  });
});
