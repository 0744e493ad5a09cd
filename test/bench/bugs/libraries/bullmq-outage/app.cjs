// Queues a job every two seconds, and works on it.

const { Queue, Worker } = require(process.env.VERSION);

const options = { connection: { host: 'server', keepAlive: 5000 } };
const report = (error) => console.error(error.message);

const queue = new Queue('invoices', options).on('error', report);
new Worker('invoices', async ({ id }) => console.log(`job ${id} done`), options).on('error', report);
setInterval(() => queue.add('print', {}, { removeOnComplete: true }).catch(report), 2000);
