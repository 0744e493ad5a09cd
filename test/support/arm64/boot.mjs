// Runs FOLDER/run.sh on Linux for arm64 under QEMU, without a network, and prints what the script prints:
//
//   node test/support/arm64/boot.mjs --kernel 6.1|6.12 [--cpu MODEL] [--image NAME]… FOLDER
//
// The script finds this checkout's `netreel` on its path, with the test images in its store. It runs in a copy of
// FOLDER, of which `out` is copied back.

import { execFileSync, spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const HERE = dirname(fileURLToPath(import.meta.url));
const ROOT = join(HERE, '../../..');
const OUT = '@out ';

const {
  values: { kernel, cpu, image: images },
  positionals: [folder],
} = parseArgs({
  allowPositionals: true,
  options: {
    kernel: { type: 'string', default: '6.12' },
    cpu: { type: 'string', default: 'neoverse-n1' },
    image: { type: 'string', multiple: true, default: [] },
  },
});

const node = (words, env) =>
  execFileSync(process.execPath, words, { encoding: 'utf8', env: { ...process.env, ...env } }).trim();

function fillRoot(root) {
  fs.cpSync(folder, join(root, 'job'), { recursive: true });
  if (images.length > 0) {
    const layouts = node([join(HERE, '../images/make.mjs'), '--arm64', ...images]).split('\n');
    node([join(ROOT, 'netreel'), 'image', 'load', ...layouts], {
      NETREEL_PLATFORM: 'linux/arm64',
      NETREEL_IMAGE_STORE: join(root, 'job/store'),
    });
  }
  const bundle = fs.readdirSync(join(ROOT, 'dist')).filter((name) => /\.(?:m?js|map|build)$/.test(name));
  for (const path of ['netreel', 'package.json', ...bundle.map((name) => `dist/${name}`)]) {
    fs.cpSync(join(ROOT, path), join(root, 'netreel', path));
  }
  fs.writeFileSync(join(root, 'init'), fs.readFileSync(join(HERE, 'init.sh')), { mode: 0o755 });
}

/** Returns the archive of `out`. setpriv ends QEMU when this script is killed. */
async function boot(kernelFile, initrd) {
  const qemu = spawn(
    'setpriv',
    [
      '--pdeathsig',
      'KILL',
      'qemu-system-aarch64',
      '-M',
      'virt',
      '-cpu',
      cpu,
      '-m',
      '4096',
      '-nographic',
      '-nic',
      'none',
      '-no-reboot',
      '-kernel',
      kernelFile,
      '-initrd',
      initrd,
      '-append',
      'console=ttyAMA0 quiet panic=-1 mitigations=off cryptomgr.notests',
    ],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  );
  let archive = '';
  for await (const line of createInterface({ input: qemu.stdout, crlfDelay: Infinity })) {
    if (line.startsWith(OUT)) archive += line.slice(OUT.length);
    else process.stdout.write(`${line}\n`);
  }
  if (archive === '') throw new Error('the virtual machine ended before its script');
  return Buffer.from(archive, 'base64');
}

const machine = node([join(HERE, 'make.mjs')]);
const work = fs.mkdtempSync(join(tmpdir(), 'netreel-arm64-'));
process.on('exit', () => fs.rmSync(work, { recursive: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const [root, initrd] = [join(work, 'root'), join(work, 'initrd')];
fillRoot(root);
// Linux unpacks one archive after the other.
fs.copyFileSync(join(machine, 'system.cpio'), initrd);
execFileSync('sh', ['-c', 'find . | cpio --quiet --create --format newc --owner 0:0 >> "$0"', initrd], { cwd: root });
execFileSync('tar', ['-xzf', '-'], { cwd: folder, input: await boot(join(machine, `linux-${kernel}`), initrd) });
