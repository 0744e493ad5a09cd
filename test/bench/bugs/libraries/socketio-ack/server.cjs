// Acknowledges each draft.

const { Server } = require('socket.io');

new Server(80).on('connection', (socket) => socket.on('draft', (acknowledge) => acknowledge()));
