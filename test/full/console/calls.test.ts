// Calls through the command: in the terminal, the page, the console, an export and a search.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { browserTab, inBrowser } from './tab.js';

const cwd = temporaryFolder();
const call = (line: string) => netreel(line.split(' '), { home: join(cwd, 'home'), cwd });
const write = (name: string, scenario: object) => writeFileSync(join(cwd, name), JSON.stringify(scenario));
const tab = browserTab();
const SECRET = 'correcthorsebattery';
const TRACE = ['0af7651916cd43dd8448eb211c80319c', 'b7ad6b7169203331'];

/** The shop repeats a payment whose connection has broken. */
const PROGRAM = `const paid = [];
  require('http').createServer(async ({ method, url }, answer) => {
    if (process.argv[2] === 'bank') {
      if (method === 'POST') paid.push(1);
      return setTimeout(() => answer.end(String(paid.length)), url === '/slow' ? 300 : 1);
    }
    const ask = () => fetch('http://bank' + url, { method }).then((each) => each.ok ? each.text() : Promise.reject());
    await ask().catch(ask).then((text) => answer.end(text), () => answer.writeHead(502).end());
  }).listen(80);`;
const node = (name: string, options = '') =>
  `docker run -d --name ${name} --network net ${options} -v /app.js:/app.js node:26 node /app.js ${name}`;
const LAB = {
  hosts: 2,
  files: { '/app.js': PROGRAM, '/web.conf': 'server { listen 80; location / { proxy_pass http://bank; } }' },
};
const START = [
  { host1: 'docker network create -d overlay --attachable net' },
  { host2: node('bank', `-e DB_PASSWORD=${SECRET}`) },
];
const WEB = {
  host1: 'docker run -d --name web --network net -p 80:80 -v /web.conf:/etc/nginx/conf.d/default.conf nginx',
};

let printed: string;
beforeAll(async () => {
  write('slow.yaml', {
    ...LAB,
    steps: [
      ...[...START, WEB, { wait: '1s' }],
      { host2: `curl -s -H 'traceparent: 00-${TRACE.join('-')}-01' host1/keys/${SECRET}/${'long'.repeat(18)}` },
      { fault: { http: 503, container: 'bank', request: 'GET /slow', times: 2 } },
      { workload: { name: 'users', from: 'host2', to: 'http://host1/slow', rate: '5/s', for: '3s', arrivals: 'even' } },
    ],
    measure: {
      slowest: { 'calls': { from: 'web', to: 'bank', request: 'GET /slow' }, 'take': 'max', 'at-most': '100ms' },
      failed: { calls: { to: 'bank' }, take: 'failures' },
      none: { calls: { from: 'bank', to: 'web' }, take: 'sent' },
    },
  });
  printed = (await call('run slow.yaml --cause always --html slow.html')).stdout;
});

it('a failed bound is followed by what requests waited for, and so is why', async () => {
  const lines = [
    /^failed {3}request 1 of users, at .*, failed after .*503/m,
    /^slowest {2}request \d+ of users, .*\n +300 ms {2}waited for a timer in bank$/m,
    / debug .* --program host2\/bank --at /,
  ];
  expect(printed).toMatch(/^= failed +2$/m);
  expect(printed).toMatch(/no call fits from and to; the run has calls of web to bank, host2 to web/);
  for (const text of [printed, (await call('why last')).stdout]) for (const line of lines) expect(text).toMatch(line);
});

it('a span has a parent only by its header or by the proxy, and no secret', async () => {
  await call('export last --otlp spans.json');
  const text = readFileSync(join(cwd, 'spans.json'), 'utf8');
  const [web, host] = JSON.parse(text).resourceSpans.map(({ scopeSpans }: never) => scopeSpans[0]['spans']);
  expect([web.length, host.length, text.includes(SECRET)]).toEqual([16, 16, false]);
  expect([host[0].traceId, host[0].parentSpanId]).toEqual(TRACE);
  expect(host.filter((span: object) => 'parentSpanId' in span)).toHaveLength(1);
  expect(web).toMatchObject(host.map(({ traceId, spanId }: never) => ({ traceId, parentSpanId: spanId })));
});

inBrowser('the page', () => {
  it('has the table, the waterfalls and the arrows', async () => {
    await tab.visit(join(cwd, 'slow.html'));
    await tab.see('tr', /^webbankGET \/slow1522 × 50330\d/);
    await tab.see('.waterfall', /web → bank: GET \/slow \(200\).*300 ms for a timer in bank/s);
    await tab.page.getByLabel('Show calls').check();
    await tab.see('.calls', /web → bank \d+ ?\/s, p99 30\d/);
    expect(await tab.page.content()).not.toContain(SECRET);
    await tab.expectAccessible();
  });

  it('wraps a long request, so that all columns are in view', async () => {
    await tab.page.setViewportSize({ width: 1000, height: 800 });
    await tab.see('.table .request', 'long'.repeat(18));
    const last = (await tab.page.locator('.table:has(.request) th').last().boundingBox())!;
    expect(last.x + last.width).toBeLessThan(1000);
  });

  itInRelease('of the console draws them from a re-execution', async () => {
    const server = await startConsole(['last'], { home: join(cwd, 'home') });
    try {
      await tab.visit(server.address.href);
      await tab.page.getByLabel('Show calls').check();
      await tab.see('.calls', /web → bank \d+ ?\/s, p99 30\d/);
      expect(await tab.pixelsOf('accent')).toBeGreaterThan(100);
    } finally {
      await server.stop();
    }
  });
});

itInRelease('a search finds a double payment by a lost answer of the route that it has seen', async () => {
  const operations = { increment: { http: 'POST http://host1/pay' }, read: { http: 'GET http://host1/paid' } };
  const workload = { name: 'payments', from: 'host2', for: '4s', ...operations };
  const steps = [...START, { host1: node('shop', '-p 80:80') }, { wait: '1s' }, { workload }];
  write('pay.yaml', { ...LAB, steps, explore: { kinds: ['http-lose-answer', 'http-error'] } });
  const { failures } = lastObject(await call('explore pay.yaml --first --parallel 0 --json --html pay.html'));
  const fault = { http: 'lose-answer', container: 'bank', request: 'POST /pay' };
  expect(failures).toMatchObject([{ schedule: [{ fault }] }]);
  expect(readFileSync(join(cwd, 'pay.html'), 'utf8')).toContain('What went wrong for ');
});
