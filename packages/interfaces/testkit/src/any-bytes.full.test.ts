// Any bytes pass unchanged through every imitated program, server, socket, pipe and file.

import { createHash } from 'node:crypto';
import { RandomStream, SECOND } from '@netreel/sim';
import { MemoryFiles } from '@netreel/world';
import { TestLab, labOf } from './lab.js';

/** NUL, line ends, a BOM, U+FFFD, characters of each length, overlong forms, surrogates, and codes beyond Unicode. */
const SEQUENCES = '00 0d0a 0d0a0d0a efbbbf efbfbd c3a4 e282ac f09f9280 c080 e08080 eda080 edb280 f4908080 ff e282';
const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');

function drawn(seed: number, count: number): Buffer {
  const random = new RandomStream(seed, 'bytes');
  const sequences = SEQUENCES.split(' ').map(hex);
  const draw = (): Buffer => (random.below(2) ? sequences[random.below(sequences.length)]! : Buffer.of(random.word()));
  return Buffer.concat(Array.from({ length: count }, draw));
}

const PAYLOADS = [
  Buffer.concat([hex('efbbbf'), drawn(1, 3000), hex('f09f92')]),
  drawn(2, 40_000),
  // Segments cut these characters at every offset.
  Buffer.from('ä€💀'.repeat(1000)),
  // A binary message that reads as text with an incomplete last character.
  hex('0003e8'),
  // The word by which a source of text says that it has nothing yet.
  Buffer.from('wait'),
];

const NGINX = `server { listen 80; root /d; location /echo { proxy_pass http://box:7002; } }
  server { listen 81; location / { proxy_pass http://box:8080; } }`;
const HAPROXY = `defaults
    timeout connect 5s
    timeout client 5s
    timeout server 5s
  listen web
    mode http
    bind :80
    server web nginx:80
  listen echo
    mode tcp
    bind :7000
    server echo box:7000`;
const TRAEFIK_LABELS = [
  'enable=true',
  'http.routers.web.rule=PathPrefix(`/`)',
  'http.routers.web.entrypoints=web',
  'http.services.web.loadbalancer.server.port=80',
];
/** Answers a request with its body. */
const HTTP_ECHO = String.raw`while read -r line && [ "$line" != "$(printf '\r')" ]; do :; done
  printf "HTTP/1.1 200 OK\r\nContent-Length: $(wc -c < /d/sent)\r\nConnection: close\r\n\r\n"
  head -c $(wc -c < /d/sent)`;

const lab = new TestLab(labOf(1, 1, false));
const files = new MemoryFiles();

function run(line: string): string {
  const result = lab.command('host1', line, 120 * SECOND, files);
  expect(result).toMatchObject({ exit: 0 });
  return result!.stdout;
}

/** Runs a script in a container, in the folder that all containers share. */
function runIn(container: string, script: string): string {
  return lab.exec('host1', container, 'sh', '-c', `cd /d; ${script}`).output;
}

beforeAll(() => {
  const start = (name: string, rest: string): string =>
    run(`docker run -d --name ${name} --network net -v shared:/d ${rest}`);
  const labels = TRAEFIK_LABELS.map((label) => `-l 'traefik.${label}'`).join(' ');
  run(`docker network create net; echo '${NGINX}' > /nginx.conf; echo '${HAPROXY}' > /haproxy.cfg`);
  start('box', '-it nicolaka/netshoot sh');
  start('busybox', '-it busybox sh');
  start('nginx', `-v /nginx.conf:/etc/nginx/conf.d/default.conf ${labels} nginx`);
  start('haproxy', '-v /haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy:2.8');
  start(
    'traefik',
    '-v /var/run/docker.sock:/var/run/docker.sock traefik:v3.1 --providers.docker '
      + '--providers.docker.exposedByDefault=false --entrypoints.web.address=:80',
  );
  start('redis', 'redis');
  start('nats', 'nats');
  start('mosquitto', 'eclipse-mosquitto');
  runIn('box', `echo ${Buffer.from(HTTP_ECHO).toString('base64')} | base64 -d > echo.sh`);
  for (const server of [
    'socat TCP-LISTEN:7000,fork PIPE',
    'socat TCP-LISTEN:7001,fork EXEC:cat',
    'socat TCP-LISTEN:7002,fork "EXEC:sh /d/echo.sh"',
    'socat UDP-LISTEN:7003,fork PIPE',
    'socat UNIX-LISTEN:/tmp/echo,fork PIPE',
    'busybox httpd -f -p 8080 -h /d',
  ])
    run(`docker exec -d box ${server}`);
  run('docker exec -d busybox nc -ll -p 7000 -e cat');
  lab.wait(3 * SECOND);
});

function place(payload: Buffer): void {
  runIn('box', `rm -f got; echo ${payload.toString('base64')} | base64 -d > sent`);
}

function expectCarried(carry: (sizeBytes: number) => string): void {
  for (const payload of PAYLOADS) {
    place(payload);
    const printed = carry(payload.length);
    const got = Buffer.from(runIn('box', 'base64 got'), 'base64');
    expect([printed, got.length, got.equals(payload)]).toEqual(['', payload.length, true]);
  }
}

