// Calls a gRPC server every two seconds, at a published port.

const { Client, credentials } = require(process.env.VERSION);

const client = new Client('192.168.65.12:5000', credentials.createInsecure());
const report = (error) => console.log(error?.message ?? 'call done');
setInterval(
  () => client.makeUnaryRequest('/Clock/Read', Buffer.from, String, 'utc', { deadline: Date.now() + 1500 }, report),
  2000,
);
