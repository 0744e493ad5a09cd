// Stages seeded incidents under a recorder, probes real connections each second, and scores the replay's story.
//
//   node test/soak/incidents.mjs --seeds 1-3 [--swarm] --enter CMD --reset CMD [--engine CMD] --keep DIR URL1 URL2
//
// The hosts are those of mutations.mjs. `--engine CMD stop|start` acts on the dockerd of host1. The recorder runs on
// host1, and reads host2 of a swarm over SSH. A seed that DIR already has is only scored.

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { picker } from './servers/draws.mjs';
import { FUNCTIONS, ONE_HOST, SWARM } from './servers/incidents.mjs';

const text = { type: 'string' };
const options = { seeds: text, enter: text, reset: text, engine: text, keep: text, swarm: { type: 'boolean' } };
const { values, positionals: urls } = parseArgs({ allowPositionals: true, options });
if (urls.length !== 2 || !values.enter || !values.reset || !values.keep) throw new Error("see this file's head");
const [firstSeed, lastSeed = firstSeed] = (values.seeds ?? '1').split('-').map(Number);
const netreel = fileURLToPath(new URL('../../netreel', import.meta.url));
const site = values.swarm ? SWARM : ONE_HOST;
const INCIDENTS = 7;
const TOLERANCE_MS = 2_000;

const run = async ([program, ...words], more) => (await promisify(execFile)(program, words, more)).stdout;
function on(host, script) {
  const whole = `export DOCKER_HOST=${urls[host.at(-1) - 1]}\n${FUNCTIONS}\n${script}`;
  return run(
    host === 'engine' ? [...values.engine.split(' '), script] : [...values.enter.split(' '), host, 'sh', '-c', whole],
  );
}

async function stage(seed, folder) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await run(values.reset.split(' '));
  for (const [host, script] of site.setup) await on(host, `cd ${folder}; set -e; ${script}`);
  const engines = `${urls[0]} ${values.swarm ? 'ssh://192.168.65.12' : ''}`;
  const line = `NETREEL_HOME=home ${netreel} record ${engines} --with-host --ring 1h --dir recording`;
  const recorder = on('host1', `cd ${folder}; PATH=$PWD:$PATH ${line} 2> notices`);
  await on('host1', `until grep -qs 'recording into' ${folder}/notices; do sleep 0.2; done`);
  const probes = site.connections.map(({ host, from, target }) => on(host, `probe ${folder}/over ${target} ${from}`));
  const [pick, incidents] = [picker(seed), []];
  const left = new Set(site.incidents);
  await sleep(3_000);
  for (let count = 1; count <= INCIDENTS; count++) {
    const isRestart = count === INCIDENTS && values.engine && !values.swarm;
    const incident = isRestart ? ['engine', 'stop', 'start', 'engine|Docker|stopped|ended'] : pick([...left]);
    const [host, harm, repair, words] = incident;
    left.delete(incident);
    incidents.push({ atMs: Date.now(), harm, words });
    await on(host, harm);
    await sleep(pick([2_000, 3_000, 5_000]));
    await on(host, repair);
    await sleep(5_000);
  }
  await on('host1', `cd ${folder}; touch over; kill $(cat recording/recorder.pid)`);
  await recorder;
  const truth = { incidents, probes: await Promise.all(probes), load: loadavg()[0] };
  writeFileSync(`${folder}/truth.json`, JSON.stringify(truth));
}

/** Each line has the time of a probe and its result. An outage begins and ends halfway between two probes. */
function outagesIn(lines) {
  const probes = lines
    .trim()
    .split('\n')
    .sort()
    .map((line) => line.split(' ').map(Number));
  if (probes[0][1] !== 0) throw new Error('a connection failed before any incident');
  const outages = [];
  probes.forEach(([ms, status], place) => {
    const [beforeMs, before] = probes[place - 1] ?? [ms, 0];
    if (status && !before) outages.push({ atMs: (beforeMs + ms) / 2, untilMs: null, failed: 0 });
    if (status) outages.at(-1).failed++;
    else if (before) outages.at(-1).untilMs = (beforeMs + ms) / 2;
  });
  return outages;
}

/** An outage whose cause changes is still one. */
function toldOf({ entries }, name, kind) {
  const told = [];
  for (const { change, effects } of entries) {
    const effect = effects.find((each) => each.kind === kind && each.connections.some((one) => name.test(one)));
    if (effect && told.at(-1)?.untilMs >= effect.fromMs) told.at(-1).untilMs = effect.untilMs;
    else if (effect) told.push({ atMs: effect.fromMs, change, untilMs: effect.untilMs, cause: effect.cause });
  }
  return told;
}

const overlap = (a, b) => a.atMs < (b.untilMs ?? Infinity) + 1_000 && b.atMs < (a.untilMs ?? Infinity) + 1_000;
const clock = (ms) => (ms === null ? 'the end' : new Date(ms).toISOString().slice(11, 21));
const span = ({ atMs, untilMs }) => `${clock(atMs)} to ${clock(untilMs)}`;
const counts = { right: 0, mistimed: 0, misnamed: 0, unknown: 0, missed: 0, invented: 0 };

function verdictOf(real, told, words) {
  if (['atMs', 'untilMs'].some((key) => Math.abs(real[key] - told[key]) > TOLERANCE_MS)) return 'mistimed';
  return new RegExp(words).test(told.change) ? 'right' : 'misnamed';
}

/** One failed probe may be chance, and an outage of a second can fall between two probes. Neither is scored. */
function score(story, { incidents, probes }) {
  site.connections.forEach(({ name }, place) => {
    const [outages, told] = [outagesIn(probes[place]), toldOf(story, name, 'broken')];
    const count = (verdict, detail) => {
      counts[verdict]++;
      if (verdict !== 'right') console.log(`  ${verdict}: ${name.source}: ${detail}`);
    };
    for (const real of outages.filter(({ failed }) => failed > 1)) {
      const { harm, words } = incidents.findLast(({ atMs }) => atMs < real.atMs + 1_500) ?? {};
      const match = told.find((each) => overlap(each, real));
      const lack = toldOf(story, name, 'unknown').some((each) => overlap(each, real)) ? 'unknown' : 'missed';
      const said = match ? `; told ${span(match)}, ${match.change}` : '';
      count(match ? verdictOf(real, match, words) : lack, `${span(real)}, ${harm}${said}`);
    }
    for (const each of told.filter(({ atMs, untilMs }) => (untilMs ?? Infinity) - atMs > 1_100)) {
      if (!outages.some((real) => overlap(each, real)))
        count('invented', `${span(each)}, ${each.change}: ${each.cause}`);
    }
  });
}

for (let seed = firstSeed; seed <= lastSeed; seed++) {
  const folder = resolve(values.keep, `${values.swarm ? 'swarm' : 'host'}-${seed}`);
  if (!existsSync(`${folder}/truth.json`)) await stage(seed, folder);
  const truth = JSON.parse(readFileSync(`${folder}/truth.json`, 'utf8'));
  console.log(`seed ${seed}, recorded at a load of ${truth.load}`);
  const place = { cwd: folder, env: { ...process.env, NETREEL_HOME: `${folder}/home` } };
  const report = await run([netreel, 'record', '--dir', 'recording', '--json'], place).catch((error) => {
    if (error.code !== 1) throw error;
    return error.stdout;
  });
  writeFileSync(`${folder}/report.json`, report);
  score(JSON.parse(report).story, truth);
}
console.log(counts);
process.exitCode = Number(Object.entries(counts).some(([verdict, count]) => verdict !== 'right' && count > 0));
