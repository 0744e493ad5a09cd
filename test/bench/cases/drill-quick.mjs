// What the quick drill costs, and what it finds.

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../lab/command.mjs';
import { IMITATED, copyOf, drill, services } from '../lab/drills.mjs';

const RULES = join(ROOT, 'examples/rules');
const QUICK = ['--quick', '--record', 'none'];
const COLUMNS = ['--fault', 'kill,redeploy,power-loss', '--record', 'none'];
const { NETREEL_BENCH_PROJECT: PROJECT } = process.env;

export const variants = ['three services', 'five services', 'twenty services', 'project', 'rules'];
export const notes = {
  'three services': 'an imitated nginx that balances over two others',
  'five services': 'an imitated nginx that balances over four others, beside the columns kill, redeploy and power-loss',
  'twenty services': 'the same with 19 others, beside five services',
  'project': 'the Compose project in NETREEL_BENCH_PROJECT, beside those columns',
  'rules': 'the failing project of each rule',
};
export const needs = { limitMs: 3_600_000 };

export async function run(variant, { quick }) {
  if (variant === 'rules') return shareOf(readdirSync(RULES).slice(0, quick ? 2 : undefined));
  if (variant === 'three services') return drill(services(3), IMITATED, ['--quick']);
  if (variant === 'twenty services') {
    const [five, twenty] = [await drill(services(5), IMITATED, QUICK), await drill(services(20), IMITATED, QUICK)];
    return { ...twenty, timesFiveServices: twenty.cpuS / five.cpuS };
  }
  if (variant === 'project' && PROJECT === undefined) return { skipped: 'NETREEL_BENCH_PROJECT is not set' };
  const [fill, images] = variant === 'project' ? [copyOf(PROJECT), []] : [services(quick ? 2 : 5), IMITATED];
  const own = await drill(fill, images, QUICK);
  const { cpuS: columnsCpuS } = await drill(fill, images, COLUMNS);
  return { ...own, columnsCpuS, shareOfColumns: own.cpuS / columnsCpuS };
}

async function shareOf(rules) {
  let found = 0;
  for (const rule of rules) {
    const fill = (folder) => cpSync(join(RULES, rule), folder, { recursive: true });
    const { isFound } = await drill(fill, undefined, QUICK, ({ findings }) => ({
      isFound: findings.some((each) => each.rule === rule),
    }));
    if (isFound) found++;
  }
  return { rules: rules.length, found };
}
