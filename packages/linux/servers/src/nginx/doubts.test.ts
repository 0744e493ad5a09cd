// An ignored directive gets its doubt on the occasion on which a real nginx would have acted on it, and on no other.

import { SECOND, isCaveatEvent } from '@netreel/sim';
import { twoContainers } from '../testing.js';

const AROUND = `limit_req_zone $binary_remote_addr zone=all:1m rate=1r/s;
  map $http_upgrade $mapped { default upgrade; }
  upstream two { server 127.0.0.1:81 max_fails=0; server 127.0.0.1:82 max_fails=0; }
  upstream half { server 127.0.0.1:83; server 127.0.0.1:82; }
  upstream pool { server 127.0.0.1:82; server 127.0.0.1:81; keepalive 8; least_conn; }
  upstream sticky { ip_hash; server 127.0.0.1:82; server 127.0.0.1:81; }
  upstream named { ip_hash; server app:82 resolve; }
  server { listen 81; return 500; } server { listen 82; return 200; }`;

function doubtsOf(site: string, words: string): string[] {
  const lab = twoContainers();
  lab.files.put('/etc/nginx/nginx.conf', `http { ${AROUND} server { listen 80; ${site} } }`);
  lab.start('a', ['nginx']);
  lab.pass(SECOND);
  lab.run('a', ['sh', '-c', `curl -s ${words.replaceAll(/(?<=^| )\//g, 'http://127.0.0.1/')}`], {}, 5);
  const caveats = lab.machine.takeCommit(0, 1)!.records.flatMap(({ body }) => (isCaveatEvent(body) ? body : []));
  return caveats.flatMap(({ doubts, things }) => (doubts === '' ? [] : `${things[1]!}: ${doubts}`));
}

const pass = (upstream: string, more = ''): string => `location / { proxy_pass http://${upstream}; ${more} }`;

it.each([
  ['location /a { deny all; }', '/a', '/b', 'deny: answers'],
  ['auth_basic on; location /b { auth_basic off; }', '/a', '/b', 'auth_basic: answers'],
  ['rewrite ^/old /new;', '/old', '/new', 'rewrite: answers'],
  ["if ($request_method = 'OPTIONS') { return 204; }", '-X OPTIONS /', '/', 'if: answers'],
  ['if ($http_x_bot ~* bad) { return 403; }', '-H X-Bot:BAD /', '/', 'if: answers'],
  ['location /a { if (-f $request_filename) { return 403; } }', '/a', '/b', 'if: answers'],
  ['location / { limit_except GET { deny all; } }', '-X PUT /', '/', 'limit_except: answers'],
  ['client_max_body_size 4;', '-d 12345 /', '-d 1234 /', 'client_max_body_size: answers'],
  ['limit_req zone=all burst=1 nodelay;', '/ / /', '/ /', 'limit_req: answers'],
  ['error_page 404 =200 /; location /b { return 200; }', '/a', '/b', 'error_page: answers'],
  ['location /a { return 200 $mapped; }', '/a', '/b', 'map: answers'],
  ['location /a { expires 1h; }', '/a', '/b', 'expires: output'],
])('%s is met by %s, and not by %s', (site, meets, spares, doubt) => {
  expect([doubtsOf(site, meets), doubtsOf(site, spares)]).toEqual([[doubt], []]);
});

it.each([
  [pass('two', 'proxy_next_upstream error http_500;'), ['proxy_next_upstream: retries']],
  [pass('two', 'proxy_next_upstream error http_503;'), []],
  [pass('half', 'proxy_next_upstream off;'), ['proxy_next_upstream: retries']],
  [pass('half', 'proxy_next_upstream error http_503;'), []],
  [pass('pool', 'proxy_set_header Connection $mapped; proxy_send_timeout 5s;'), ['keepalive: delays']],
  [pass('sticky'), ['ip_hash: answers']],
  [pass('named'), ['ip_hash: answers']],
  [pass('$name:82', 'set $name localhost; resolver 8.8.8.8;'), ['resolver: answers']],
  [pass('$name:82', 'set $name localhost; resolver 127.0.0.11 ipv6=off valid=5s;'), []],
  [pass('two', 'resolver 8.8.8.8;'), []],
])('%s gives %j', (site, doubts) => expect(doubtsOf(site, '/')).toEqual(doubts));
