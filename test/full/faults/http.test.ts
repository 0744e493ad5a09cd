// Faults of HTTP at a server's socket.

import { FaultLab } from './lab.js';

/** The server logs what it has acted on. The client writes each argument, and prints what has come back. */
const PROGRAMS = {
  'server.js': `require('http').createServer((request, answer) => {
      let size = 0;
      request.on('data', (data) => { size += data.length; }).on('end', () => {
        console.log(request.url + (size ? ':' + size : ''));
        setTimeout(() => answer.write('<') && answer.end(request.url + '>'), request.url === '/late' ? 200 : 0);
      });
    }).listen(80);`,
  'client.js': `const socket = require('net').connect(80, '172.17.0.2');
    const head = (line, fields = '') => line + ' HTTP/1.1\\r\\nHost: x\\r\\n' + fields + '\\r\\n';
    const big = 'x'.repeat(3e6);
    const request = (path) => ({
      '/big': head('POST /big', 'Content-Length: 3000000\\r\\n') + big,
      '/chunks': head('POST /chunks', 'Transfer-Encoding: chunked\\r\\n')
        + '4\\r\\nGET \\r\\n2;a\\r\\n\\r\\n\\r\\n0\\r\\nA: b\\r\\n\\r\\n',
      '/expect': head('POST /expect', 'Expect: 100-continue\\r\\nContent-Length: 2\\r\\n'),
      '/head': head('HEAD /head'),
      '/close': head('GET /close', 'Connection: close\\r\\n'),
    })[path] ?? (path[0] === '/' ? head('GET ' + path) : path);
    let text = '';
    const end = (how) => {
      const found = [...text.matchAll(/HTTP\\/1.1 (\\d+)|(\\/\\w+)>/g)];
      console.log(found.map((each) => each[1] ?? each[2]).concat(how).join(' '));
      process.exit();
    };
    socket.on('data', (data) => { text += data; }).on('end', () => end('end')).on('error', ({ code }) => end(code));
    const writes = process.argv.slice(2);
    writes.forEach((each, place) => setTimeout(() => socket.write(each.split(',').map(request).join('')), 500 * place));
    setTimeout(end, 500 * writes.length + 500, []);`,
};

const lab = new FaultLab(1, 1, PROGRAMS);
const CLIENT = 'docker exec client node /client.js';
let linesBefore = 0;

function acted(): string {
  const lines = lab.type('docker logs server').split('\n').filter(Boolean);
  return lines.slice(linesBefore, (linesBefore = lines.length)).join(' ');
}

beforeAll(() => {
  lab.type('docker run -d --name server -v /server.js:/server.js node:26 node /server.js');
  lab.type('docker run -d --name client -v /client.js:/client.js node:26 sleep 9999');
});

it.each([
  ['http: 503, request: GET /b*', '/a /b?x=1 /c', '200 /a 503 200 /c', '/a /c'],
  ['http: 429, request: /b', '/late,/b,/c,/b', '200 /late 429 200 /c 429', '/late /c'],
  ['http: 503, request: /b', '/head,/b', '200 503', '/head'],
  ['http: 503, request: /b, slice: 3', '/a,/b,/c', '200 /a 503 200 /c', '/a /c'],
  ['http: 503, request: post', '/big,/chunks,/a', '503 503 200 /a', '/a'],
  ['http: 503, request: GET', '/big,/chunks,/a', '200 /big 200 /chunks 503', '/big:3000000 /chunks:6'],
  ['http: 503, request: POST', '/a /expect ab /a', '200 /a 100 503 200 /a', '/a /a'],
  ['http: 503, request: /close', '/a /close', '200 /a 503 end', '/a'],
  ['http: 503, times: 1', '/a,/b', '503 200 /b', '/b'],
  ['http: 503, port: 81', '/a', '200 /a', '/a'],
  ['http: 503, request: /b', `'GET /' "$(printf 'b HTTP/1.1\\r\\n\\r\\n,')"`, '503 end', ''],
  ['http: slow, by: 300ms, request: /b', '/a,/b,/c', '200 /a 200 /b 200 /c', '/a /b /c'],
  ['http: slow, by: 9s, request: /b', '/a,/b,/c', '200 /a', '/a'],
  ['http: lose-answer, request: /b', '/late,/b,/c', '200 /late ECONNRESET', '/late /b'],
  ['http: lose-answer', '/expect ab', '100 ECONNRESET', '/expect:2'],
  ['http: lose-answer', '/big', 'ECONNRESET', '/big:3000000'],
])('{ %s } with %s', (fault, writes, answers, requests) => {
  const lift = lab.fault(`${fault}, container: server`);
  const seen = [lab.type(`${CLIENT} ${writes}`), acted()];
  lift();
  lab.seconds(10);
  acted();
  expect(seen).toEqual([answers, requests]);
});

it('strikes a connection that was in the middle of a request when the fault began, and spares it afterwards', () => {
  lab.type(`${CLIENT} /expect GE,/late,/b /b /b /b > /tmp/out &`);
  lab.seconds(0.3);
  lab.fault('http: 503, request: /b, container: server, for: 1500ms');
  lab.seconds(4);
  expect(lab.type('cat /tmp/out')).toBe('100 200 /expect 200 /late 503 503 503 200 /b');
});

it('says which protocol it cannot read', () => {
  lab.fault('http: 503, container: server');
  lab.succeeds(`printf 'PRI * HTTP/2.0\\r\\n\\r\\n' | nc -w 1 172.17.0.2 80`);
  lab.succeeds(`printf '\\026\\003\\001' | nc -w 1 172.17.0.2 80`);
  expect(lab.caveats().map((line) => /no effect on connections of (\S+);/.exec(line)?.[1])).toEqual(['HTTP/2', 'TLS']);
});
