// A gRPC server that tells the time.

const { Server, ServerCredentials } = require('fixed');

const server = new Server();
server.register('/Clock/Read', (_call, answer) => answer(null, new Date().toISOString()), Buffer.from, String, 'unary');
server.bindAsync('0.0.0.0:5000', ServerCredentials.createInsecure(), () => server.start());
