// The server, or with a URL a client that sends 20 requests a second from a date on, and prints their times.
//   node shop.cjs [URL BEGIN_MS SECONDS]

const http = require('node:http');

const [INTERVAL_MS, TIMEOUT_MS] = [50, 600];
const [url, beginMs, seconds] = process.argv.slice(2);
const count = (seconds * 1000) / INTERVAL_MS;
const requests = [];

function ask() {
  const sentMs = Date.now();
  let isOver = false;
  const end = (latencyMs) => {
    if (isOver) return;
    isOver = true;
    clearTimeout(timer);
    if (requests.push([sentMs - beginMs, latencyMs]) < count) return;
    process.stdout.write(JSON.stringify(requests.sort((a, b) => a[0] - b[0])), () => process.exit());
  };
  const request = http.get(url, (answer) => answer.resume().on('end', () => end(Date.now() - sentMs)));
  const timer = setTimeout(() => request.destroy(), TIMEOUT_MS);
  request.on('error', () => end(null));
}

if (url === undefined) http.createServer((_, response) => response.end('shop')).listen(80);
else for (let sent = 0; sent < count; sent++) setTimeout(ask, Number(beginMs) + sent * INTERVAL_MS - Date.now());
