// The lab's side of its control socket.

import { createServer, type Server } from 'node:net';
import { createInterface } from 'node:readline';
import type { ControlAnswer, ControlRequest } from './control.js';

export function serveControl(path: string,
  carryOut: (request: ControlRequest) => Promise<ControlAnswer>): Promise<Server> {
  const server = createServer((connection) => {
    const lines = createInterface({ input: connection });
    // Who asked may be gone before the answer is there. The reader of lines is told of that as well, and nobody else
    // may die of it.
    for (const end of [connection, lines]) end.on('error', () => connection.destroy());
    lines.on('line', (line) => {
      let request: ControlRequest;
      try {
        request = JSON.parse(line) as ControlRequest;
      } catch {
        connection.end(`${JSON.stringify({ ok: false, text: 'invalid request' })}\n`);
        return;
      }
      carryOut(request).catch((error: Error): ControlAnswer => ({ ok: false, text: error.message }))
        .then((answer) => connection.end(`${JSON.stringify(answer)}\n`));
    });
  });
  const mask = process.umask(0o117);
  try {
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(path, () => resolve(server));
    });
  } finally {
    process.umask(mask);
  }
}
