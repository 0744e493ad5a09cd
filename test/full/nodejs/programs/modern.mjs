// What newer versions of Node.js do in C++ and older ones in JavaScript.
import { fork } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { report } from './report.cjs';

if (process.send) {
  process.once('message', (message) => process.send(message, () => process.disconnect()));
} else {
  const folder = fs.mkdtempSync(join(tmpdir(), 'modern-'));
  const tree = join(folder, 'tree');
  const certificate = new X509Certificate(fs.readFileSync(new URL('local.crt', import.meta.url)));
  const large = Buffer.alloc(1_500_000, 'abc');
  await report({
    'import.meta': () => [
      Object.keys(import.meta),
      basename(import.meta.filename),
      import.meta.main,
      import.meta.resolve('./x.mjs') === new URL('x.mjs', import.meta.url).href,
      import.meta.resolve('fs'),
    ],
    'import.meta of a data URL': async () =>
      (await import('data:text/javascript,export default Object.keys(import.meta)')).default,
    'whole files by promises': async () => {
      await fs.promises.mkdir(join(tree, 'a/b'), { recursive: true });
      await fs.promises.writeFile(join(tree, 'a/b/small'), 'text');
      await fs.promises.writeFile(join(tree, 'empty'), '');
      return [
        await fs.promises.readFile(join(tree, 'a/b/small'), 'utf8'),
        (await fs.promises.readFile(join(tree, 'empty'))).length,
      ];
    },
    'whole files by callbacks': async () => {
      await promisify(fs.writeFile)(join(folder, 'large'), large);
      await promisify(fs.appendFile)(join(folder, 'large'), 'end');
      return (await promisify(fs.readFile)(join(folder, 'large'))).length;
    },
    'files that cannot be used': () =>
      Promise.all(
        [
          fs.promises.readFile(join(folder, 'none')),
          fs.promises.readFile(tree),
          fs.promises.writeFile(join(folder, 'none/x'), 'x'),
          fs.promises.readdir(join(folder, 'none'), { recursive: true }),
        ].map((call) => call.catch((error) => `${error.code} ${error.syscall}`)),
      ),
    'a copied tree': async () => {
      const copy = join(folder, 'copy');
      await fs.promises.cp(tree, copy, { recursive: true });
      const entries = await promisify(fs.readdir)(copy, { recursive: true, withFileTypes: true });
      return [
        fs.readdirSync(copy, { recursive: true }).sort(),
        (await fs.promises.readdir(copy, { recursive: true })).sort(),
        entries.map((entry) => `${relative(copy, entry.parentPath)} ${entry.name} ${entry.isDirectory()}`).sort(),
      ];
    },
    'a certificate': () => [
      certificate.subject,
      certificate.checkHost('localhost'),
      certificate.raw instanceof Buffer,
      certificate.publicKey.type,
      certificate.toLegacyObject() instanceof Object,
      certificate.checkIssued(certificate),
    ],
    'structured messages': async () => {
      const child = fork(import.meta.filename, { serialization: 'advanced' });
      child.send(new Map([[1n, Buffer.from('x')]]));
      const [answer] = await once(child, 'message');
      return [answer instanceof Map, Buffer.isBuffer(answer.get(1n))];
    },
  });
  fs.rmSync(folder, { recursive: true });
}
