// tar and gzip on a host, and what a replaced host forgets.

import { gunzipSync, gzipSync } from 'node:zlib';
import { TestLab, labOf } from './lab.js';

let lab: TestLab;
beforeEach(() => {
  lab = new TestLab(labOf(1, 1, false));
  shell('mkdir -p /a/in /b; echo one > /a/in/x; ln -s in/x /a/link; head -c 3000 /dev/urandom > /a/random');
});

const shell = (line: string) => lab.shell('host1', line);
const BYTES = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));

it('gzip reads and writes what zlib does', () => {
  const { stdout } = shell(`echo ${gzipSync(BYTES).toString('base64')} | base64 -d | gunzip | gzip -9 | base64`);
  expect(gunzipSync(Buffer.from(stdout, 'base64'))).toEqual(BYTES);
});

it('gzip replaces a file, and notices one that is cut off or empty', () => {
  expect(shell('cd /a; gzip random && ls && gunzip -k random.gz && wc -c < random').stdout).toMatch(/random.gz\n3000/);
  expect(shell('head -c 100 /a/random.gz | gzip -t').exitCode).toBe(1);
  expect(shell('zcat < /dev/null').exitCode).toBe(1);
});

it.each([
  'tar czf /t -C /a . && tar xf /t -C /b',
  'tar -cf - /a | gzip | tar -xzC/b --strip-components=1',
  'cd /a; tar --create --file=/t . && cd /b && tar xvf /t --strip-components 1',
  'docker run --rm -v /a:/a busybox tar cz -C /a . | docker run --rm -i -v /b:/b busybox tar xz -C /b',
])('%s copies a tree', (line) => {
  expect(shell(line).exitCode).toBe(0);
  expect(shell('cmp /a/random /b/random && readlink /b/link && cat /b/link').stdout).toBe('in/x\none\n');
});

it('tar -h follows a link to a folder, but none that leads in a circle', () => {
  const { stdout, stderr } = shell(
    'cd /a; ln -s in also; ln -s . in/p; ln -s .. in/q; tar chf /t .; echo $?; tar tf /t',
  );
  expect(stdout).toMatch(/^2\n(.*\n)*\.\/also\/x\n/);
  expect(stderr.match(/Too many levels of symbolic links/g)).toHaveLength(4);
});

it('tar and cp -a keep the owners that chown has set', () => {
  shell('chown -R 999:70 /a/in; chmod 700 /a/in; tar cf - -C /a in | tar xf - -C /b; cp -a /b/in /b/copy');
  const header = Buffer.from(shell('tar cf - -C /b copy | base64').stdout, 'base64');
  const numbers = [100, 108, 116].map((at) => parseInt(header.toString('latin1', at, at + 7), 8));
  expect(numbers).toEqual([0o700, 999, 70]);
});

it('tar chooses and excludes members', () => {
  expect(shell("tar cf /t --exclude='ran*' -C /a .; tar tf /t").stdout).toBe('./\n./in/\n./in/x\n./link\n');
  expect(shell('tar xf /t -C /b ./in; ls /b').stdout).toBe('in\n');
});

it.each([
  ['tar cf /t /absent', 'Cannot stat'],
  ['tar xzf /a/in/x', 'does not look like a tar archive'],
  ['tar cJf /t /a', 'option -J is not simulated'],
])('%s fails', (line, message) => {
  expect(shell(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
});

it('a host sees its volumes as folders', () => {
  shell("docker run --rm -v data:/v busybox sh -c 'echo x > /v/x'");
  expect(shell('tar cf - -C /var/lib/docker/volumes data | tar tf -').stdout).toBe(
    'data/\ndata/_data/\ndata/_data/x\n',
  );
});

it('a host forgets all files but the kept ones', () => {
  shell('echo x > /tmp/x; echo x > /etc/x');
  expect(shell('netreel-forget-files /a/in').stdout).toBe('1 4 /a/in\n');
  expect(shell('ls -d /a/* /b /tmp/* /etc/x /tmp 2>/dev/null').stdout).toBe('/a/in\n/tmp\n');
  expect(shell('docker run --rm busybox true').exitCode).toBe(0);
});

it('tar and gzip pass on more data than their container has memory', () => {
  shell('head -c 1000003 /dev/zero | cat /a/random - > /r; for i in $(seq 12); do cp /r /a/$i; done');
  const line = "docker run --rm -m 6m -v /a:/a -v /b:/b busybox sh -c 'tar c -C /a . | gzip | zcat | tar x -C /b'";
  expect(shell(`${line} && cmp /r /b/9`)).toMatchObject({ exitCode: 0, stderr: '' });
});

it('gunzip reads members that arrive together or apart', () => {
  const line = 'echo a | gzip > /z; cat /z /z > /zz; zcat /zz; (cat /z; sleep 1; cat /z) | zcat';
  expect(shell(line)).toMatchObject({ exitCode: 0, stdout: 'a\n'.repeat(4) });
});

it.each(['c', 'cz'])('tar notices that the archive of tar %s is cut off', (action) => {
  expect(shell(`tar ${action}f /t /a/random; head -c 2000 /t | tar x -C /b`).exitCode).toBe(2);
});
