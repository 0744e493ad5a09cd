// Corners of Node.js that services and their libraries rely on.
const { spawn } = require('node:child_process');
const dgram = require('node:dgram');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const vm = require('node:vm');

const host = '127.0.0.1';
const isNow = (ms) => Math.abs(ms - Date.now()) < 600_000;

const CASES = {
  timeOrigin: () => isNow(performance.timeOrigin + performance.now()),
  async contexts() {
    const sandbox = { Date: 'mine', Math, outer: async (n) => n + 1 };
    const counted = '(async () => { let n = 0; while (n < 9) n = await outer(n); return Date + n; })()';
    return [
      isNow(vm.runInNewContext('Date.now()')),
      await vm.runInNewContext(counted, sandbox),
      Object.keys(sandbox).sort(),
    ];
  },
  async requestTimeout() {
    const server = http.createServer({ headersTimeout: 300, requestTimeout: 300, connectionsCheckingInterval: 100 });
    await once(server.listen(0, host).unref(), 'listening');
    const socket = net.connect(server.address().port, host).setTimeout(20_000, () => socket.destroy());
    socket.write('GET / HTTP/1.1\r\n');
    return text(socket);
  },
  async outputToFile() {
    const file = `${__dirname}/output`;
    const descriptor = fs.openSync(file, 'w');
    const child = spawn('echo', ['hello'], { stdio: ['ignore', descriptor, descriptor] });
    fs.closeSync(descriptor);
    await once(child, 'exit');
    return fs.readFileSync(file, 'utf8');
  },
  missingFolder: () => once(spawn('true', { cwd: '/no/such/folder' }), 'exit').catch(({ code }) => code),
  async lateInput() {
    const child = spawn(process.execPath, ['-e', 'fs.read(0, (error, count) => console.log(error, count))']);
    await sleep(10);
    child.stdin.write('late');
    return text(child.stdout);
  },
  async udp() {
    const socket = dgram.createSocket('udp4').unref();
    await once(socket.bind(0, host), 'listening');
    return socket.address().address;
  },
  transfer() {
    const buffer = new ArrayBuffer(8);
    return [structuredClone(buffer, { transfer: [buffer] }).byteLength, buffer.byteLength];
  },
};

(async () => {
  for (const [name, action] of Object.entries(CASES)) console.log(name, await action());
})();
