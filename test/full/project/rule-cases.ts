// For each rule of the drill, a project that it has to name, and the change that mends it.

import { DUPLICATE_WRITE, NO_TIMEOUT, RETRY_STORM } from './outside-cases.js';

export interface RuleCase {
  /** The row and the column that show it. */
  readonly cell: readonly [service: string, fault: string];
  readonly services: Record<string, object>;
  readonly top?: object;
  readonly files?: Record<string, string>;
  /** The service at fault, and a part of the evidence. */
  readonly finding: readonly [service: string, evidence: string];
  /** Absent where the drill's own override file has to mend it. */
  readonly mended?: Partial<Pick<RuleCase, 'services' | 'top' | 'files'>>;
}

const restart = 'always';
const ports = ['8080:80'];
const server = { image: 'nginx', restart };
const web = { ...server, ports };
const redis = { image: 'redis:7', restart };
const SERVE = 'echo hi > /index.html; exec httpd -f';

const shell = (script: string, more = {}) =>
  ({ image: 'busybox', restart, command: ['sh', '-c', script.replaceAll('$', '$$$$')], ...more });
const node = (script: string, more = {}) =>
  ({ image: 'node:22', restart, ports, command: ['node', '-e', script], ...more });

const SLOW_SERVER = 'const server = http.createServer((_, out) => setTimeout(() => out.end(), 700)).listen(80);';

/** Asks Redis over one connection. `renews`: the test for a new connection before a request. */
const pooled = (renews: string) => node(`let link;
  http.createServer((_, out) => {
    if (${renews}) link = net.connect(6379, 'db').on('error', () => {});
    link.once('data', () => out.end()).write('PING\\r\\n', (error) => {
      if (error) { link = undefined; console.log('Error: connection lost'); out.writeHead(500).end(); }
    });
  }).listen(80);`, { depends_on: ['db'] });

const polling = (pause: number) => shell('httpd; while true; do if wget -qO /next db; then mv /next /index.html; '
  + `sleep 0.1; else rm /index.html; sleep ${pause}; fi; done`, { ports, depends_on: ['db'] });

const subnet = (more = {}) => ({ networks: { default: { ipam: { config: [{ subnet: '172.30.0.0/24', ...more }] } } } });

export const RULE_CASES: Record<string, RuleCase> = {
  'data-outside-volume': {
    cell: ['db', 'redeploy'],
    services: { web, db: { ...redis, working_dir: '/srv/db', command: 'redis-server --appendonly yes' },
      writer: { ...shell('while true; do redis-cli -h db incr n; sleep 1; done'), image: 'redis:7' } },
    finding: ['db', 'it syncs files in /srv/db'],
  },
  'duplicate-write': DUPLICATE_WRITE,
  'no-timeout': NO_TIMEOUT,
  'address-taken': {
    cell: ['web', 'power-loss'],
    services: { web: { ...web, depends_on: ['db'] },
      db: { ...server, networks: { default: { ipv4_address: '172.30.0.2' } } } },
    top: subnet(),
    finding: ['db', 'web started first and got 172.30.0.2'],
    mended: { top: subnet({ ip_range: '172.30.0.128/25' }) },
  },
  'no-restart-policy': {
    cell: ['web', 'kill'],
    services: { web: { ...web, deploy: { restart_policy: { delay: '1s' } } } },
    finding: ['web', 'status 137'],
  },
  'restart-limit': {
    cell: ['web', 'restarts'],
    services: { web: { ...web, restart: 'on-failure:3', stop_signal: 'SIGKILL' } },
    finding: ['web', 'status 137'],
  },
  'leftover-file': {
    cell: ['web', 'kill'],
    services: { web: shell('test -f /tmp/a.pid && echo FATAL /tmp/a.pid exists && echo bye && exit 1; '
      + `touch /tmp/a.pid; ${SERVE}`, { ports }) },
    finding: ['web', 'FATAL /tmp/a.pid exists'],
  },
  'lost-namespace': {
    cell: ['vpn', 'kill'],
    services: { vpn: shell('exec sleep 1d', { ports }), app: shell(SERVE, { network_mode: 'service:vpn' }) },
    finding: ['app', 'that vpn had before'],
    mended: { services: { app: shell('echo hi > /index.html; httpd; while ip link show eth0; do sleep 1; done; sleep 1',
      { network_mode: 'service:vpn' }) } },
  },
  'stale-address': {
    cell: ['api', 'redeploy'],
    services: { api: server,
      web: { ...web, depends_on: ['api'], volumes: ['./site.conf:/etc/nginx/conf.d/default.conf'] } },
    files: { 'site.conf': 'server {\n location / { proxy_pass http://api; } }' },
    finding: ['web', 'web still connects to 172.18.0.2, which api had before'],
    mended: { files: { 'site.conf': 'server { resolver 127.0.0.11 valid=2s; set $api api; '
      + 'location / { proxy_pass http://$api; } }' } },
  },
  'crash-loop': {
    cell: ['web', 'kill'],
    services: { web: shell(`mkdir /work || exit 1; ${SERVE}`, { ports }) },
    finding: ['web', 'File exists'],
    mended: { services: { web: shell(`mkdir -p /work; ${SERVE}`, { ports }) } },
  },
  'start-race': {
    cell: ['web', 'power-loss'],
    services: { db: server,
      web: shell('rm /index.html; sleep 0.5; wget db; exec httpd -f', { ports, depends_on: ['db'] }) },
    finding: ['web', 'in vain'],
    mended: { services: { web: shell('rm /index.html; wget db && exec httpd -f', { ports, depends_on: ['db'] }) } },
  },
  'dead-consumer': {
    cell: ['db', 'kill'],
    services: { web, db: server,
      worker: shell('while wget -qO /job db; do sleep 0.2; done; sleep 1d', { depends_on: ['db'] }) },
    finding: ['worker', 'has no connection'],
    mended: { services: { worker: shell('while wget -qO /job db; do sleep 0.2; done', { depends_on: ['db'] }) } },
  },
  'ignored-stop': {
    cell: ['web', 'redeploy'],
    services: { web: shell(SERVE, { ports }) },
    finding: ['web', 'it was killed after 10s'],
  },
  'slow-stop': {
    cell: ['web', 'redeploy'],
    services: { web: shell('echo hi > /index.html; httpd; trap "echo draining; sleep 4; exit" TERM; '
      + 'while true; do sleep 0.1; done', { ports, stop_grace_period: '2s' }) },
    finding: ['web', 'draining'],
  },
  'cut-requests': {
    cell: ['web', 'redeploy'],
    services: { web: node(`${SLOW_SERVER} process.on('SIGTERM', () => process.exit())`) },
    finding: ['web', 'were lost: 1'],
    mended: { services: { web: node(`${SLOW_SERVER} process.on('SIGTERM', () => server.close())`) } },
  },
  'stale-connections': {
    cell: ['db', 'idle'],
    services: { db: redis, web: pooled('!link') },
    finding: ['web', 'Error: connection lost'],
    mended: { services: { web: pooled('!link?.writable') } },
  },
  'slow-reconnect': {
    cell: ['db', 'kill'],
    services: { db: server, web: polling(15) },
    finding: ['web', 'made no attempt for 15s'],
    mended: { services: { web: polling(1) } },
  },
  'retry-storm': RETRY_STORM,
};
