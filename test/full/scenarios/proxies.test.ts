import { SECOND } from '@netreel/sim';
import { TestLab, labOf } from '@netreel/testkit';

const SOCKET = '-v /var/run/docker.sock:/var/run/docker.sock:ro';
const ECHO = 'server { listen 81; return 200 "$hostname $request_uri $http_x_forwarded_prefix"; }';

function start(hosts = 1) {
  const lab = new TestLab(labOf(hosts, 1, false));
  const run = (line: string, host = 'host1'): string => {
    const { stdout, stderr } = lab.command(host, line, 120 * SECOND)!;
    return (stdout + stderr).trim();
  };
  run(`echo '${ECHO}' > /echo.conf; docker network create net`);
  const backend = (name: string, options = ''): string =>
    run(
      `docker run -d --name ${name} -h ${name} --network net `
        + `-v /echo.conf:/etc/nginx/conf.d/default.conf ${options} nginx`,
    );
  const status = (target: string): string => run(`curl -s -o /dev/null -w '%{http_code}' ${target}`);
  return { run, backend, status };
}

const labels = (...texts: string[]): string => texts.map((text) => `-l 'traefik.${text}'`).join(' ');
const routed = (name: string, rule: string, ...more: string[]): string =>
  labels(
    'enable=true',
    `http.routers.${name}.rule=${rule}`,
    `http.services.${name}.loadbalancer.server.port=81`,
    ...more,
  );

describe('traefik with the Docker provider', () => {
  const { run, backend, status } = start();
  backend('one', routed('app', 'Host(`app.test`)'));
  backend(
    'api',
    routed(
      'api',
      'Host(`app.test`) && PathPrefix(`/api`)',
      'http.routers.api.middlewares=strip',
      'http.middlewares.strip.stripprefix.prefixes=/api',
    ),
  );
  backend('admin', routed('admin', 'PathPrefix(`/`)', 'http.routers.admin.entrypoints=inner'));
  backend('hidden', labels('http.routers.hidden.rule=Host(`hidden.test`)'));
  backend('wrong', routed('wrong', 'Host(wrong.test)'));
  run(`docker run -d --name apart ${routed('apart', 'Host(`apart.test`)')} nginx`);
  run(
    `docker run -d --network net --name cache ${labels(
      'enable=true',
      'tcp.routers.db.rule=HostSNI(`*`)',
      'tcp.routers.db.entrypoints=redis',
    )} redis`,
  );
  run(
    `docker run -d --name proxy --network net -p 80:80 -p 82:82 -p 8080:8080 ${SOCKET} traefik:v3.1 --api.insecure `
      + '--ping --providers.docker --providers.docker.exposedByDefault=false --entrypoints.web.address=:80 '
      + '--entryPoints.inner.address :82 --entrypoints.redis.address=:6379; sleep 1',
  );
  const app = (path = '/'): string => run(`curl -s -H 'Host: app.test' localhost${path}`);

  test('routes by host, path and entry point', () => {
    expect([app('/x?y'), app('/api/users'), run('curl -s localhost:82/z')]).toEqual([
      'one /x?y',
      'api /users /api',
      'admin /z',
    ]);
    expect(run('curl -s -H "Host: hidden.test" localhost')).toBe('404 page not found');
    expect(run('docker exec cache redis-cli -h proxy ping')).toBe('PONG');
  });

  test('times out on a container that shares no network with it', () => {
    expect(status('-H "Host: apart.test" localhost')).toBe('504');
  });

  test('tells what it routes, and what it cannot', () => {
    expect(run('curl -s localhost:8080/api/http/routers')).toContain('"name":"api@docker"');
    expect(run('docker logs proxy')).toMatch(/^ERR error while parsing rule Host\(wrong.test\).*wrong@docker$/);
    expect(run('docker exec proxy traefik healthcheck --ping')).toBe('OK: http://:8080/ping');
  });

  test('follows replicas as they turn healthy and stop, with each request of a connection', () => {
    backend('two', `${routed('app', 'Host(`app.test`)')} --health-cmd 'test -f /ready' --health-interval 1s`);
    run('sleep 3');
    expect([app(), app()]).toEqual(['one /', 'one /']);
    run('docker exec two touch /ready; sleep 4');
    expect(
      app('/ localhost/')
        .split(' / ')
        .map((text) => text.slice(0, 3))
        .sort(),
    ).toEqual(['one', 'two']);
    run('docker stop one; sleep 3');
    expect([app(), app()]).toEqual(['two /', 'two /']);
  });
});

test('a proxy passes on chunked requests, answers of unknown length, and upgraded connections', () => {
  const { run } = start();
  const server =
    'while read line && [ ${#line} -gt 1 ]; do case $line in Upgrade*) up=1;; esac; done; '
    + 'if [ "$up" ]; then printf "HTTP/1.1 101 OK\\r\\nUpgrade: echo\\r\\n\\r\\nhello "; cat; '
    + 'else read body; printf "HTTP/1.0 200 OK\\r\\n\\r\\ngot $body"; fi';
  run(`docker run -d --name app --network net --expose 81 busybox nc -ll -p 81 -e sh -c '${server}'
    docker run -d --network net -p 80:80 ${SOCKET} traefik --providers.docker; sleep 1`);
  const send = (rest: string): string =>
    run(`(printf 'POST / HTTP/1.1\\r\\nHost: app\\r\\n${rest}'; sleep 1) | nc localhost 80`).replaceAll('\r\n', '|');
  expect(send('Transfer-Encoding: chunked\\r\\n\\r\\n1\\r\\na\\r\\n2\\r\\nb\\n\\r\\n0\\r\\n\\r\\n')).toBe(
    'HTTP/1.1 200 OK|Transfer-Encoding: chunked|Connection: keep-alive||6|got ab|0',
  );
  expect(send('Upgrade: echo\\r\\nConnection: Upgrade\\r\\n\\r\\nworld')).toBe(
    'HTTP/1.1 101 OK|Upgrade: echo|Connection: Upgrade||hello world',
  );
});

