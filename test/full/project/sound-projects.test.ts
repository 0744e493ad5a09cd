// Projects that work on Docker pass an unedited init and drill.

import { temporaryFolder } from '../../support/command.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();

const LIMITED_SERVER = `let count = 0;
require('node:http')
  .createServer((_, response) => response.writeHead(++count > 100 ? 429 : 200).end('hello'))
  .listen(80);
process.on('SIGTERM', () => process.exit(0));`;

it('a server that limits its requests, beside a job that its restart policy repeats', async () => {
  const services = {
    web: {
      image: 'node:22',
      command: 'node /app/server.js',
      restart: 'always',
      ports: ['8080:80'],
      volumes: ['./server.js:/app/server.js:ro'],
    },
    job: { image: 'busybox', command: 'sleep 3', restart: 'always' },
  };
  const folder = new ProjectFolder(top, { 'compose.yaml': JSON.stringify({ services }), 'server.js': LIMITED_SERVER });
  const { stdout, stderr } = await folder.netreel('init --images simulated --no-visit');
  expect(stdout + stderr).toContain('web limits the rate of requests');
  const drill = await folder.netreel('drill --quick --parallel 1 --record none');
  expect(drill).toMatchObject({ status: 0, stdout: expect.not.stringContaining('job ended too') });
});
