// A search for failures: how many runs a second all cores together live, and what a quiet quarter of an hour costs one.

import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { WrittenScenario, runJob } from '../../../packages/chaos/trials/dist/index.js';
import { pathsOf } from '../../../packages/labs/lab/dist/index.js';
import { sharing } from '../../../packages/labs/share/dist/index.js';
import { ScenarioText, readScenarioFile, scenarioOf } from '../../../packages/labs/scenario/dist/index.js';
import { quirkNames } from '../../../packages/base/sim/dist/index.js';
import { ROOT, inScratchFolder, jsonOf, measureCommand } from '../lab/command.mjs';
import { measure, spread } from '../measure.mjs';

const SEARCH = 'runs on all cores';
const FIXED = 'runs on all cores, known bugs fixed';
const SERVICES = 'runs of services on all cores';
const EXPRESS = 'runs of three express services on all cores';
const QUIET = 'runs of three polling services on all cores';
const WAIT = 'wait of 16 minutes';
export const variants = [SEARCH, FIXED, SERVICES, EXPRESS, QUIET, WAIT];
export const notes = {
  [SEARCH]: '5 hosts, 50 containers, 60 s of virtual time, each run with other faults and operations; three checks '
    + 'after every change; setting up included',
  [FIXED]: 'the same without known bugs, so that up to 24 schedules share a lab',
  [SERVICES]: 'examples/shop: three services of Node.js, a PostgreSQL and a customer on three hosts, each run with '
    + 'another partition',
  [EXPRESS]: 'a chain of three services on three hosts, twenty requests through it, one or two faults in each run',
  [QUIET]: 'a ring of three services on three hosts that poll each other every 10 s, one to three faults in each run; '
    + 'schedules share a lab',
  [WAIT]: 'a swarm of two hosts, a service, an open connection that nobody uses: what 16 minutes of waiting add to '
    + 'a run',
};

/** A scenario of `test/bench/lab`. */
const written = (name) => join(ROOT, `test/bench/lab/${name}.yaml`);

/** Runs a second of the whole command's wall time; what fails is not looked into. */
async function searched(folder, file, count, words = []) {
  const line = ['explore', file, '--runs', String(count), '--no-shrink', '--no-record', '--json', ...words];
  const measured = await measureCommand(folder, line, { mayFind: true });
  const { runs } = jsonOf(measured);
  return { runsPerSecond: runs / measured.wallS, cpuSPerRun: measured.cpuS / runs };
}

const cluster = (count, words) => inScratchFolder((folder) => searched(folder, written('five-hosts'), count, words));

/** A search over a copy of a project, with its packages installed. */
function services(project, file, count) {
  return inScratchFolder((folder) => {
    const copy = join(folder, basename(project));
    cpSync(join(ROOT, project), copy, { recursive: true, filter: (path) => !path.includes('node_modules') });
    const { status } = spawnSync('npm', ['install', '--no-audit', '--no-fund', '--loglevel=error'], { cwd: copy });
    if (status !== 0) throw new Error(`the packages of ${project} cannot be installed`);
    return searched(folder, join(copy, file), count);
  });
}

function waited(quick) {
  const path = written('quiet-connection');
  const share = sharing({ paths: pathsOf(tmpdir(), { NETREEL_HOME: tmpdir() }), notice: () => undefined });
  const source = new ScenarioText(path, readScenarioFile(path, undefined, share).text);
  const scenario = new WrittenScenario(source, scenarioOf(source).lab);
  const lived = (wait, seed) => {
    const steps = scenario.trial.steps.map((step) => (step.wait === undefined ? step : { wait }));
    const job = { scenario: scenario.with({ ...scenario.trial, steps }, seed), files: scenario.files };
    const { result, wallUs } = measure(() => runJob(job));
    if (result.failures?.length !== 0) throw new Error(`a check failed: ${JSON.stringify(result)}`);
    return wallUs / 1000;
  };
  const added = [];
  for (let seed = 1; seed <= (quick ? 5 : 30); seed++) {
    const short = lived('1s', seed);
    added.push(lived('961s', seed) - short);
  }
  return { wallMs: spread(added.slice(added.length >> 1)).median };
}

export async function run(variant, { quick }) {
  if (variant === FIXED) return cluster(quick ? 10 : 2000, ['--fixed', ...quirkNames]);
  if (variant === SEARCH) return cluster(quick ? 10 : 300);
  if (variant === EXPRESS) return services('test/bench/programs', 'three-services.yaml', quick ? 10 : 300);
  if (variant === QUIET) return services('test/bench/programs', 'quiet-services.yaml', quick ? 10 : 700);
  if (variant === SERVICES) return services('examples/shop', 'shop.yaml', quick ? 4 : 80);
  return waited(quick);
}