test('traefik takes its file instead of its options, and routers from files', () => {
  const { run, backend } = start();
  backend('one');
  run(`printf '[entryPoints.web]\\naddress = ":81"\\n[providers.file]\\nfilename = "/routes.yml"\\n' > /traefik.toml
    echo '{ http: { routers: { a: { rule: "Path(\`/a\`)", service: a } },
      services: { a: { loadBalancer: { servers: [{ url: "http://one:1" }, { url: "http://one:81" }],
        healthCheck: { path: / } } } } } }' > /routes.yml
    docker run -d --network net -p 81:81 -v /traefik.toml:/etc/traefik/traefik.toml -v /routes.yml:/routes.yml \\
      traefik:2.11 --entrypoints.web.address=:80; sleep 1`);
  expect(run('curl -s localhost:81/a localhost:81/a localhost:81/b')).toBe('one /a one /a 404 page not found');
});

test('traefik 1 reads the labels of its time', () => {
  const { run, backend } = start();
  backend('one', labels('frontend.rule=Host:a.test,b.test;PathPrefixStrip:/v1', 'port=81'));
  run(`docker run -d --network net -p 80:80 ${SOCKET} traefik:1.7 --docker; sleep 1`);
  expect(run('curl -s -H "Host: b.test" localhost/v1/x')).toBe('one /x /v1');
});

test.each(['--providers.swarm', '--providers.docker.swarmMode'])('traefik %s finds all tasks', (option) => {
  const { run } = start(2);
  run(run('docker swarm init').match(/docker swarm join --token.*/)![0], 'host2');
  run(`docker network create -d overlay mesh
    docker service create -q --name app --replicas 2 --network mesh \\
      ${labels('http.services.app.loadbalancer.server.port=80')} traefik/whoami
    docker service create -q --name proxy --network mesh -p 80:80 --constraint node.role==manager \\
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik ${option}`);
  const names = (): number =>
    new Set(run('for n in 1 2 3; do curl -s -H "Host: app" 192.168.65.12; done').match(/"hostname":"\w+"/g)).size;
  expect(names()).toBe(2);
  run('docker service scale app=3; sleep 15');
  expect(names()).toBe(3);
});

describe('haproxy', () => {
  const { run, backend, status } = start();
  const CONFIGURATION = `defaults
      mode http
      timeout connect 1s
      timeout server 2000
    frontend web # a comment
      bind *:80
      acl api path_beg -i /api
      http-request deny if { path_end .php } !api
      use_backend api if api || { hdr(host) api.test }
      default_backend app
    backend app
      option httpchk GET /health
      default-server check inter 1s fall 2
      server one one:81 weight 2
      server two "\${SECOND}:81"
      server spare api:81 backup
    backend api
      http-request set-path %[path,regsub(^/api/?,/)]
      server-template api 3 late:81 resolvers docker init-addr none
    listen redis
      mode tcp
      bind :6379
      server cache cache:6379`;
  const proxy = (options: string): string =>
    run(
      `docker run ${options} --network net -e SECOND=two `
        + '-v /haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy:2.8',
    );
  for (const name of ['one', 'two', 'api']) backend(name);
  run(`echo '${CONFIGURATION}' > /haproxy.cfg`);
  const three = (): string[] =>
    run('curl -s localhost localhost localhost')
      .match(/[a-z]+/g)!
      .sort();

  test('does not start while the name of a server is unknown', () => {
    expect(proxy('--rm')).toContain("haproxy.cfg:23] : 'server redis/cache' : could not resolve address 'cache'");
    run('docker run -d --name cache --network net redis');
    proxy('-d --name proxy -p 80:80');
    expect(run('docker exec cache redis-cli -h proxy ping')).toBe('PONG');
  });

  test('chooses by ACLs, and finds servers that come later', () => {
    expect([status('localhost/a.php'), status('localhost/API/a.php')]).toEqual(['403', '503']);
    backend('late');
    expect(run('sleep 2; curl -s localhost/api/a.php')).toBe('late /a.php');
    run('docker pause late');
    expect(status('-H "Host: api.test" localhost')).toBe('504');
  });

  test('balances by weight over the servers that pass their check, then over the backup', () => {
    expect(three()).toEqual(['one', 'one', 'two']);
    run('docker pause one; sleep 5');
    expect(three()).toEqual(['two', 'two', 'two']);
    run('docker stop two; sleep 5');
    expect(three()).toEqual(['api', 'api', 'api']);
    run('docker unpause one; sleep 4');
    expect(three()).toEqual(['one', 'one', 'one']);
    expect(run('docker logs proxy')).toContain('Server app/one is DOWN, reason: Layer7 timeout.');
    expect(run('docker stop proxy; docker wait proxy')).toBe('proxy\n0');
  });
});
