// worker_threads: messages, ports that move, shared memory, ends, and one thread that stands still for another.
const { once } = require('node:events');
const {
  BroadcastChannel,
  MessageChannel,
  Worker,
  isMainThread,
  parentPort,
  receiveMessageOnPort,
  threadId,
  workerData,
} = require('node:worker_threads');

const works = {
  echo: () =>
    parentPort.on('message', (message) => {
      if (message === 'enough') parentPort.close();
      else parentPort.postMessage({ heard: message, by: threadId, is: message instanceof Map });
    }),
  port: () => workerData.deep[0].port.postMessage('by a port of its own'),
  fails: () => {
    throw new TypeError('as asked');
  },
  exits: () => process.on('exit', (code) => console.log('exit', code)) && process.exit(7),
  endless: () => setInterval(() => {}, 1000),
  hears: () => {
    const channel = new BroadcastChannel('news');
    channel.onmessage = ({ data }) => {
      parentPort.postMessage(data);
      channel.close();
    };
    parentPort.postMessage('listens');
  },
  counts: () => {
    const words = new Int32Array(workerData.shared);
    setTimeout(() => {
      Atomics.add(words, 0, 5);
      Atomics.notify(words, 0);
    }, 10);
  },
  answers: () => {
    const words = new Int32Array(workerData.shared);
    const port = workerData.port;
    port.on('message', async (question) => {
      port.postMessage(await Promise.resolve(question * 2));
      Atomics.add(words, 1, 1);
      Atomics.notify(words, 1);
    });
    port.unref();
    parentPort.once('message', () => port.close());
  },
};

const start = (work, data = {}, transferList = []) =>
  new Worker(__filename, { transferList, workerData: { work, ...data } });

async function main() {
  const echo = start('echo');
  echo.postMessage(new Map([[1, { a: new Date(0) }]]));
  console.log(await once(echo, 'message'));
  echo.postMessage('enough');
  console.log('ended', await once(echo, 'exit'), echo.threadId);

  const { port1, port2 } = new MessageChannel();
  start('port', { deep: [{ port: port2 }] }, [port2]);
  console.log(await once(port1, 'message'));

  console.log(String(await once(start('fails'), 'error')));
  console.log(await once(start('exits'), 'exit'));
  const endless = start('endless');
  await once(endless, 'online');
  console.log(await endless.terminate());

  const hears = start('hears');
  await once(hears, 'message');
  const news = new BroadcastChannel('news');
  news.postMessage({ of: 'today' });
  console.log(await once(hears, 'message'));
  news.close();

  const shared = new SharedArrayBuffer(16);
  const words = new Int32Array(shared);
  start('counts', { shared });
  if (Atomics.waitAsync !== undefined) console.log(await Atomics.waitAsync(words, 0, 0).value, words[0]);

  const line = new MessageChannel();
  const answers = start('answers', { shared, port: line.port2 }, [line.port2]);
  for (const question of [1, 2, 3]) {
    const before = words[1];
    line.port1.postMessage(question);
    Atomics.wait(words, 1, before);
    console.log(receiveMessageOnPort(line.port1));
  }
  answers.postMessage('enough');
  console.log(Atomics.wait(words, 2, 0, 20), Atomics.wait(words, 2, 1));

  const buffer = new ArrayBuffer(8);
  const evaluated = new Worker(
    "require('worker_threads').parentPort.once('message', (m) => console.log(m.byteLength))",
    { eval: true },
  );
  evaluated.postMessage(buffer, [buffer]);
  console.log(buffer.byteLength, await once(evaluated, 'exit'));
}

if (isMainThread) void main();
else works[workerData.work]();
