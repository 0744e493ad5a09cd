// A failed check gets its mechanism from the calls that were in use, and none where the network is not at fault.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { runJob } from '@netreel/trials';
import type { Mechanism } from '@netreel/views';
import { ROOT } from '../../support/command.js';
import { sample } from '../../support/extent.js';

const { parse } = createRequire(join(ROOT, 'packages/labs/scenario/package.json'))('yaml');

function mechanismsOf(text: string): (Mechanism | undefined)[] {
  const report = runJob({ scenario: { name: 'mechanism', ...parse(text) }, files: {}, findsMechanisms: true });
  if ('refused' in report) throw new Error(report.refused);
  return report.failures.map(({ mechanism }) => mechanism);
}

const USERS = `
  - workload: { name: users, from: router, to: "http://host1/", rate: 5/s, for: 2s, timeout: 1500ms }
  - wait: 500ms`;
const ALL_ANSWERED = '\navailability: [{ of: users, atLeast: 100% }]';

/** A proxy before a program that keeps one connection to Redis. `again` runs when that has closed. */
const shop = (steps: string, again = 'setTimeout(connect, 500)'): string => `
hosts: 2
files:
  app.js: |
    let socket, isUp = false;
    function connect() {
      socket = require('net').connect(6379, 'db', () => (isUp = true));
      socket.on('error', () => {}).on('close', () => { isUp = false; ${again} });
    }
    connect();
    require('http').createServer((_, response) => {
      const fail = () => response.writableEnded || response.writeHead(500).end();
      if (!isUp) return fail();
      socket.once('close', fail).once('data', (data) => response.writableEnded || response.end(data));
      socket.write('INCR n\\r\\n');
    }).listen(80);
  proxy.conf: 'server { listen 80; location / { proxy_pass http://app; proxy_read_timeout 1s; } }'
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name db --network net redis:7 redis-server --appendonly yes --appendfsync always
  - host1: docker run -d --name app --network net -v /app.js:/app.js node:26-alpine node /app.js
  - wait: 2s
  - host1: docker run -d --name proxy --network net -p 80:80 -v /proxy.conf:/etc/nginx/conf.d/default.conf nginx
  - wait: 1s${steps}`;

const web = (steps: string, head = 'hosts: 1'): string => `
${head}
steps:
  - host1: docker run -d --name web -p 80:80 nginx${steps}`;

const swarm = (steps: string): string => `
hosts: 3
swarm: { managers: 2 }
steps:
  - host1: docker service create -q --name web -p 80:80 --constraint node.hostname==host2 nginx${steps}`;

