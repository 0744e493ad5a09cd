import { X509Certificate } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { authorityCertificate, issue } from '@netreel/scenario';
import { caCommand, issueCommand } from './ca.js';
import type { CommandContext } from '../context.js';

let printed = '';
const context = {
  out: (text: string) => {
    printed += text;
  },
} as CommandContext;
const folder = mkdtempSync(join(tmpdir(), 'netreel-ca-'));
beforeEach(() => {
  printed = '';
});
afterAll(() => rmSync(folder, { recursive: true }));

const authority = new X509Certificate(authorityCertificate());
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

describe('the authority of labs', () => {
  it('is printed', () => {
    caCommand(context, {});
    expect(printed).toBe(authorityCertificate());
    expect(authority.ca).toBe(true);
    expect(authority.verify(authority.publicKey)).toBe(true);
  });

  it('issues certificates for names and addresses, the same ones each time', () => {
    const names = ['web.shop', '*.shop', '10.0.1.2', 'fd00::1:2'];
    issueCommand(context, names, { out: folder });
    expect(printed).toBe(`${join(folder, 'web.shop.crt')}\n${join(folder, 'web.shop.key')}\n`);
    const certificate = new X509Certificate(read('web.shop.crt'));
    expect(certificate.verify(authority.publicKey) && certificate.checkIssued(authority)).toBe(true);
    expect(certificate.subjectAltName).toBe(
      'DNS:web.shop, DNS:*.shop, IP Address:10.0.1.2, IP Address:FD00:0:0:0:0:0:1:2',
    );
    expect(issue(names)).toEqual({ certificate: read('web.shop.crt'), key: read('web.shop.key') });
    expect(statSync(join(folder, 'web.shop.key')).mode & 0o777).toBe(0o600);
    issueCommand(context, names, { out: folder });
  });

  it('issues certificates that end', () => {
    issueCommand(context, ['soon'], { out: folder, from: Date.UTC(2024, 0, 1), until: Date.UTC(2024, 0, 1, 0, 10) });
    const { validFrom, validTo } = new X509Certificate(read('soon.crt'));
    expect([validFrom, validTo]).toEqual(['Jan  1 00:00:00 2024 GMT', 'Jan  1 00:10:00 2024 GMT']);
  });

  it('is good for real servers and clients', async () => {
    const { certificate, key } = issue(['localhost']);
    const server = createServer({ cert: certificate, key }, (_, response) => response.end());
    await new Promise<void>((done) => {
      server.listen(0, '127.0.0.1', done);
    });
    const { port } = server.address() as AddressInfo;
    const status = await new Promise((done, fail) => {
      get({ port, host: 'localhost', ca: authorityCertificate(), agent: false }, (response) => {
        response.resume();
        done(response.statusCode);
      }).on('error', fail);
    });
    expect(status).toBe(200);
    await new Promise((done) => {
      server.close(done);
    });
  });

  it.each(['a b', '', '-x', 'web..shop', 'a.*', 'https://web'])('refuses %j as a name', (name) => {
    expect(() => issueCommand(context, [name], { out: folder })).toThrow('is neither a host name nor an address');
  });

  it("overwrites nobody's file, and says where it cannot write", () => {
    writeFileSync(join(folder, 'mine.key'), 'precious');
    expect(() => issueCommand(context, ['mine'], { out: folder })).toThrow('holds something else');
    expect(read('mine.key')).toBe('precious');
    expect(existsSync(join(folder, 'mine.crt'))).toBe(false);
    expect(() => caCommand(context, { out: join(folder, 'mine.key', 'ca.crt') })).toThrow('is not a folder');
    caCommand(context, { out: join(folder, 'new', 'ca.crt') });
    expect(read('new/ca.crt')).toBe(authorityCertificate());
    expect(() => issueCommand(context, ['x'], { out: folder, from: 2, until: 1 })).toThrow('must come after');
  });
});
