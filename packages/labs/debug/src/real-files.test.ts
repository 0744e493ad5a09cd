import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleHead, contentHash, keepBundle } from '@netreel/protocol';
import { RealFiles } from './real-files.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-real-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CODE = Buffer.from('serve("as it ran");\n');
const file = [0o644, CODE.length, contentHash(CODE)] as const;
const head = bundleHead([
  0o755,
  [
    ['other.js', file],
    ['server.js', file],
  ],
]);
keepBundle(head.digest, Buffer.concat([head.bytes, CODE]));

function lookUp(path: string) {
  const changed: string[] = [];
  const shared = [{ path: '/shop', source: folder, digest: head.digest, parts: [] }];
  const files = new RealFiles(shared, undefined, (each) => changed.push(each));
  return { url: files.urlOf({ files: { digest: () => file[2] } } as never, path), changed };
}

it('of two files with the content that a program runs, takes the one with its name', () => {
  for (const name of ['other.js', 'server.js']) writeFileSync(join(folder, name), CODE);
  expect(lookUp('/app/server.js')).toEqual({ url: pathToFileURL(join(folder, 'server.js')).href, changed: [] });
});

it('names a file that was edited since the run, and gives no breakpoints in it', () => {
  for (const name of ['other.js', 'server.js']) writeFileSync(join(folder, name), 'serve("edited");\n');
  expect(lookUp('/app/server.js')).toEqual({ url: undefined, changed: [join(folder, 'server.js')] });
});
