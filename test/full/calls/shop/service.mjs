// Answers each request after a timer, in chunks.

import { createServer } from 'node:http';

createServer((request, answer) => {
  setTimeout(() => answer.write('{"price":') && answer.end('7}'), Number(process.env.PAUSE_MS ?? 2));
}).listen(80);
