// Pulls from registries on the loopback that have the faults which a real one shows only by chance.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { type IncomingMessage, type Server, type ServerResponse, createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { resolveImage } from '../resolve/resolve.js';
import { digestOf } from '../store/store.js';
import { configurationOf, machineBeside, tarOf, temporaryStore } from '../testing.js';

/** Returns something true if it has dealt with the request. */
type Handler = (request: IncomingMessage, response: ServerResponse) => unknown;

const AUTH = Buffer.from('ann:se:cret').toString('base64');
const FOUND = { isFound: true, source: 'registry' };
const store = temporaryStore();
const servers = new Map<string, Server>();
const contents = new Map<string, Buffer>();
let layers: Buffer[];

beforeAll(async () => {
  layers = await Promise.all(['a', 'b', 'c'].map((name) => tarOf([{ name, text: name }])));
  const [config, ...rest] = [Buffer.from(configurationOf(layers)), ...layers].map((blob) => {
    contents.set(digestOf(blob), blob);
    return { digest: digestOf(blob), size: blob.length };
  });
  contents.set('latest', Buffer.from(JSON.stringify({ schemaVersion: 2, config, layers: rest })));
});

afterEach(() => {
  for (const server of servers.values()) server.close().closeAllConnections();
  servers.clear();
});

const contentOf = ({ url }: IncomingMessage): Buffer => contents.get(url!.split('/').at(-1)!)!;
const serve: Handler = (request, response) => response.end(contentOf(request));
const needs =
  (authorization: string, challenge: string): Handler =>
  ({ headers }, response) =>
    headers.authorization !== authorization && response.writeHead(401, { 'www-authenticate': challenge }).end();
const needsLogin = needs(`Basic ${AUTH}`, 'Basic realm="no Bearer here"');

