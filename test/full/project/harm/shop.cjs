// A shop, its store and its worker. The words in HABITS choose what they do well or badly.

const { spawn } = require('node:child_process');
const fs = require('node:fs');
const http = require('node:http');
const { text: textOf } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { gunzipSync, gzipSync } = require('node:zlib');

const has = (habit) => process.env.HABITS.split(' ').includes(habit);
const FOLDER = has('no-volume') ? '/var/lib/shop' : '/data';

function serve(port, answer) {
  http
    .createServer(async (request, out) => {
      const body = await textOf(request)
        .then((text) => answer(request, text))
        .catch(() => 502);
      out.writeHead(typeof body === 'number' ? body : 200).end(JSON.stringify(body));
    })
    .listen(port);
}

function sync(path) {
  if (has('background-sync')) fs.fsync(fs.openSync(path), () => undefined);
  else if (!has('no-sync')) fs.fsyncSync(fs.openSync(path));
}

function store() {
  const file = `${FOLDER}/items`;
  fs.mkdirSync(FOLDER, { recursive: true });
  const saved = fs.existsSync(file) ? fs.readFileSync(file) : '';
  const items = saved.length === 0 ? [] : JSON.parse(has('gzip') ? gunzipSync(saved) : saved);
  const save = (result) => {
    if (has('memory')) return result;
    for (const name of has('copies') ? 'abc' : '') {
      fs.writeFileSync(`${FOLDER}/${name}${items.length}`, items.at(-1).text);
    }
    const path = has('rewrite') ? file : `${file}.${has('lock') ? 'lock' : 'new'}`;
    fs.writeSync(
      fs.openSync(path, has('lock') ? 'wx' : 'w'),
      has('gzip') ? gzipSync(JSON.stringify(items)) : JSON.stringify(items),
    );
    sync(path);
    fs.renameSync(path, file);
    if (!has('no-folder-sync')) sync(FOLDER);
    return result;
  };
  const isDue = ({ status, at }) =>
    status === 'new' || (status === 'taken' && has('redeliver') && Date.now() - at > 200_000);
  serve(5000, ({ url }, text) => {
    if (url === '/list') return items;
    if (url === '/add') {
      const known = has('unique') && items.find((each) => each.text === text);
      return { id: known ? known.id : save(items.push({ id: items.length + 1, text, status: 'new', at: Date.now() })) };
    }
    const item = url === '/take' ? items.find(isDue) : items[text - 1];
    return item ? save(Object.assign(item, { status: url === '/take' ? 'taken' : 'done' })) : {};
  });
}

/** Stands in for `fetch`, which loads its library and compiles its parser at each start of a program. */
async function plainFetch(url, { body, ...options }) {
  const answer = await new Promise((resolve, reject) =>
    http.request(url, options, resolve).on('error', reject).end(body),
  );
  const text = await textOf(answer);
  return { ok: answer.statusCode < 300, json: () => JSON.parse(text) };
}

async function ask(path, body = '') {
  const send = has('plain-http') ? plainFetch : fetch;
  const answer = await send(`http://store:5000${path}`, { method: 'POST', body, signal: AbortSignal.timeout(400) });
  if (!answer.ok) throw new Error('refused');
  return answer.json();
}

function web() {
  const isFirstStart = !fs.existsSync('/started');
  fs.writeFileSync('/started', '');
  if (has('first-start') && isFirstStart) spawn('tail', ['-f', '/started']);
  if (has('first-start') && !isFirstStart) setInterval(() => console.error('Error: no scheduler'), 2000);
  if (has('append')) {
    fs.appendFileSync('/etc/shop.conf', 'port 80\n');
    if (!isFirstStart) throw new Error('duplicate port in /etc/shop.conf');
  }
  const instance = Math.random().toString(36).replace(/[\d.]/g, 'x');
  const add = (text) =>
    ask('/add', text).catch((error) => {
      if (has('retry')) return ask('/add', text);
      if (has('swallow')) return { id: 999 };
      if (has('error-as-200')) return { error: 'try again' };
      throw error;
    });
  serve(80, async ({ method, url }, text) => {
    if (method === 'POST') return { ...(await add(text)), ...(has('random') && { instance }) };
    if (has('own-pages') && /^\/items\/\d+$/.test(url)) {
      return (await ask('/list'))[url.slice(7) - 1] ?? 404;
    }
    if (url !== '/items' || has('no-list')) return 404;
    const items = (await ask('/list')).filter(({ at }) => !has('expiry') || Date.now() - at < 8000);
    if (has('queue-list')) return items.filter(({ status }) => status === 'new');
    return has('paging') ? items.slice(-5) : items;
  });
}

async function worker() {
  for (let hasFailed = false; ;) {
    const { id, text } = await ask(hasFailed && has('give-up') ? '/list' : '/take').catch(() => (hasFailed = true));
    await sleep(id ? 100 : has('queue-list') ? 30_000 : 1000);
    if (id && has('mail')) {
      const headers = has('key') ? { 'Idempotency-Key': id } : {};
      await fetch('https://mail.test/send', { method: 'POST', headers, body: btoa(`Dear ${text}`) });
    }
    if (id) await ask('/done', id).catch(() => {});
  }
}

({ store, web, worker })[process.argv[2]]();
