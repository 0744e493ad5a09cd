// The examples that the package ships, each by one command.

import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { whyGuestsCannotRun } from '../../../packages/guests/supervisor/dist/index.js';
import { ROOT, inScratchFolder, measureCommand } from '../lab/command.mjs';
import { useImages } from './real-images.mjs';

const DISTANCES = '1ms,2ms,5ms,10ms,15ms,20ms,25ms,30ms';

/** Each command runs in a copy of `folder`. A command that ends early is fast, so its output must match `prints`. */
const EXAMPLES = {
  'experiment': { folder: 'examples/experiments', line: 'run retry-storm.yaml --html storm.html', prints: /^3 .* ✓/m },
  'transactions': {
    folder: 'examples/anomalies',
    line: 'run postgres-write-skew.yaml',
    image: 'postgres',
    prints: /G2-item/,
  },
  'search': {
    folder: 'examples/anomalies/released',
    line: 'explore etcd-early-answer.yaml --runs 5',
    image: 'etcd',
    prints: /\b5 runs/,
  },
  'stack': { folder: 'examples/orders', packages: 'app', line: 'run distance.yaml', prints: /21\.\d+ ms/ },
  'stack sweep': {
    folder: 'examples/orders',
    packages: 'app',
    line: `run distance.yaml --sweep distance=${DISTANCES}`,
    prints: /\b8 held/,
  },
  'stack search': {
    folder: 'examples/orders',
    packages: 'app',
    line: 'explore crash.yaml --runs 8 --no-shrink',
    prints: /\b8 runs/,
  },
  'incident': { folder: 'examples/incident', line: 'record --dir .', prints: /tun0 disappeared/ },
};

export const variants = Object.keys(EXAMPLES);
export const notes = Object.fromEntries(
  Object.entries(EXAMPLES).map(([variant, { folder, line }]) => [variant, `netreel ${line}, in ${folder}`]),
);

export async function run(variant) {
  const { folder, line, image, packages, prints } = EXAMPLES[variant];
  const words = line.split(' ');
  if (image !== undefined) {
    const obstacle = whyGuestsCannotRun();
    if (obstacle !== undefined) return { skipped: obstacle.cause };
    await useImages(image);
    words.push('--var', `image=test/${image}`);
  }
  return inScratchFolder(async (copy) => {
    cpSync(join(ROOT, folder), copy, { recursive: true, filter: (path) => !path.endsWith('/.netreel') });
    if (packages !== undefined)
      execFileSync('npm', ['ci', '--no-audit', '--prefix', packages], { cwd: copy, stdio: 'pipe' });
    const { output, ...figures } = await measureCommand(copy, words, { mayFind: true });
    if (!prints.test(output)) throw new Error(`${line} did not print ${prints}: ${JSON.stringify(output)}`);
    return figures;
  });
}
