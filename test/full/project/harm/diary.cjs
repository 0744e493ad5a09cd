// A diary with a login and caches. The words in HABITS choose what it does, and what a restart takes from it.

const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const { text: textOf } = require('node:stream/consumers');

const has = (habit) => process.env.HABITS.split(' ').includes(habit);
const FILE = '/data/diary';
const isRestart = fs.existsSync(FILE);
const state = isRestart ? JSON.parse(fs.readFileSync(FILE)) : { logins: 0, count: 0, entries: {} };
const memory = new Map();

function save() {
  fs.writeFileSync(`${FILE}.new`, JSON.stringify(state));
  fs.fsyncSync(fs.openSync(`${FILE}.new`));
  fs.renameSync(`${FILE}.new`, FILE);
}

function redis(...words) {
  const link = net.connect(6379, 'cache');
  link.write(`*2\r\n$4\r\nAUTH\r\n$6\r\nsesame\r\n`);
  link.write(
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}*1\r\n$4\r\nQUIT\r\n`,
  );
  return textOf(link).then((answer) => /\$\d+\r\n(.*)/.exec(answer)?.[1]);
}

function logIn() {
  if (isRestart && has('lost-passwords')) return [401];
  if (isRestart && has('login-limit')) return [429];
  state.logins++;
  save();
  return [200, 'Welcome', { 'Set-Cookie': `session=${state.logins}` }];
}

async function write(form) {
  const path = `/entries/${++state.count}`;
  if (has('only-redis')) await redis('SET', path, form.get('title'));
  else state.entries[path] = Object.fromEntries(form);
  save();
  return [201, '', { Location: path }];
}

function render(path) {
  const { title, body } = state.entries[path] ?? {};
  return title && `<title>${title}</title><h1>${title}</h1><p>${body}</p>`;
}

async function read(path) {
  const cached = has('redis') && (await redis('GET', path));
  const page = cached || render(path);
  if (has('redis') && !cached && page) await redis('SET', path, page);
  return page ? [200, page] : [404];
}

async function web({ method, url, headers: { cookie } }, text) {
  if (url === '/login') return logIn();
  if (has('login') && (has('one-session') ? cookie !== `session=${state.logins}` : !cookie)) return [401];
  return method === 'POST' ? write(new URLSearchParams(text)) : read(url);
}

async function proxy({ method, url }, text) {
  if (memory.has(url)) return memory.get(url);
  const answer = await fetch(`http://web${url}`, { method, redirect: 'manual', ...(text && { body: text }) });
  const result = [
    answer.status,
    await answer.text(),
    answer.status === 201 && { Location: answer.headers.get('location') },
  ];
  if (answer.status === 200) memory.set(url, result);
  return result;
}

if (isRestart && has('lost-entries')) state.entries = {};
if (isRestart && has('lost-bodies')) for (const entry of Object.values(state.entries)) entry.body = '';
http
  .createServer(async (request, out) => {
    const answer = { web, proxy }[process.argv[2]];
    const [status, body, headers] = await answer(request, await textOf(request)).catch(() => [502]);
    out.writeHead(status, headers || {}).end(body);
  })
  .listen(80);
