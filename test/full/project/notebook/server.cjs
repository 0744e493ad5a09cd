// A single-page application whose API has the habits that a recording cannot simply repeat.
// With FORGETS it loses its notes at each start, and with TLS it speaks HTTPS. With SITE_PASSWORD it asks for Basic
// authentication, and shows its page in a frame.
const { randomBytes } = require('node:crypto');
const { EventEmitter, once } = require('node:events');
const fs = require('node:fs');
const { buffer } = require('node:stream/consumers');

const FILE = '/data/state.json';
const EMPTY = { books: {}, notes: [], messages: [], tasks: [], motto: '', board: { version: 7, cards: [] } };
const state = fs.existsSync(FILE) ? JSON.parse(fs.readFileSync(FILE, 'utf8')) : EMPTY;
if (process.env.FORGETS) Object.assign(state, { notes: [], tasks: [], motto: '' });
const sessions = new Set();
const news = new EventEmitter();
const fresh = () => randomBytes(12).toString('hex');
const ticket = fresh();
const formToken = fresh().replace(/\d/g, 'x');

const OPEN = {
  'GET /api/status': () => [200, { ready: state.password !== undefined }],
  'POST /api/first-run': ({ password }) => {
    if (state.password !== undefined) return [400, { error: 'there is an owner already' }];
    state.password = password;
    return [200, {}];
  },
  'POST /api/enter': ({ password }) => {
    if (password === undefined || password !== state.password) return [401, {}];
    const key = fresh();
    sessions.add(key);
    return [200, { key }];
  },
};

const GUARDED = {
  'POST /api/theme': () => [200, {}],
  'POST /api/terms': () => [200, { accepted: (state.hasTerms = true) }],
  'GET /api/books': () => [200, Object.keys(state.books)],
  'POST /api/books': ({ name }) => {
    if (Object.values(state.books).includes(name)) return [409, { error: 'the name is taken' }];
    const id = fresh();
    state.books[id] = name;
    return [201, { id }];
  },
  'GET /api/notes': () => [200, state.notes],
  'POST /api/notes': (note) => {
    if (process.env.TERMS && !state.hasTerms) return [403, { error: 'accept the terms first' }];
    if (!(note.book in state.books)) return [404, { error: 'no such book' }];
    if (!/^[a-z\d]{1,10}$/.test(note.title)) return [422, { errors: { title: ['has up to ten letters and digits'] } }];
    if (state.notes.some(({ key }) => key === note.key)) return [409, { error: 'this note exists' }];
    state.notes.push(note);
    news.emit('note', note);
    return [201, {}];
  },
  'GET /api/news': () => once(news, 'note').then(([note]) => [200, note]),
  'GET /api/motto': () => [200, { motto: state.motto }],
  'PUT /api/motto': ({ motto }) => [200, { saved: Boolean((state.motto = motto)) }],
  'GET /api/board': () => [200, state.board],
  'POST /api/board/cards': ({ text, baseVersion }) => {
    if (baseVersion !== state.board.version) return [409, { error: 'the board has changed' }];
    state.board = { version: baseVersion + 1, cards: [...state.board.cards, text] };
    return [200, {}];
  },
  'GET /api/tasks/form': () => [200, { csrf: formToken }],
  'GET /api/tasks': () => [200, state.tasks.map(({ text }) => text)],
  'POST /api/tasks': (task) => {
    if (task.preview) return [200, { text: task.text }];
    if (state.tasks.some(({ request }) => request === task.request)) return [409, { error: 'it was sent before' }];
    return [201, { count: state.tasks.push(task) }];
  },
  'POST /api/messages/list': () => [200, state.messages],
  'POST /api/messages': (_, bytes) => {
    if (bytes[0] !== 0xff || bytes[1] !== bytes.length - 3) return [400, { error: 'wrong length' }];
    state.messages.push(bytes.subarray(2, -1).toString());
    return [200, {}];
  },
};

async function serve(request, response) {
  const route = `${request.method} ${request.url}`;
  const { SITE_PASSWORD } = process.env;
  if (SITE_PASSWORD && request.headers.authorization !== `Basic ${btoa(`admin:${SITE_PASSWORD}`)}`)
    return response.writeHead(401, { 'www-authenticate': 'Basic realm="notebook"' }).end();
  if (SITE_PASSWORD && route === 'GET /')
    return response.writeHead(200, { 'content-type': 'text/html' }).end('<script></script><iframe src="/page">');
  if (route === 'POST /api/tasks' && request.headers['x-ticket'] !== ticket)
    return response.writeHead(409, { 'x-ticket': ticket }).end('{}');
  if (['GET /', 'GET /page', 'GET /app.js'].includes(route)) {
    const isPage = route !== 'GET /app.js';
    const type = isPage ? 'text/html' : 'text/javascript';
    response.writeHead(200, { 'content-type': type, 'last-modified': 'Mon, 01 Jan 2024 00:00:00 GMT' });
    return response.end(
      isPage ? '<!doctype html><body><script src="/app.js"></script>' : fs.readFileSync('/app/app.js'),
    );
  }
  const bytes = await buffer(request);
  const json = request.headers['content-type']?.includes('json') ? JSON.parse(bytes) : {};
  const handle = OPEN[route] ?? (sessions.has(request.headers['x-entry']) ? GUARDED[route] : () => [401, {}]);
  const [status, body] = (await handle?.(json, bytes)) ?? [404, {}];
  if (request.method !== 'GET' && !route.endsWith('/list') && status < 300) {
    fs.writeFileSync(FILE, JSON.stringify(state), { flush: true });
  }
  return response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

const tls = process.env.TLS && { cert: fs.readFileSync('/app/cert.pem'), key: fs.readFileSync('/app/key.pem') };
(tls ? require('node:https').createServer(tls, serve) : require('node:http').createServer(serve)).listen(
  tls ? 443 : 80,
);
