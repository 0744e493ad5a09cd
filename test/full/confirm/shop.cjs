// A web server and its store. FLAW chooses how the web server takes trouble with the store.

const fs = require('node:fs');
const http = require('node:http');
const { text } = require('node:stream/consumers');

const { FLAW, FILE } = process.env;
const agent = new http.Agent({ keepAlive: true });
let host = 'store';
let coldRequests = 8;
let isBroken = false;

function store() {
  let items = FILE && fs.existsSync(FILE) ? fs.readFileSync(FILE, 'utf8') : 'items\n';
  http
    .createServer(async (request, response) => {
      const item = await text(request);
      if (item) items += `${item}\n`;
      if (item && FILE) fs.writeFileSync(FILE, items);
      response.end(item ? 'saved' : items);
    })
    .listen(80);
}

function ask(method, body) {
  return new Promise((resolve, reject) => {
    http
      .request({ host, method, agent, family: 4, signal: AbortSignal.timeout(2000) }, (answer) => {
        if (FLAW === 'address') host = answer.socket.remoteAddress;
        resolve(text(answer));
      })
      .on('error', reject)
      .end(body);
  });
}

function web() {
  let hasServed = false;
  http
    .createServer(async (request, response) => {
      if (request.url === '/health') return response.end();
      if (request.url === '/cold') return response.writeHead(coldRequests-- > 0 ? 503 : 200).end();
      const answer = await ask(request.method, await text(request)).catch(() => undefined);
      if (answer) hasServed = true;
      else if (hasServed && FLAW === 'gives-up') isBroken = true;
      response.writeHead(answer && !isBroken ? 200 : 500).end(answer);
    })
    .listen(80);
  if (FLAW !== 'consumer') return;
  const timer = setInterval(() => ask('GET').catch(() => hasServed && clearInterval(timer)), 200);
}

process.on('SIGTERM', () => process.exit());
({ store, web })[process.argv[2]]();
