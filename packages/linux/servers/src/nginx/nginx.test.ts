import { SECOND } from '@netreel/sim';
import { twoContainers } from '../testing.js';

const FRONT = `http {
  upstream app { server 172.18.0.3:81 weight=2; server 172.18.0.3:82; server 172.18.0.3:1; }
  include sites/*.conf;
  server { listen 8080; server_name *.test; return 301 https://$host$request_uri; }
}
stream { server { listen 9000; proxy_pass 172.18.0.3:82; } }`;
const SITE = `server {
  listen 8080; root /srv; proxy_read_timeout 2s; # a comment {
  location / { try_files $uri $uri/ /index.html; }
  location /files/ { alias /srv/; }
  location /api/ { proxy_pass http://app/v1/; proxy_set_header X-Real-IP $remote_addr; }
  location ~* \\.php$ { return 403; }
  location = /down { proxy_pass http://172.18.0.3:1; }
  location /slow { proxy_pass http://172.18.0.3:83; }
}`;
const BACK = 'http { server { listen 81; listen 82; return 200 "$server_port $request_uri $http_x_real_ip\\n"; } }';

describe('nginx with a configuration', () => {
  const lab = twoContainers();
  const run = (line: string): string => lab.run('a', ['sh', '-c', line], {}, 4).stdout;
  for (const [path, text] of Object.entries({
    '/etc/nginx/nginx.conf': FRONT,
    '/etc/nginx/sites/a.conf': SITE,
    '/back.conf': BACK,
    '/srv/index.html': 'home',
    '/srv/a.txt': 'a',
  }))
    lab.files.put(path, text);
  lab.start('b', ['sh', '-c', 'nc -ll -p 83 -e sleep 100 & nginx -c /back.conf']);
  const front = lab.start('a', ['nginx']);
  lab.pass(SECOND);

  test.each([
    ['/', 'home'],
    ['/a.txt', 'a'],
    ['/no/such', 'home'],
    ['/files/a.txt', 'a'],
    ['/files/b', '404 Not Found'],
    ['/api/x.PHP', '403 Forbidden'],
    ['/down', '502 Bad Gateway'],
    ['/slow', '504 Gateway Time-out'],
  ])('answers %s with %s', (path, text) => {
    expect(run(`curl -s 127.0.0.1:8080${path}`).replace(/^[^]*<title>(.*)<\/title>[^]*$/, '$1')).toBe(text);
  });

  test('balances by weight, and leaves out a server that has failed', () => {
    const lines = run('for i in $(seq 6); do curl -s -d x 127.0.0.1:8080/api/a?b; done').trim().split('\n');
    expect(lines.sort()).toEqual([81, 81, 81, 81, 82, 82].map((port) => `${port} /v1/a?b 127.0.0.1`));
    expect(front.stderr.match(/refused/g)!.length).toBeLessThan(3);
  });

  test('chooses a server by name, and carries streams', () => {
    expect(run('curl -si -H "Host: a.test" 127.0.0.1:8080/x')).toContain('Location: https://a.test/x');
    expect(run('curl -s 127.0.0.1:9000/x')).toBe('82 /x \n');
  });

  test('reloads on SIGHUP', () => {
    lab.files.put('/etc/nginx/sites/b.conf', 'server { listen 8081; return 200 new; }');
    lab.processes.signal(front.pid, 'SIGHUP');
    expect(run('sleep 1; curl -s 127.0.0.1:8081')).toBe('new');
  });

  test.each([
    ['http {\n listen 80 }', 'unexpected "}" in /bad.conf:2'],
    ['include bad.conf;', 'more than 20 levels'],
    ['http { server { location / { proxy_pass http://gone; } } }', 'host not found in upstream "gone"'],
  ])('refuses %j', (text, message) => {
    lab.files.put('/bad.conf', text);
    expect(lab.run('a', ['nginx', '-t', '-c', '/bad.conf']).stderr).toContain(message);
  });
});
