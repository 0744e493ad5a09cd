// Repeats the cells of a drill on a real engine, and says where both agree. Run it in the project's folder:
//
//   netreel drill --json > drill.json
//   node test/soak/real-engine/run.mjs --engine unix://SOCKET --image NAME --url URL --table drill.json [ROW:FAULT…]
//
// The engine has to be meant for tests, and to have the project's images: nothing is pulled. --image names one with
// python3 and iptables. --power COMMAND switches the engine's host by `COMMAND off` and `COMMAND on`. With --repeats,
// a cell fails if any run does. The columns delay, dns and disk, and a host's restart, are not repeated.

import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { FAULTS } from './faults.mjs';
import { INTERVAL, Load, TIMEOUT, now, sleepUntil } from './load.mjs';
import { Project, serviceOf } from './project.mjs';

/** In seconds: how long all has to be well, and the time for the container that injects a fault to start. */
const STEADY = 5;
const LEAD = 3;

const REQUIRED = ['engine', 'image', 'url', 'table'];
const { values: options, positionals } = parseArgs({ allowPositionals: true,
  options: Object.fromEntries([...REQUIRED, 'power', 'repeats'].map((name) => [name, { type: 'string' }])) });
const absent = REQUIRED.find((name) => !options[name]);
if (absent !== undefined) throw new Error(`--${absent} is required`);

const table = JSON.parse(readFileSync(options.table, 'utf8').trim().split('\n').at(-1));
const within = table.withinNs / 1e9;
const project = new Project(options.engine);
const remove = () => project.compose('down', '--volumes', '--timeout', 0);

/** Seconds from `ended` until all ran and answered; undefined if that never happened. */
async function recoveryAfter(load, ended, services) {
  for (await sleepUntil(ended + 2 * STEADY); now() < ended + within + STEADY; await sleepUntil(now() + 1)) {
    const states = (await project.containers()).filter((each) => services.has(serviceOf(each)))
      .map(({ State }) => State);
    if (states.some(({ Status }) => Status === 'exited')) break;
    const isUp = states.every(({ Status, Health }) => Status === 'running' && !Health?.Log.at(-1)?.ExitCode);
    const back = Math.max(ended, load.goodSince, ...states.map(({ StartedAt }) => Date.parse(StartedAt) / 1000));
    if (isUp && now() > back + STEADY) return back - ended;
  }
  return undefined;
}

async function runOnce({ service, fault, lastingNs, action, variants = [] }) {
  await project.compose('up', '--detach', '--pull', 'never');
  const load = new Load(options.url);
  try {
    for (; now() < load.goodSince + 2 * TIMEOUT; await sleepUntil(now() + INTERVAL)) {
      if (now() > load.began + within) throw new Error('the project is not healthy even without a fault');
    }
    const running = (await project.containers()).filter(({ State }) => State.Running);
    load.failures.clear();
    const ended = await FAULTS[fault]({ ...options, project, load, service, lasting: lastingNs / 1e9,
      targets: running.filter((each) => serviceOf(each) === service), at: load.nextDue(now() + LEAD) - 0.005,
      variant: variants.find((each) => each.action === action)?.name });
    return { recovery: await recoveryAfter(load, ended, new Set(running.map(serviceOf))), failed: load.failures.size };
  } finally {
    load.isStopped = true;
  }
}

/** Only requests and containers are compared: from outside, a dead consumer and lost data do not show. */
async function agrees(cell) {
  const runs = [];
  for (let count = 0; count < Number(options.repeats ?? 1); count++) runs.push(await runOnce(cell).finally(remove));
  const failsInLab = cell.isStillFailing || cell.troubled.length > 0;
  const isSame = failsInLab === runs.some(({ recovery }) => recovery === undefined);
  const shown = (seconds) => (seconds >= 0 ? `${seconds.toFixed(1)} s` : 'fails');
  const lab = (cell.variants ?? [cell]).map(({ recoveryNs }) => shown(recoveryNs / 1e9));
  const failedInLab = cell.requests.reduce((sum, { errors, hangs }) => sum + errors + hangs, 0);
  console.log(`${isSame ? '✓' : '✗'} ${table.name} ${cell.service} ${cell.fault}: drill ${lab.join(', ')} `
    + `(${failedInLab}); engine ${runs.map(({ recovery, failed }) => `${shown(recovery)} (${failed})`).join(', ')}; `
    + `load ${loadavg()[0].toFixed(1)}`);
  return isSame;
}

const cells = table.cells.filter(({ service, fault, state }) => fault in FAULTS && state !== 'skipped'
  && (fault !== 'power-loss' || options.power) && (fault !== 'restarts' || table.services.includes(service))
  && (positionals.length === 0 || positionals.includes(`${service}:${fault}`)));
await project.refuseSharedData();
process.once('SIGINT', () => remove().finally(() => process.exit(130)));
let agreeing = 0;
for (const cell of cells) if (await agrees(cell)) agreeing++;
console.log(`${agreeing} of ${cells.length} cells agree`);
process.exitCode = cells.length > 0 && agreeing === cells.length ? 0 : 1;
