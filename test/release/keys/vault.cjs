// A web service with a generated key, and its store. HABITS says where the key is kept, and what it is used for.
// Both roles have one image and one port, as replicas do.

const { createHmac, randomBytes } = require('node:crypto');
const fs = require('node:fs');
const http = require('node:http');
const { text } = require('node:stream/consumers');

const has = (habit) => process.env.HABITS.split(' ').includes(habit);
const random = () => randomBytes(16).toString('hex');

function store() {
  fs.appendFileSync('/data/items', '', { flush: true });
  fs.fsyncSync(fs.openSync('/data'));
  return ({ method, url }) =>
    method === 'GET'
      ? fs.readFileSync('/data/items')
      : fs.appendFileSync('/data/items', `${url.slice(1)}\n`, { flush: !has('no-sync') });
}

function loadKey() {
  if (has('memory')) return random();
  const folder = has('cache') ? '/var/cache/vault' : '/etc/vault';
  const file = `${folder}/settings.json`;
  fs.mkdirSync(folder, { recursive: true });
  if (has('rewritten') || !fs.existsSync(file)) fs.writeFileSync(file, JSON.stringify({ vault_key: random() }));
  const settings = has('unread') ? { vault_key: 'fixed' } : JSON.parse(fs.readFileSync(file));
  return process.env.VAULT_KEY ?? settings.vault_key;
}

function web() {
  const key = loadKey();
  const sign = (value) => createHmac('sha256', key).update(value).digest('hex');
  const ask = (method, path) =>
    new Promise((resolve, reject) => {
      const options = { host: 'store', method, path, agent: false, headers: { token: sign('web') } };
      http.request(options, resolve).on('error', reject).end();
    }).then(text);
  const open = ([title, seal]) => {
    if (seal !== sign(title)) throw new Error('cannot decrypt');
    return title;
  };
  return async (request, response) => {
    const { method, url, headers } = request;
    if (url === '/login') return void response.setHeader('Set-Cookie', `session=${sign('ann')}`);
    if (has('sessions') && headers.cookie !== `session=${sign('ann')}`) return void response.writeHead(401);
    if (method === 'POST') {
      const title = await text(request);
      await ask('POST', `/${[title, has('seals') ? sign(title) : has('id') ? key : '', random(), Date.now()]}`);
      return void response.writeHead(201, has('pages') ? { Location: `/items/${title}` } : {});
    }
    const rows = (await ask('GET', '/')).split('\n').flatMap((line) => (line ? [line.split(',')] : []));
    const listed = rows.filter(([title, seal]) => !has('skips') || seal === sign(title));
    if (url === '/items') return listed.map(has('opens-all') ? open : ([title]) => title).join('\n');
    const row = has('pages') && rows.find(([title]) => url === `/items/${title}`);
    return row ? open(row) : void response.writeHead(404);
  };
}

const answer = { store, web }[process.argv[2]]();
http
  .createServer(async (request, response) => {
    try {
      response.end(await answer(request, response));
    } catch (error) {
      console.log(String(error));
      response.writeHead(500).end();
    }
  })
  .listen(80);
