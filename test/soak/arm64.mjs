// Runs real servers on Linux for arm64 under QEMU, once on each kernel, and compares the histories.
//
//   node test/soak/arm64.mjs [--kernel 6.1|6.12]… [NAME…]
//
// The named trials form one scenario, since starting Netreel takes a minute under QEMU. A caveat fails it.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const BOOT = fileURLToPath(new URL('../support/arm64/boot.mjs', import.meta.url));

const step = (line, stdout) => ({ host1: line, ...(stdout && { expect: { stdout }, within: '30s' }) });

/** By the name of their image. */
const TRIALS = {
  'go-counter': [
    step('docker run -d --name go -p 81:80 test/go-counter'),
    step('wget -qO- http://127.0.0.1:81/count', '/^0 /'),
    step('for n in 1 2 3 4; do wget -qO- http://127.0.0.1:81/add & done; wait'),
    step('wget -qO- http://127.0.0.1:81/count', '/^4 /'),
    step('docker stop go && docker logs go', 'stopped'),
  ],
  'go-scheduler': ['read', 'spin'].map((holder) =>
    step(`docker run test/go-scheduler scheduler ${holder}`, '/^\\d\\d?\\s*$/'),
  ),
  'nginx': [
    step('docker run -d --name nginx -p 82:80 --add-host php:127.0.0.1 test/nginx'),
    step('wget -qO- http://127.0.0.1:82/index.html', 'nginx'),
    step('docker kill -s HUP nginx && sleep 1 && wget -qO- http://127.0.0.1:82/index.html'),
    step('docker stop nginx && docker wait nginx', '/^0$/m'),
  ],
  'java': [step('docker run test/java java -m jdk.jartool/sun.tools.jar.Main -cvf /tmp/a.jar /etc/passwd', 'deflated')],
  'postgres': [
    step('docker run -d --name postgres test/postgres'),
    { wait: '5s' },
    step(
      'docker exec postgres psql -h 127.0.0.1 -U postgres -At '
        + '-c "create table numbers as select generate_series(1, 1000) n" -c "select sum(n) from numbers"',
      '500500',
    ),
    step('docker stop postgres && docker wait postgres', '/^0$/m'),
  ],
};

const {
  values: { kernel: kernels },
  positionals,
} = parseArgs({
  allowPositionals: true,
  options: { kernel: { type: 'string', multiple: true, default: ['6.1', '6.12'] } },
});
const names = positionals.length > 0 ? positionals : Object.keys(TRIALS);
if (!names.every((name) => Object.hasOwn(TRIALS, name))) throw new Error(`the trials are ${Object.keys(TRIALS)}`);

/** Undefined if the run failed. */
function historyOn(kernel) {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-trials-'));
  try {
    writeFileSync(
      join(folder, 'scenario.yaml'),
      JSON.stringify({ hosts: 1, images: 'real', steps: names.flatMap((name) => TRIALS[name]) }),
    );
    writeFileSync(join(folder, 'run.sh'), 'netreel run scenario.yaml --strict --json > out/result || : > out/result');
    spawnSync(process.execPath, [BOOT, '--kernel', kernel, ...names.flatMap((name) => ['--image', name]), folder], {
      stdio: 'inherit',
    });
    return /"history":"(.+?)"/.exec(readFileSync(join(folder, 'out/result'), 'utf8'))?.[1];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const histories = kernels.map(historyOn);
kernels.forEach((kernel, place) => process.stdout.write(`Linux ${kernel}: ${histories[place] ?? 'failed'}\n`));
process.exitCode = histories.every((history) => history !== undefined && history === histories[0]) ? 0 : 1;
