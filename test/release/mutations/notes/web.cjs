// Notes with a title, a text and an encrypted file, behind a login. With CACHE, Redis answers every read that it can.

const crypto = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const { buffer, json, text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');

const { CACHE, RELEASE } = process.env;
const TEXT_COLUMN = RELEASE === 'renamed-column' ? 'body' : 'text';

async function db(method, table, body) {
  const request = http.request(`http://db/${table}`, { method, agent: false });
  const [response] = await once(request.end(body && JSON.stringify(body)), 'response');
  return json(response);
}

/** The value of a bulk reply. */
async function redis(...words) {
  const command = (all) =>
    `*${all.length}\r\n${all.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
  const socket = net.connect(6379, CACHE);
  socket.write(command(words) + command(['QUIT']));
  return /^\$\d+\r\n(.*)\r\n/.exec(await text(socket))?.[1];
}

async function cached(key, load) {
  const known = CACHE && (await redis('GET', key));
  if (known) return JSON.parse(known);
  const value = await load();
  if (CACHE && value !== undefined) await redis('SET', key, JSON.stringify(value), 'EX', '86400');
  return value;
}

const rowsOf = (table) => cached(table, () => db('GET', table));

async function insert(table, fields) {
  const before = CACHE && (await rowsOf(table));
  const row = await db('POST', table, fields);
  if (CACHE) await redis('SET', table, JSON.stringify([...before, row]), 'EX', '86400');
  return row;
}

/** In counter mode, the same call decrypts. */
function encrypted(id, bytes) {
  if (!fs.existsSync('/data/key')) fs.writeFileSync('/data/key', crypto.randomBytes(32), { flush: true });
  return crypto.createCipheriv('aes-256-ctr', fs.readFileSync('/data/key'), Buffer.alloc(16, id)).update(bytes);
}

function fileOf(id) {
  const path = `/data/files/${id}`;
  return cached(path, () =>
    fs.existsSync(path) ? encrypted(id, fs.readFileSync(path)).toString('base64') : undefined,
  );
}

/** The values are in Latin-1, which keeps the bytes of a file. */
async function formOf(request) {
  const body = (await buffer(request)).toString('latin1');
  const boundary = /boundary=(.*)/.exec(request.headers['content-type'])?.[1];
  if (boundary === undefined) return Object.fromEntries(new URLSearchParams(body));
  const parts = body.split(`--${boundary}`).map((part) => / name="(\w+)".*?\r\n\r\n(.*)\r\n$/s.exec(part));
  return Object.fromEntries(parts.filter(Boolean).map(([, name, value]) => [name, value]));
}

const MISSING = [404, {}, 'Not found'];
const hashOf = (password = '') => crypto.createHash('sha256').update(password).digest('hex');
const see = (location, headers) => [303, { location, ...headers }, ''];
const input = (name, type = 'text') => `<label>${name} <input name="${name}" type="${type}" required></label>`;

function page(body) {
  const head =
    RELEASE === 'redesign' ? '<title>Jotter</title><nav><a href="/">Overview</a></nav>' : '<a href="/">Home</a>';
  return [200, { 'content-type': 'text/html' }, `<!doctype html>${head}${body}`];
}

function accountPage(path, button) {
  const fields = input('username') + input('password', 'password');
  return page(
    `<form method="post" action="${path}">${fields}<button>${button}</button></form><a href="/register">Sign up</a>`,
  );
}

function notePage({ id, title, tag, [TEXT_COLUMN]: body }) {
  const link = (label) => `<a href="/files/${id}">${label}</a>`;
  const content =
    RELEASE === 'redesign'
      ? `<nav>You are at ${title}</nav><article><h2>${title}</h2>${body ?? ''}</article>${link('Download')}`
      : `<h1>${title}</h1><p>${body ?? ''}</p>${link('Attachment')}`;
  return page(content + (tag ? `<p>Filed under ${tag}</p>` : ''));
}

const PUBLIC_ROUTES = {
  'GET /login': () => accountPage('/login', 'Log in'),
  'GET /register': () => accountPage('/register', 'Sign up'),
  'POST /register': async ({ username, password }) => {
    await insert('users', { username, hash: hashOf(password) });
    return see('/login');
  },
  'POST /login': async ({ username, password }) => {
    const isKnown = (await rowsOf('users')).some(
      (user) => user.username === username && user.hash === hashOf(password),
    );
    if (!isKnown) return [401, {}, 'Wrong name or password'];
    const { cookie } = await insert('sessions', { cookie: `sid=${crypto.randomBytes(16).toString('hex')}` });
    return see('/', { 'set-cookie': `${cookie}; Path=/` });
  },
};

const ROUTES = {
  'GET /': async () => {
    const fields = `${input('title')}<textarea name="text" required></textarea>${input('file', 'file')}`;
    const attributes = 'method="post" action="/notes" enctype="multipart/form-data"';
    const form = `<form ${attributes}>${fields}<button>Save</button></form>`;
    const items = (await rowsOf('notes')).map(({ id, title }) => `<li><a href="/notes/${id}">${title}</a>`);
    return page(`${form}<ul>${items.join('')}</ul>`);
  },
  'POST /notes': async (form) => {
    const tag = RELEASE === 'added-column' ? 'unsorted' : undefined;
    const { id } = await insert('notes', { title: form.title, [TEXT_COLUMN]: form.text, tag });
    fs.writeFileSync(`/data/files/${id}`, encrypted(id, Buffer.from(form.file ?? '', 'latin1')), { flush: true });
    await fileOf(id);
    return see(`/notes/${id}`);
  },
  'GET /notes/ID': async (_, id) => {
    const note = (await rowsOf('notes')).find((each) => each.id === id);
    return note ? notePage(note) : MISSING;
  },
  'GET /files/ID': async (_, id) => {
    const file = await fileOf(id);
    return file === undefined
      ? MISSING
      : [200, { 'content-type': 'application/octet-stream' }, Buffer.from(file, 'base64')];
  },
};

async function answer(request) {
  const path = request.url.split('?')[0];
  const route = `${request.method} ${path.replace(/\/\d+$/, '/ID')}`;
  const form = await formOf(request);
  if (route in PUBLIC_ROUTES) return PUBLIC_ROUTES[route](form);
  if (!(await rowsOf('sessions')).some(({ cookie }) => cookie === request.headers.cookie)) return see('/login');
  return ROUTES[route]?.(form, Number(path.split('/')[2])) ?? MISSING;
}

async function start() {
  while (!(await db('GET', 'notes').catch(() => false))) await sleep(200);
  if (RELEASE === 'renamed-column') {
    await db('PATCH', 'notes', { from: 'text', to: 'body' });
    if (CACHE) await redis('DEL', 'notes');
  }
  fs.mkdirSync('/data/files', { recursive: true });
  // One request at a time keeps the cached tables whole.
  let turn = Promise.resolve();
  const serve = async (request, response) => {
    const [status, headers, body] = await answer(request).catch(() => [500, {}, 'Internal error']);
    response.writeHead(status, headers).end(body);
  };
  http.createServer((request, response) => (turn = turn.then(() => serve(request, response)))).listen(80);
}

void start();
