// TCP with certificates: who has one of the engine's authority is let in, anybody else is not.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { engineProfile } from '@netreel/sim';
import { placeOf, readTlsFolder } from './address.js';
import { DockerSocket } from './server.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-tls-'));
let socket: DockerSocket;

const openssl = (...words: string[]): void => {
  execFileSync('openssl', words, { cwd: folder, stdio: 'ignore' });
};

/** An authority, and a certificate of it for 127.0.0.1. */
function authority(name: string, certificate: string): void {
  openssl('req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', `/CN=${name}`, '-keyout',
    `${name}.key`, '-out', `${name}.pem`);
  openssl('req', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=127.0.0.1', '-keyout', `${certificate}key.pem`, '-out',
    'request.pem');
  writeFileSync(join(folder, 'names'), 'subjectAltName=IP:127.0.0.1\n');
  openssl('x509', '-req', '-in', 'request.pem', '-CA', `${name}.pem`, '-CAkey', `${name}.key`, '-CAcreateserial',
    '-days', '2', '-extfile', 'names', '-out', `${certificate}cert.pem`);
}

const present = spawnSync('openssl', ['version'], { stdio: 'ignore' }).status === 0;
if (!present) console.warn('there is no openssl here: TCP with certificates is not tried');

(present ? describe : describe.skip)('a socket with certificates', () => {
  beforeAll(async () => {
    authority('ca', '');
    authority('stranger', 'strange');
    socket = await DockerSocket.listen(placeOf('tcp://127.0.0.1:0', folder), {
      call: (_request, listener) => {
        setImmediate(() => listener.answered({ status: 200, body: null }));
        return { given: () => undefined, inputEnded: () => undefined, abandon: () => undefined };
      },
    }, engineProfile);
  });

  afterAll(async () => {
    await socket.close();
    rmSync(folder, { recursive: true });
  });

  /** What `GET /_ping` comes to with these certificates. */
  function ping(own: { readonly cert?: string; readonly key?: string }): Promise<string> {
    return new Promise((resolve) => {
      const file = (name: string | undefined): Buffer | undefined =>
        (name === undefined ? undefined : readFileSync(join(folder, name)));
      const asked = request({ host: '127.0.0.1', port: socket.port, path: '/_ping', agent: false, ca: file('ca.pem'),
        cert: file(own.cert), key: file(own.key) }, (response) => {
        response.on('data', (bytes) => resolve(String(bytes)));
        response.on('error', () => resolve('refused'));
      });
      asked.on('error', () => resolve('refused'));
      asked.end();
    });
  }

  it('lets in who has a certificate of the authority', async () => {
    expect(await ping({ cert: 'cert.pem', key: 'key.pem' })).toBe('OK');
  });

  it('refuses who has none, or a stranger\'s', async () => {
    expect(await ping({})).toBe('refused');
    expect(await ping({ cert: 'strangecert.pem', key: 'strangekey.pem' })).toBe('refused');
  });

  it('names the certificate that is missing', () => {
    expect(() => readTlsFolder(join(folder, 'nowhere'))).toThrow(/nowhere\/ca\.pem: cannot be read$/);
  });
});
