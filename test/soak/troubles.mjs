// What else happens to a live lab while clients are at it: faults that come and go, requests that are none, clients
// that hang up in the middle of a word. Answers do not matter; the lab has to outlive them, and to live them again.

import { createConnection } from 'node:net';

/** An engine that was killed ends its containers before it answers again: the host whose clock is read is spared. */
const FAULTS = [
  '{ loss: 30% }',
  '{ delay: 200ms, from: host1 }',
  '{ partition: [[host1], [host2]] }',
  '{ duplicate: 20% }',
  '{ reorder: 20%, by: 50ms }',
  '{ corrupt: 5% }',
  '{ pause: [host2] }',
  '{ kill-engine: [host2] }',
  '{ power-loss: [host2] }',
  '{ link-down: eth0, from: host2 }',
];

/** Rules of all those faults, read as a scenario's. */
export function readFaults(readScenario, hosts) {
  const steps = FAULTS.map((fault) => `  - fault: ${fault}`).join('\n');
  return readScenario('faults', `name: faults\nhosts: ${hosts}\nsteps:\n${steps}\n`).steps.map(({ rules }) => rules);
}

/** One line to the control socket of a lab; its answer. */
export function order(path, what) {
  return new Promise((resolve) => {
    const line = createConnection(path, () => line.write(`${JSON.stringify(what)}\n`));
    let text = '';
    line
      .on('data', (bytes) => {
        text += bytes;
      })
      .on('error', () => undefined)
      .on('close', () => resolve(text));
  });
}

const json = (path, body) =>
  `POST ${path} HTTP/1.1\r\nHost: d\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(
    body,
  )}\r\n\r\n${body}`;

const ODD = [
  () => 'GET / HTTP/1.1\r\n\r\n',
  () => 'nonsense\r\n\r\n',
  () => Buffer.from([0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00]),
  () => 'GET /v1.41/containers/json?filters=%7Bnot HTTP/1.1\r\nHost: d\r\n\r\n',
  () => 'GET /v9.99/info HTTP/1.1\r\nHost: d\r\n\r\n',
  () => 'GET /v1.41/containers/%FF%00/json HTTP/1.1\r\nHost: d\r\n\r\n',
  () => `GET /v1.41/info HTTP/1.1\r\nHost: d\r\nX-Long: ${'x'.repeat(100_000)}\r\n\r\n`,
  () => json('/v1.41/containers/create', '{"Image":'),
  () => json('/v1.41/containers/create', '{"Image":5,"Cmd":{"a":[]}}'),
  () => json('/v1.41/containers/create?name=a%20b', '{"Image":"busybox"}'),
  () => json('/v1.41/networks/create', '[]'),
  () => json('/v1.41/exec/none/start', 'null'),
  () => 'POST /v1.41/build HTTP/1.1\r\nHost: d\r\nContent-Length: 512\r\n\r\nno archive',
  () => 'PUT /v1.41/containers/a/archive?path=/ HTTP/1.1\r\nHost: d\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n',
  () => 'GET /v1.41/events HTTP/1.1\r\nHost: d\r\n\r\nGET /v1.41/info HTTP/1.1\r\n',
];

/** Sends one request that is none, reads for a moment, and hangs up. */
export function sendOdd(path, chance) {
  return new Promise((resolve) => {
    const line = createConnection(path, () => {
      line.write(ODD[chance(ODD.length)]());
      setTimeout(() => line.destroy(), chance(100));
    });
    line
      .on('error', () => undefined)
      .on('close', resolve)
      .resume();
  });
}
