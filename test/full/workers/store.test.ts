// One suite for both kinds of store, through the bundled command.

import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isInstalled } from '../../support/terminal.js';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { PATIENCE_MS } from './processes.js';
import { S3_ENVIRONMENT, startS3 } from './s3-server.js';

jest.setTimeout(PATIENCE_MS);

function storeSuite(folder: string, location: () => string, sharedBytes: number): void {
  const on = (machine: string, ...words: string[]) =>
    netreel([...words, '--store', location()], { home: join(folder, machine), environment: S3_ENVIRONMENT });

  it('carries a run and its shared files to another machine, and deletes it', async () => {
    mkdirSync(join(folder, 'data'));
    writeFileSync(join(folder, 'data', 'noise'), randomBytes(sharedBytes));
    writeFileSync(join(folder, 'a.yaml'), 'hosts: 1\nshare: data\nsteps: [host1: docker ps]\n');
    const ran = await on('writer', 'run', join(folder, 'a.yaml'), '--json');
    expect(ran).toMatchObject({ status: 0, stderr: expect.stringContaining(`store    ${location()}`) });
    const { run, history } = lastObject(ran);
    expect(lastObject(await on('reader', 'ls', '--json'))).toMatchObject([{ run, history, verdict: 'held' }]);
    // A warm process would still have the shared files in memory.
    const cold = { environment: S3_ENVIRONMENT, isCold: true };
    const reader = { ...cold, home: join(folder, 'reader') };
    expect(await netreel(['verify', 'a-', '--store', location()], reader)).toMatchObject({ status: 0, stderr: '' });
    const reel = join(folder, 'exported.reel');
    expect(await on('exporter', 'export', 'a-', '--reel', reel)).toMatchObject({ status: 0 });
    expect(await netreel(['verify', reel], { ...cold, home: join(folder, 'recipient') })).toMatchObject({ status: 0 });
    expect((await on('reader', 'rm', 'last')).stdout).toContain(`${run} deleted`);
    expect((await on('reader', 'verify', 'last')).status).toBe(3);
  });
}

describe('a folder', () => {
  const folder = temporaryFolder();
  storeSuite(folder, () => join(folder, 'the store'), 1_000);
});

describe('without the name of a run', () => {
  const folder = temporaryFolder();
  const store = join(folder, 'store');
  const home = join(folder, 'reader');
  const read = (...words: string[]) => netreel([...words, '--store', store], { home });
  let newest: string;
  afterAll(() => netreel(['serve', '--end'], { home }));

  it('an empty store is named, and needed only by commands that read it', async () => {
    mkdirSync(store);
    expect(await read('console')).toMatchObject({ status: 3, stderr: `netreel: store ${store}: it holds no runs\n` });
    expect(await read('serve')).toMatchObject({ status: 2, stderr: expect.stringContaining('--store needs --at') });
    expect(await read('console', '--name', 'lab')).toMatchObject({ status: 2 });
    expect(await read('serve', '--end')).toMatchObject({ status: 0, stderr: '' });
  });

  it('serve takes the newest run, and says so', async () => {
    for (const name of ['old', 'new']) {
      writeFileSync(join(folder, `${name}.yaml`), 'hosts: 1\nsteps: [host1: docker ps]\n');
      newest = lastObject<{ run: string }>(
        await netreel(['run', join(folder, `${name}.yaml`), '--json', '--store', store], {
          home: join(folder, 'writer'),
        }),
      ).run;
    }
    expect(await read('serve', '--at', 'end', '--detach')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`# ${newest} at `),
      stderr: expect.stringContaining(`${newest} is the newest of 2 stored runs`),
    });
    expect(await read('serve', '--end')).toMatchObject({ status: 0, stderr: '' });
  });

  it('the console opens it', async () => {
    const served = await startConsole(['--store', store], { home: join(folder, 'viewer') });
    expect(await served.stop()).toBe(0);
    expect(served.address.href).toContain(newest);
  });
});

(isInstalled('weed') ? describe : describe.skip)('S3 (needs SeaweedFS)', () => {
  let server: Awaited<ReturnType<typeof startS3>>;
  afterAll(() => server.stop());
  const folder = temporaryFolder();
  beforeAll(async () => {
    server = await startS3(folder);
  });
  // Large enough for a multipart upload.
  storeSuite(folder, () => `s3://netreel/team a/runs?endpoint=${server.endpoint}`, 6_000_000);

  it('names a missing bucket, a wrong key and a server that is down', async () => {
    const list = (bucket: string, more = {}) =>
      netreel(['ls', '--store', `s3://${bucket}?endpoint=${server.endpoint}`], {
        home: folder,
        environment: { ...S3_ENVIRONMENT, ...more },
      });
    expect(await list('other')).toMatchObject({ status: 3, stderr: expect.stringContaining('bucket does not exist') });
    expect(await list('netreel', { AWS_SECRET_ACCESS_KEY: 'typo' })).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('signature'),
    });
    await server.stop();
    expect(await list('netreel')).toMatchObject({ status: 5, stderr: expect.stringContaining('ECONNREFUSED') });
  });
});
