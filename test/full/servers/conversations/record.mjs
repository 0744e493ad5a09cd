// Says what stands in the files to a real server that listens at a port of this machine, each time on a new connection,
// and writes its answers behind:  node record.mjs PORT FILE.case …
//
//   $ said       with \r, \n and \xNN for what cannot be typed
//   > answered   the same; `(closed)` when the server hung up
//
// nats.case is of nats-server 2.9.10, mqtt.case of mosquitto 2.0.11 with `allow_anonymous true`.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';

const QUIET_MS = 60;

const bytesOf = (line) =>
  Buffer.from(
    line.replace(/\\(?:x([0-9a-f]{2})|(.))/g, (_all, code, sign) =>
      code === undefined ? ({ r: '\r', n: '\n' }[sign] ?? sign) : String.fromCharCode(parseInt(code, 16)),
    ),
    'latin1',
  );
const shown = (text) =>
  text.replace(
    /[^ -[\]-~]/g,
    (sign) => ({ '\r': '\\r', '\n': '\\n' })[sign] ?? `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );

async function ask(port, line) {
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  let [text, isClosed] = ['', false];
  socket
    .setEncoding('latin1')
    .on('data', (piece) => {
      text += piece;
    })
    .on('end', () => {
      isClosed = true;
    })
    .on('error', () => {
      isClosed = true;
    });
  socket.write(bytesOf(line));
  await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
  socket.destroy();
  return shown(text) + (isClosed ? '(closed)' : '');
}

const [port, ...files] = process.argv.slice(2);
for (const file of files) {
  const lines = [];
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    if (line.startsWith('#')) lines.push(line);
    if (line.startsWith('$ ')) lines.push(line, `> ${await ask(Number(port), line.slice(2))}`);
  }
  writeFileSync(file, `${lines.join('\n')}\n`);
}
