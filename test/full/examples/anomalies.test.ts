// Each file of examples/anomalies shows its finding on a real server, and passes with its safe setting.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '../../../packages/labs/lab/src/outcome.js';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { sample } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { FINDINGS } from './findings.js';

const home = temporaryFolder();
const ANOMALIES = join(ROOT, 'examples/anomalies');
const TIME_MS = 900_000;

const textOf = (name: string): string => readFileSync(join(ANOMALIES, name), 'utf8');
const safeOptionsOf = (name: string): string[] => /^# Safe: (--var .*)$/m.exec(textOf(`${name}.yaml`))![1]!.split(' ');

it('each file names its source and its safe setting, and the README lists both', () => {
  const files = ['README.md', 'etcd-lock.yaml', 'released', ...FINDINGS.map(([name]) => `${name}.yaml`)];
  expect(readdirSync(ANOMALIES).sort()).toEqual(files.sort());
  for (const [name] of FINDINGS) {
    const source = /^# Source: (https:\S+)$/m.exec(textOf(`${name}.yaml`))![1]!;
    const row = textOf('README.md')
      .split('\n')
      .find((line) => line.includes(`(${name}.yaml)`));
    expect(row).toContain(`(${source})`);
    expect(row).toContain(`\`${safeOptionsOf(name)[1]!}\``);
  }
});

it.each(sample(FINDINGS, ['postgres-write-skew', 'redis-lock-clock']))(
  '%s',
  async (name, image, kind) => {
    const environment = { NETREEL_IMAGE_STORE: await testImageStore(image) };
    const failuresWith = async (options: readonly string[]) => {
      const words = ['run', join(ANOMALIES, `${name}.yaml`), '--json', '--var', `image=test/${image}`, ...options];
      const { checks } = lastObject<Outcome>(await netreel(words, { home, environment }));
      return checks.filter(({ held }) => !held).map(({ detail }) => detail.split(': ')[0]);
    };
    expect(await failuresWith([])).toEqual([kind]);
    expect(await failuresWith(safeOptionsOf(name))).toEqual([]);
  },
  TIME_MS,
);