/** Each script takes the file `sent`, of SIZE bytes, to the file `got`. */
const SCRIPTS: Readonly<Record<string, readonly string[]>> = {
  box: [
    'cat < sent | cat | tee got > /dev/null',
    'cp sent copy; mv copy got',
    'head -c 2 sent > got; tail -c +3 sent >> got',
    'cat sent | head -c SIZE | tail -c SIZE > got',
    'head -n 2 sent > got; tail -n +3 sent >> got',
    '(dd if=sent bs=1 count=3; dd bs=3 skip=1 < sent) > got 2> /dev/null',
    'cp sent got; dd if=sent of=got bs=1 skip=1 seek=1 count=2 conv=notrunc status=none',
    'head -c 1 sent > log; tail -c +1 -f log > got & sleep 1; tail -c +2 sent >> log; sleep 2; kill $!',
    'gzip < sent | gunzip > got',
    'cat sent | base64 | base64 -d > got',
    'nc -N -l 9000 > got & sleep 1; nc -N box 9000 < sent; wait',
    'nc -N -l 9000 < sent & sleep 1; nc box 9000 > got; wait',
    'nc -u -l 9000 > got & sleep 1; nc -u -w 1 box 9000 < sent; kill $!',
    'nc -u -w 1 box 7003 < sent > got',
    'socat - TCP:box:7000 < sent > got',
    'socat - TCP:box:7001 < sent > got',
    'socat - TCP:busybox:7000 < sent > got',
    'socat - UDP:box:7003 < sent > got',
    'socat - UNIX-CONNECT:/tmp/echo < sent > got',
    'socat -u OPEN:sent CREATE:got',
    'socat - TCP:haproxy:7000 < sent > got',
    // The last byte arrives although the connection stays open.
    '(cat sent; sleep 3) | nc -N busybox 7000 > all & sleep 2; cp all got; wait',
    'bash -c "exec 3<> /dev/tcp/box/7001; cat sent >&3; head -c SIZE <&3 > got"',
    ...['box:8080', 'nginx', 'nginx:81', 'haproxy', 'traefik'].map((server) => `curl -sS -o got ${server}/sent`),
    'curl -sS nginx/sent > got',
    ...['box:7002', 'nginx', 'haproxy', 'traefik'].map((server) => `curl -sS --data-binary @sent ${server}/echo > got`),
    'cat sent | curl -sS -T - nginx/echo > got',
    // The server must find the end of the body to answer.
    'curl -s -m 5 -o /dev/null --data-binary @sent box:8080/ && cp sent got',
    String.raw`(printf 'CONNECT {"verbose":false}\r\nSUB a 1\r\nPUB a SIZE\r\n'; cat sent; printf '\r\n'; sleep 1) |
      nc -N nats 4222 | tail -n +3 | head -c SIZE > got`,
  ],
  busybox: [
    'nc -l -p 9000 > got & sleep 1; nc busybox 9000 < sent; wait',
    'nc box 7000 < sent > got',
    'wget -q -O got http://box:8080/sent',
    'wget -q -O - http://nginx/sent > got',
  ],
  redis: ['redis-cli -x set key < sent > /dev/null; redis-cli get key | head -c SIZE > got'],
  mosquitto: [
    'mosquitto_sub -t a -C 1 -N > got & sleep 1; mosquitto_pub -t a -f sent; wait',
    'mosquitto_pub -t b -r -s < sent; mosquitto_sub -t b -C 1 -N > got',
  ],
};

it.each(Object.entries(SCRIPTS).flatMap(([container, scripts]) => scripts.map((script) => [container, script])))(
  'carries any bytes in %s: %s',
  (container, script) => expectCarried((sizeBytes) => runIn(container, script.replaceAll('SIZE', String(sizeBytes)))),
);

it.each([
  'docker exec box cat /d/sent | docker exec -i busybox sh -c "cat > /d/got"',
  'docker exec box cat /d/sent | docker run --rm -i busybox cat | docker exec -i box sh -c "cat > /d/got"',
  'docker cp -q box:/d/sent /copy; docker cp -q /copy box:/d/got',
  'docker cp box:/d/sent - | docker cp -q - box:/tmp; docker exec box cp /tmp/sent /d/got',
])('carries any bytes on a host: %s', (line) => expectCarried(() => run(line)));

it('counts and sums any bytes', () => {
  for (const payload of PAYLOADS) {
    place(payload);
    const sums = ['md5', 'sha1', 'sha256'].map((name) => createHash(name).update(payload).digest('hex'));
    const printed = runIn('box', 'wc -c < sent; stat -c %s sent; md5sum < sent; sha1sum sent; cat sent | sha256sum');
    expect(printed.match(/^\w+/gm)).toEqual([String(payload.length), String(payload.length), ...sums]);
  }
});

it('keeps the characters of a text whole, wherever segments cut them', () => {
  const text = 'ä€💀'.repeat(10_000);
  place(Buffer.from(text));
  for (const script of ['nc -N box 7001 < sent', 'socat - TCP:busybox:7000 < sent', 'curl -s nginx/sent']) {
    expect([script, runIn('box', script) === text]).toEqual([script, true]);
  }
});

it('percent-encodes bytes, and finds a file by its percent-encoded name', () => {
  runIn('box', 'echo found > ä');
  expect(runIn('box', 'curl -s nginx/%C3%A4')).toBe('found\n');
  expect(runIn('box', String.raw`curl -sv -G --data-urlencode "a=$(printf 'ä\377')" nginx`)).toContain('?a=%C3%A4%FF ');
});