const CASES: [name: string, scenario: string, kind: string, services: string[], text: RegExp][] = [
  [
    'a frozen store behind a proxy and a program',
    shop(`${USERS}\n  - fault: { freeze: db, for: 3s }${ALL_ANSWERED}`),
    'late-answers',
    ['app', 'db'],
    /^the router called proxy; proxy called app; app waited .* for db, which was frozen/,
  ],
  [
    'a connection that stalls there',
    shop(`${USERS}\n  - fault: { partition: [[host1], [host2]], for: 3s }${ALL_ANSWERED}`),
    'unreachable',
    ['app', 'db'],
    /app's open connection to db on host2 stalled/,
  ],
  [
    'a full disk',
    shop(`${USERS}\n  - fault: { disk: full, container: db }${ALL_ANSWERED}`),
    'full-disk',
    ['db'],
    /db could not write a file/,
  ],
  [
    'a name that a program looks up between the requests',
    shop(`\n  - fault: { kill: db }\n  - wait: 2s\n  - router: curl -fsS host1`),
    'lost-name',
    ['app', 'db'],
    /^app got no address for db: db has exited/,
  ],
  [
    'a client that has given up',
    shop(`\n  - fault: { kill: db, restore: true, for: 2s }\n  - wait: 10s\n  - router: curl -fsS host1`, ''),
    'not-reconnected',
    ['app', 'db'],
    /^app had lost its connection to db/,
  ],
  [
    'an address whose container has ended',
    shop(`${USERS}\n  - fault: { kill: app }${ALL_ANSWERED}`),
    'no-listener',
    ['proxy', 'app'],
    /proxy could not connect to app: app, which had the address/,
  ],
  [
    'a half-open connection',
    `
hosts: 2
steps:
  - host1: docker run -d --name db -p 6379:6379 redis:7
  - host2: docker run -d --name reader redis:7 redis-cli -h host1 subscribe news
  - wait: 2s
  - fault: { power-loss: host1, restore: true, for: 2s }
  - wait: 15s
  - router: echo PUBLISH news hello | nc -w 1 host1 6379
  - host2: docker logs reader
    expect: { stdout: hello }`,
    'half-open',
    ['reader', 'db'],
    /the other end of reader's open connection from port \d+ is gone/,
  ],
  [
    'a slow path',
    web(`${USERS}\n  - fault: { delay: 450ms, for: 3s }${ALL_ANSWERED}`),
    'late-answers',
    ['router', 'web'],
    /waited 1\.5s in vain for web, while packets were under way: the handshake took 900ms/,
  ],
  [
    'a frozen server behind docker-proxy',
    web('\n  - fault: { freeze: web }\n  - host1: curl -fsS -m 1 127.0.0.1'),
    'late-answers',
    ['host1', 'web'],
    /waited .* for web, which was frozen/,
  ],
  [
    'a refusal in a container that is removed',
    web('\n  - host1: docker run --rm busybox wget -qO- http://172.17.0.2:81'),
    'no-listener',
    [expect.any(String), 'web'],
    /could not connect to web: web listens on 80, and not on port 81/,
  ],
  [
    'a name in its own spelling, by which a secret is masked',
    web('\n  - host1: docker network create net\n  - host1: docker run --rm --network net busybox wget http://Tulip42'),
    'lost-name',
    [expect.any(String), 'Tulip42'],
    /for Tulip42: no container, service or alias is named Tulip42$/,
  ],
  [
    'a refusal after a lost SYN',
    web('\n  - router: ping -c 1 host1\n  - fault: { loss: 100%, for: 500ms }\n  - router: curl -fsS host1:81'),
    'no-listener',
    ['router', 'host1'],
    /nothing in host1 listens on port 81/,
  ],
  [
    'a task on a host that is cut off',
    swarm(`${USERS}\n  - fault: { partition: [[host1], [host2]], for: 3s }${ALL_ANSWERED}`),
    'unreachable',
    ['router', 'web'],
    /could not connect to web\.1 on host2/,
  ],
  [
    'no backend',
    swarm('\n  - host1: docker service scale web=0\n  - wait: 5s\n  - router: curl -fsS host1'),
    'no-backend',
    ['router', 'web'],
    /the service web has no running task/,
  ],
  [
    'a task that no leader replaces',
    swarm('\n  - fault: { power-loss: host2 }\n  - wait: 30s\n  - router: curl -fsS -m 2 host3'),
    'no-leader',
    ['router', 'web'],
    /because the swarm has no leader: it needs 2 of its 2 managers, and host2 has no power/,
  ],
  [
    'a command that needs a leader',
    swarm('\n  - fault: { power-loss: host2 }\n  - wait: 30s\n  - host1: docker service scale -d web=2'),
    'no-leader',
    [],
    /^the swarm has no leader/,
  ],
  [
    'writes that were only in memory',
    `
hosts: 1
steps:
  - host1: docker run -d --name db -p 6379:6379 redis:7
  - host1: docker run -d --name client redis:7 sleep 3600
  - workload:
      { name: visits, from: client, for: 3s, increment: redis-cli -h host1 incr n, read: redis-cli -h host1 incrby n 0 }
  - wait: 1s
  - fault: { kill: db, restore: true, for: 500ms }`,
    'restarted',
    ['db'],
    /^db started anew at .* had written nothing to a file/,
  ],
];

it.each(
  sample(CASES, [
    'a frozen store behind a proxy and a program',
    'a half-open connection',
    'a task that no leader replaces',
  ]),
)('finds %s', (_, scenario, kind, services, text) => {
  expect(mechanismsOf(scenario)).toEqual([{ kind, services, text: expect.stringMatching(text) }]);
});

const UNKNOWN: [name: string, scenario: string][] = [
  [
    'a wrong answer beside the failures of another client',
    web(`
  - host1: docker run -d --name noisy busybox sh -c 'while usleep 1000; do nc 172.17.0.2 81; done'
  - fault: { delay: 20ms }
  - router: curl -fsS host1
    expect: { stdout: Goodbye }`),
  ],
  [
    'a wrong answer after a refusal',
    web(`
  - fault: { kill: web, restore: true, for: 2s }
  - router: until curl -fsS host1; do sleep 1; done
    expect: { stdout: Goodbye }`),
  ],
  [
    "a lost key beside another client's half-open connection",
    `
hosts: 2
steps:
  - host1: docker run -d --name db -p 6379:6379 redis:7
  - host2: docker run -d --name reader redis:7 redis-cli -h host1 subscribe news
  - router: echo SET key kept | nc -w 1 host1 6379
  - wait: 2s
  - fault: { power-loss: host1, restore: true, for: 2s }
  - wait: 15s
  - router: echo GET key | nc -w 1 host1 6379
    expect: { stdout: kept }`,
  ],
  [
    "a command beside a workload's failures",
    web(`${USERS}\n  - fault: { kill: web }\n  - router: sleep 1; false\navailability: [{ of: users, atLeast: 1% }]`),
  ],
];

it.each(sample(UNKNOWN, ['a wrong answer after a refusal']))('says nothing of %s', (_, scenario) => {
  expect(mechanismsOf(scenario)).toEqual([undefined]);
});
