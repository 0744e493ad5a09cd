// What a sweep costs beside single runs, what measures add to a run, and how memory grows with the points.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT, inScratchFolder, measureCommand, runScenario } from '../lab/command.mjs';
import { spread } from '../measure.mjs';

const NGINX = { host1: 'docker run -d -p 80:80 nginx' };
const DELAY = { fault: { delay: '${delay}' } };
const WARM_UP = { steps: [{ fault: { ...DELAY.fault, optional: true } }] };
const load = (name, time) => ({ workload: { name, from: 'router', to: 'http://host1/', rate: '100/s', for: time } });
const delays = (count) => Array.from({ length: count }, (_, index) => `${index + 1}ms`);
const MEASURES = Object.fromEntries(['p50', 'p99', 'rate'].map((take) => [take, { workload: 'web', take }]));

const SCENARIOS = {
  'nine points': { steps: [DELAY, NGINX, load('web', '10s')] },
  'simulated start': { steps: [NGINX, load('warm-up', '5m'), { wait: '5m' }, DELAY, load('web', '2s')] },
  'real start': {
    images: 'real',
    steps: [
      { host1: 'docker run -d --name db -p 5432:5432 -e PGUSER=postgres test/postgres' },
      { host1: 'docker exec db pg_isready -h 127.0.0.1', within: '60s' },
      { host1: 'docker exec db pgbench -i' },
      DELAY,
      { host2: 'docker run --rm test/postgres pgbench -h 192.168.65.11 -U postgres -n -t 20 postgres' },
    ],
  },
};

export const variants = [...Object.keys(SCENARIOS), 'measures', 'memory'];
export const notes = {
  'nine points': '1,000 requests each, with nothing to share',
  'simulated start': '200 requests after a shared 30,000',
  'real start': 'pgbench after a shared initdb and pgbench -i',
  'measures': 'three measures of 10,000 requests',
};

export function run(variant, { quick }) {
  return inScratchFolder(async (folder) => {
    if (variant === 'measures') return costOfMeasures(folder, quick ? 1 : 5);
    if (variant === 'memory') return growth(folder, quick ? 5 : 100);
    if (variant === 'real start') {
      const layout = execFileSync(process.execPath, [join(ROOT, 'test/support/images/make.mjs'), 'postgres']);
      await measureCommand(folder, ['image', 'load', String(layout).trim()]);
    }
    return besideSingleRuns(folder, SCENARIOS[variant], quick ? 1 : 9);
  });
}

/** `singles` of the nine points are run by themselves. */
async function besideSingleRuns(folder, scenario, singles) {
  // The first run in a home also archives the build.
  await runLab(folder, WARM_UP);
  const inTurn = { wallS: 0, cpuS: 0 };
  for (const delay of delays(singles)) {
    const single = await runLab(folder, { ...scenario, vars: { delay } });
    for (const key of ['wallS', 'cpuS']) inTurn[key] += (single[key] * 9) / singles;
  }
  const { wallS, cpuS } = await runLab(folder, { ...scenario, sweep: { delay: delays(9) } });
  return { wallS, inTurnWallS: inTurn.wallS, wallShare: wallS / inTurn.wallS, cpuShare: cpuS / inTurn.cpuS };
}

async function costOfMeasures(folder, rounds) {
  const steps = [DELAY, NGINX, load('web', '100s')];
  const [plain, measured] = [[], []];
  await runLab(folder, WARM_UP);
  for (let round = 0; round < rounds; round++) {
    plain.push((await runLab(folder, { steps })).cpuS);
    measured.push((await runLab(folder, { steps, measure: MEASURES })).cpuS);
  }
  const cpuS = spread(plain).median;
  return { cpuS, 'added %': 100 * (spread(measured).median / cpuS - 1) };
}

async function growth(folder, points) {
  const scenario = { steps: [NGINX, DELAY, load('web', '100ms')], measure: MEASURES };
  const few = await runLab(folder, { ...scenario, sweep: { delay: delays(points) } });
  const many = await runLab(folder, { ...scenario, sweep: { delay: delays(10 * points) } });
  return { fewMb: few.peakMb, manyMb: many.peakMb, ratio: many.peakMb / few.peakMb, manyCpuS: many.cpuS };
}

function runLab(folder, keys) {
  return runScenario(folder, { hosts: 2, vars: { delay: '1ms' }, ...keys }, keys.sweep ? ['--parallel', '2'] : []);
}
