// A notice board with an installer, a login, a form and an API. A worker waits for its notices.

import { randomUUID } from 'node:crypto';
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const FILE = '/data/records';
const { FRONT, ALLOWED_HOSTS } = process.env;
const [session, csrf] = [randomUUID(), randomUUID()];
const workers = [];

appendFileSync(FILE, '');
const records = () => readFileSync(FILE, 'utf8').split('\n').slice(0, -1);
const form = (action, fields) =>
  `<!-- <input name=csrf value=old> --><FORM METHOD=POST action=${action}>`
  + `<input type=hidden name=csrf value=${csrf}>${fields}<button>Go</button></FORM>`;
const ACCOUNT = '<input name=user required><input type=password name=word>';
const NOTICE = '<textarea name=q required></textarea><input name=slug>';

function add(record) {
  appendFileSync(FILE, `${record}\n`, { flush: true });
  workers.shift()?.end(record);
  return records().length - 1;
}

function page(route, fields, { cookie }) {
  const account = `${fields.get('user')} ${fields.get('word')}`;
  if (route.startsWith('POST') && fields.get('csrf') !== csrf) return [403];
  if (records().length === 0) {
    if (route === 'GET /cookie') return [302, '', { 'location': '/', 'set-cookie': 'test=1' }];
    if (!cookie) return [302, '', { location: '/cookie' }];
    if (route !== 'POST /install') return [200, form('/install', ACCOUNT)];
    add(account);
    return [200, '<a href=/staff/sign-in>Done</a>'];
  }
  if (route === 'POST /staff/sign-in' && account === records()[0]) {
    return [303, '', { 'location': '/', 'set-cookie': `s=${session}; Path=/` }];
  }
  if (route.endsWith('/staff/sign-in')) return [200, form('sign-in', ACCOUNT)];
  if (cookie !== `s=${session}`) return route === 'GET /' ? [200, form('/', ACCOUNT)] : [403];
  if (route === 'GET /reset') process.exit(1);
  if (route === 'GET /') return [200, '<a href=reset>a</a><form action=notices/new></form>'];
  if (route === 'GET /notices/new') return [200, form('/notices', NOTICE)];
  if (/\W/.test(fields.get('slug') ?? '')) return [422];
  if (route === 'POST /notices') return [303, '', { location: `/notices/${add(fields.get('q'))}` }];
  return /notices\/[1-9]/.test(route) ? [200, records()[route.split('/').at(-1)]] : [404];
}

function api(route, body, headers) {
  if (route === 'GET /') return [200, '{}'];
  if (route === 'GET /openapi.yaml') return [200, readFileSync('/app/openapi.yaml')];
  if (!route.includes(' /v1/notices')) return [404];
  if (headers['x-key'] !== 'key-of-the-board') return [401];
  if (route.startsWith('GET')) return [200, JSON.stringify({ title: records()[route.split('/').at(-1)] })];
  const { title, kind } = JSON.parse(body);
  return kind === 'offer' ? [201, JSON.stringify({ id: add(title) })] : [422];
}

createServer((request, response) => workers.push(response)).listen(81);
createServer(async (request, response) => {
  const { method, url, headers } = request;
  if (ALLOWED_HOSTS && !headers.host.startsWith(ALLOWED_HOSTS)) return response.writeHead(400).end();
  const [route, body] = [`${method} ${url}`, await text(request)];
  const [status, answer, fields] =
    FRONT === 'api' ? api(route, body, headers) : page(route, new URLSearchParams(body), headers);
  const type = FRONT === 'api' ? 'application/json' : 'text/html';
  return response.writeHead(status, { 'content-type': type, ...fields }).end(answer);
}).listen(80);
