// Brokers, caches and calls from service to service.
const assert = require('node:assert/strict');
const { once } = require('node:events');
const { writeFileSync } = require('node:fs');
const check = require('./check.cjs');

async function socketServer(port) {
  const { createClient } = require('redis');
  const clients = await Promise.all([1, 2].map(() => createClient({ url: 'redis://redis' }).connect()));
  const server = new (require('socket.io').Server)(port, {
    adapter: require('@socket.io/redis-adapter').createAdapter(...clients),
  });
  server.on('connection', (socket) =>
    socket.on('say', (text, heard) => {
      socket.broadcast.emit('said', text);
      heard();
    }),
  );
}

check({
  'ioredis with a command in Lua': async () => {
    const redis = new (require('ioredis'))('redis://redis');
    redis.defineCommand('addTwo', { numberOfKeys: 1, lua: "return redis.call('INCRBY', KEYS[1], 2)" });
    assert.equal(await redis.addTwo('a'), 2);
    assert.deepEqual(await redis.pipeline().get('a').expire('a', 10).exec(), [
      [null, '2'],
      [null, 1],
    ]);
    redis.disconnect();
  },
  'socket.io over two servers and Redis': async () => {
    const { io } = require('socket.io-client');
    await Promise.all([4001, 4002].map(socketServer));
    const [one, two] = [4001, 4002].map((port) => io(`http://localhost:${port}`));
    await Promise.all([one, two].map((socket) => once(socket, 'connect')));
    await one.emitWithAck('say', 'hello');
    assert.deepEqual(await once(two, 'said'), ['hello']);
  },
  'nats with requests and JetStream': async () => {
    const { StringCodec, connect } = require('nats');
    const { decode, encode } = StringCodec();
    const nats = await connect({ servers: 'nats' });
    nats.subscribe('ask', { callback: (_error, message) => message.respond(encode(`${decode(message.data)}!`)) });
    assert.equal(decode((await nats.request('ask', encode('a'))).data), 'a!');
    const manager = await nats.jetstreamManager();
    await manager.streams.add({ name: 'all', subjects: ['all.*'] });
    await manager.consumers.add('all', { durable_name: 'me', ack_policy: 'explicit' });
    await nats.jetstream().publish('all.a', encode('kept'));
    assert.equal(decode((await (await nats.jetstream().consumers.get('all', 'me')).next()).data), 'kept');
    await nats.drain();
  },
  'mqtt': async () => {
    const client = await require('mqtt').connectAsync('mqtt://mqtt');
    await client.subscribeAsync('a/#', { qos: 1 });
    const heard = once(client, 'message');
    await client.publishAsync('a/b', 'now', { qos: 2 });
    assert.equal(String((await heard)[1]), 'now');
    await client.endAsync();
  },
  'a gRPC service': async () => {
    writeFileSync(
      '/tmp/a.proto',
      `syntax = "proto3"; message Text { string text = 1; }
      service Echo { rpc Say (Text) returns (Text); rpc Repeat (Text) returns (stream Text); }`,
    );
    const grpc = require('@grpc/grpc-js');
    const { Echo } = grpc.loadPackageDefinition(require('@grpc/proto-loader').loadSync('/tmp/a.proto'));
    const server = new grpc.Server();
    server.addService(Echo.service, {
      Say: ({ request }, done) => done(null, request),
      Repeat: (call) => {
        for (let n = 0; n < 3; n++) call.write(call.request);
        call.end();
      },
    });
    await new Promise((done) => {
      server.bindAsync('0.0.0.0:5000', grpc.ServerCredentials.createInsecure(), done);
    });
    const client = new Echo('localhost:5000', grpc.credentials.createInsecure());
    assert.deepEqual(
      await new Promise((done) => {
        client.Say({ text: 'a' }, (_error, answer) => done(answer));
      }),
      { text: 'a' },
    );
    assert.equal((await client.Repeat({ text: 'b' }).toArray()).length, 3);
  },
  'bullmq with jobs in processes and threads of their own': async () => {
    const { Queue, QueueEvents, Worker } = require('bullmq');
    const connection = { host: 'redis' };
    for (const useWorkerThreads of [false, true]) {
      const name = `sums-${useWorkerThreads}`;
      const events = new QueueEvents(name, { connection });
      await events.waitUntilReady();
      const worker = new Worker(name, `${__dirname}/job.cjs`, { connection, useWorkerThreads });
      const job = await new Queue(name, { connection }).add('sum', [1, 2, 3]);
      assert.equal(await job.waitUntilFinished(events), 6);
      await worker.close();
    }
  },
});