async function registry(first: Handler = () => false): Promise<string> {
  const server = createServer((request, response) => first(request, response) || serve(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  servers.set(host, server);
  return host;
}

function pull(host: string, environment = {}, files = {}, isLocal = false): ReturnType<typeof resolveImage> {
  const machine = machineBeside(store(), { NETREEL_REGISTRIES: [...servers.keys()].join(), ...environment }, files);
  return resolveImage(store(), `${host}/shop/api`, { order: 'store-first', machine, isLocal });
}

test('every request may fail once', async () => {
  const failed = new Set<unknown>();
  expect(
    await pull(
      await registry(
        ({ url }, response) =>
          !failed.has(url) && failed.add(url) && response.writeHead(503, { 'retry-after': '0' }).end(),
      ),
    ),
  ).toMatchObject(FOUND);
  expect(failed.size).toBe(contents.size);
});

test('a long rate limit is reported with its wait', async () => {
  expect(
    await pull(await registry((_, response) => response.writeHead(429, { 'retry-after': '3600' }).end())),
  ).toMatchObject({ failures: [{}, { kind: 'rate-limited', message: expect.stringContaining('3600 s') }] });
});

test('no registry is asked for a local image', async () => {
  expect(await pull(await registry(), {}, {}, true)).toMatchObject({ failures: [{}, { kind: 'not-asked' }] });
});

test.each([true, false])('a short download resumes; the server knows ranges: %s', async (knowsRanges) => {
  const offsets: number[] = [];
  expect(
    await pull(
      await registry((request, response) => {
        if (contentOf(request) !== layers[0]) return false;
        const from = Number(/\d+/.exec(request.headers.range ?? '0'));
        offsets.push(from);
        if (knowsRanges) response.writeHead(206, { 'content-range': `bytes ${from}-2047/2048` });
        return response.end(layers[0].subarray(knowsRanges ? from : 0, from + 300));
      }),
    ),
  ).toMatchObject(FOUND);
  expect(offsets).toEqual([0, 300, 600, 900, 1200, 1500, 1800]);
});

test('every answer may break off once', async () => {
  const broken = new Set<unknown>();
  expect(
    await pull(
      await registry(
        (request, response) =>
          !broken.has(request.url)
          && broken.add(request.url)
          && response.write(contentOf(request).subarray(0, 40), () => response.destroy()),
      ),
    ),
  ).toMatchObject(FOUND);
});

test('three layers are asked for before one arrives', async () => {
  const held: (() => void)[] = [];
  expect(
    await pull(
      await registry((request, response) => {
        if (!layers.includes(contentOf(request))) return false;
        if (held.push(() => serve(request, response)) === layers.length) for (const answer of held) answer();
        return true;
      }),
    ),
  ).toMatchObject(FOUND);
});

test('the target of a redirect gets its own token, and never the first login', async () => {
  const shown = new Set<unknown>();
  const back: string = await registry((request, response) => {
    shown.add(request.headers.authorization);
    if (!request.url!.startsWith('/token')) {
      const challenge = `Basic realm="x", Bearer realm="http://${back}/token",scope="more"`;
      return needs('Bearer good', challenge)(request, response);
    }
    return response.end(JSON.stringify({ token: request.url!.includes('scope=more') ? 'good' : 'bad' }));
  });
  const front = await registry(
    (request, response) =>
      needsLogin(request, response) || response.writeHead(307, { location: `http://${back}${request.url}` }).end(),
  );
  expect(
    await pull(front, { DOCKER_AUTH_CONFIG: JSON.stringify({ auths: { [front]: { auth: AUTH } } }) }),
  ).toMatchObject(FOUND);
  expect([...shown]).toEqual([undefined, 'Bearer good']);
});

test.each([
  ['home/.docker/config.json', 'https://HOST/v1/', { username: 'ann', password: 'se:cret' }],
  ['home/.config/containers/auth.json', 'HOST/shop', { auth: AUTH }],
  [`run/user/${process.getuid!()}/containers/auth.json`, 'HOST', { auth: AUTH }],
])('the login comes from %s', async (file, key, login) => {
  const host = await registry(needsLogin);
  const auths = { [`${host}/shop/a`]: { auth: 'd3Jvbmc=' }, [key.replace('HOST', host)]: login };
  expect(await pull(host, {}, { [file]: { auths } })).toMatchObject(FOUND);
});

test('a refusal names the credential helper that is missing', async () => {
  expect(
    await pull(await registry(needsLogin), {}, { 'home/.docker/config.json': { credsStore: 'gone' } }),
  ).toMatchObject({ failures: [{}, { kind: 'denied', message: expect.stringContaining('docker-credential-gone') }] });
});

test('the mirrors of daemon.json are asked in turn', async () => {
  const hosts = [await registry((_, response) => response.writeHead(404).end()), await registry()];
  const daemon = { 'registry-mirrors': hosts.map((host) => `http://${host}/`) };
  expect(await pull('docker.io', {}, { 'etc/docker/daemon.json': daemon })).toMatchObject({
    address: hosts[1],
    warnings: [],
  });
});

test('the registry follows a mirror that fails, with a warning', async () => {
  const [mirror, host] = [await registry(needsLogin), await registry()];
  expect(await pull(host, { NETREEL_REGISTRY_MIRRORS: `${host}=http://${mirror}` })).toMatchObject({
    address: host,
    warnings: [expect.stringContaining(`${mirror} answers 401`)],
  });
});

describe('with TLS', () => {
  const pemFor = (name: string): string =>
    execFileSync(
      'openssl',
      `req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=${name} -keyout -`.split(' '),
      { encoding: 'utf8', stdio: 'pipe' },
    );

  /** The proxy itself answers in the tunnel, so no connection to `host` is made. */
  async function throughProxy(host: string, pem: string) {
    const behind = createTlsServer({ key: pem, cert: pem }, serve);
    const proxy = await registry();
    servers.get(proxy)!.on('connect', ({ headers }, socket) => {
      if (headers['proxy-authorization'] !== `Basic ${AUTH}`) socket.end('HTTP/1.1 407 No\r\n\r\n');
      else socket.write('HTTP/1.1 200 OK\r\n\r\n', () => behind.emit('connection', socket));
    });
    return (files: Record<string, string>, environment = {}, login = 'ann:se%3Acret@'): Promise<unknown> =>
      pull(host, { NETREEL_REGISTRIES: host, HTTPS_PROXY: `http://${login}${proxy}`, ...environment }, files);
  }
  const refused = (reason: RegExp) => ({ failures: [{}, { message: expect.stringMatching(reason) }] });

  test('a proxy with a login leads to a registry whose authority is in certs.d', async () => {
    const pem = pemFor('DNS:registry.test');
    const through = await throughProxy('registry.test', pem);
    const files = { 'etc/docker/certs.d/registry.test/ca.crt': pem };
    expect(await through(files, {}, '')).toMatchObject(refused(/proxy.*407/));
    expect(await through(files)).toMatchObject(FOUND);
  });

  test.each(['etc/pki/tls/certs/ca-bundle.crt', 'etc/ssl/certs/company.pem'])(
    "the system's %s counts",
    async (file) => {
      const pem = pemFor('DNS:registry.test');
      const through = await throughProxy('registry.test', pem);
      expect(await through({})).toMatchObject(refused(/self-signed certificate; .* SSL_CERT_FILE$/));
      expect(await through({ [file]: pem })).toMatchObject(FOUND);
    },
  );

  test.each(['SSL_CERT_FILE', 'SSL_CERT_DIR'])('%s names another place', async (variable) => {
    const pem = pemFor('DNS:registry.test');
    const through = await throughProxy('registry.test', pem);
    const { root } = machineBeside(store(), {}, { 'own/ca.pem': pem });
    const place = variable.endsWith('FILE') ? `${root}/own/ca.pem` : `${root}/none:${root}/own`;
    expect(await through({}, { [variable]: place })).toMatchObject(FOUND);
  });

  test.each([
    ['IP:192.0.2.1', FOUND],
    ['DNS:localhost', refused(/does not match/)],
  ])('in a tunnel to an address, a certificate for %s is checked against that address', async (name, outcome) => {
    const pem = pemFor(name);
    const through = await throughProxy('192.0.2.1', pem);
    expect(await through({ 'etc/ssl/cert.pem': pem })).toMatchObject(outcome);
  });
});
