// node:cluster with both scheduling policies, and handles passed between processes.
const cluster = require('node:cluster');
const dgram = require('node:dgram');
const { once } = require('node:events');
const http = require('node:http');
const net = require('node:net');
const { text } = require('node:stream/consumers');

const host = '127.0.0.1';
const get = async (port) => text((await once(http.get({ host, port, agent: false }), 'response'))[0]);

async function started(role) {
  const worker = cluster.fork({ ROLE: role });
  const [{ port }] = await once(worker, 'listening');
  return { worker, port };
}

async function primary() {
  const isShared = process.argv[2] === 'shared';
  cluster.schedulingPolicy = isShared ? cluster.SCHED_NONE : cluster.SCHED_RR;
  const { worker: first, port } = await started('http');
  const { worker: second, port: same } = await started('http');
  const answers = new Set();
  for (let count = 0; count < 6; count++) answers.add(await get(port));
  console.log(port === same, isShared ? answers.size > 0 : [...answers].sort());

  first.process.kill('SIGTERM');
  console.log((await Promise.all([once(first, 'exit'), once(first, 'disconnect')]))[0], await get(port));

  const own = net.createServer({ pauseOnConnect: true }, (socket) => second.send('yours', socket)).listen(0, host);
  await once(own, 'listening');
  console.log(await text(net.connect(own.address().port, host)));
  own.close();

  const udp = dgram.createSocket('udp4');
  udp.send('ping', (await started('udp')).port, host);
  console.log(String((await once(udp, 'message'))[0]));
  udp.close();

  cluster.disconnect();
  console.log(await once(second, 'exit'), second.exitedAfterDisconnect, await get(port).catch(({ code }) => code));
}

if (cluster.isPrimary) {
  primary();
} else if (process.env.ROLE === 'udp') {
  const socket = dgram.createSocket('udp4', (bytes, { port }) => socket.send(`${bytes} back`, port, host));
  socket.bind(0, host);
} else {
  http.createServer((_, response) => response.end(`worker ${cluster.worker.id}`)).listen(0, host);
  process.on('message', (message, socket) => socket.end(`${message}: ${socket.remoteAddress}`));
  // As shutdown hooks do: without a listener the signal has its default effect again.
  process.once('SIGTERM', () => process.kill(process.pid, 'SIGTERM'));
}
