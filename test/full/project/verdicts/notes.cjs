// A notes service with its stores and its worker. The words after the role choose what it does badly.

const fs = require('node:fs');
const http = require('node:http');
const { text: textOf } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');

const [role, ...flaws] = process.argv.slice(2);
const has = (flaw) => flaws.includes(flaw);

function append(path, line) {
  const file = fs.openSync(path, 'a');
  fs.writeSync(file, line);
  fs.fsyncSync(file);
}

const hasRestarted = fs.existsSync('/started');
append('/started', '');

function serve(respond) {
  http
    .createServer(async (request, out) => {
      const body = await textOf(request)
        .then((text) => respond(request, text))
        .catch(() => 502);
      out.writeHead(typeof body === 'number' ? body : 200).end(JSON.stringify(body));
    })
    .listen(role === 'web' ? 80 : 5000);
}

const call = async (url, body) => (await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(400) })).json();

function store() {
  append('/data/notes', '');
  const notes = fs.readFileSync('/data/notes', 'utf8').split('\n').filter(Boolean);
  const dueAt = new Map(fs.existsSync('/data/queue') ? JSON.parse(fs.readFileSync('/data/queue', 'utf8')) : []);
  process.on('SIGTERM', () => {
    if (has('queue')) append('/data/queue', JSON.stringify([...dueAt]));
    process.exit();
  });
  serve(({ url }, text) => {
    if (url === '/list') return notes;
    if (url === '/reserve') return {};
    if (url === '/take') {
      const jobs = [...dueAt.keys()].filter((job) => dueAt.get(job) <= Date.now());
      for (const job of jobs) dueAt.set(job, has('early-ack') ? Number.MAX_VALUE : Date.now() + 200_000);
      return jobs;
    }
    if (url === '/add' && has('queue')) dueAt.set(text, 0);
    else {
      dueAt.delete(text);
      notes.push(text);
      if (!has('memory')) append('/data/notes', `${text}\n`);
    }
    return {};
  });
}

function web() {
  serve(({ method, url }, text) => {
    if (url === '/') return { logins: has('forgets-logins') && hasRestarted ? [] : ['company'] };
    if (!/^\/\w+$/.test(url)) return 404;
    if (method === 'POST') return call(`http:/${url}:5000/add`, text);
    return has('rate-limit') && hasRestarted ? 429 : call(`http:/${url}:5000/list`);
  });
}

async function worker() {
  for (;;) {
    const jobs = await call('http://store:5000/take').catch(() => []);
    for (const job of jobs) await call('http://store:5000/reserve', job).catch(() => {});
    await sleep(1000);
    for (const job of jobs) await call('http://store:5000/done', job).catch(() => {});
  }
}

({ store, web, worker })[role]();
