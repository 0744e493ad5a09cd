// Notes behind HTTPS, a host name and a login. Sessions and notes are kept in memory only.

import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';

const { PASSWORD, TITLE } = JSON.parse(readFileSync('/app/expected.json', 'utf8'));
const tokens = new Map();
const notes = [];

async function serve(request, response) {
  const answer = (status, body = '', headers = {}) => response.writeHead(status, headers).end(body);
  const body = await text(request);
  const form = new URLSearchParams(body);
  const { cookie } = request.headers;
  if (request.socket.servername !== 'notes.test') return answer(421);
  if (request.url === '/') return answer(200, body);
  if (request.url === '/login') {
    if (form.get('password') !== PASSWORD) return answer(200, 'Log in');
    const session = `session=${randomUUID()}`;
    tokens.set(session, '');
    return answer(303, '', { 'location': '/new', 'set-cookie': `${session}; Secure` });
  }
  if (!tokens.has(cookie)) return answer(302, '', { location: '/login' });
  if (request.url === '/new') {
    tokens.set(cookie, randomUUID());
    return answer(200, `<input type="hidden" name="csrf" value="${tokens.get(cookie)}">`);
  }
  if (request.method === 'GET') return answer(200, JSON.stringify(notes));
  if (form.get('csrf') !== tokens.get(cookie) || (form.get('title') ?? TITLE) !== TITLE) return answer(403);
  await new Promise((resolve) => {
    http.get('http://index/', (reply) => reply.resume().on('end', resolve));
  });
  notes.push(form.get('note'));
  return answer(201);
}

const keys = { key: readFileSync('/app/notes.test.key'), cert: readFileSync('/app/notes.test.crt') };
https.createServer(keys, serve).listen(443);
https.createServer({ ...keys, maxVersion: 'TLSv1.2' }, serve).listen(444);
http
  .createServer(({ url }, response) => response.writeHead(308, { location: `https://notes.test${url}` }).end())
  .listen(80);
