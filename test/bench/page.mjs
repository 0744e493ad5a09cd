// The generated part of docs/about/speed.md: which figures it has, and how they are written.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { spread } from './measure.mjs';

const LEAST_REPEATS = 3;
const GENERATED = /(?<=<!-- pnpm bench writes from here -->\n)[^]*(?=<!-- to here -->)/;

/** Each row is a case, its variant, and the work. A fourth word is the prefix of the row's figures in that variant. */
const USES = {
  'Experiments': [
    ['examples', 'experiment', '`run` of `retry-storm.yaml`: two points, and their page'],
    ['examples', 'stack', '`run` of `examples/orders/distance.yaml`: six services on five hosts, and 100 requests'],
    ['tcp-dumbbell', '100 Mbit/s', '`run`: eight TCP flows fill 100 Mbit/s for 30 s'],
    ['containers', 'one host', '`run`: 1,000 containers start on one host'],
    ['swarm-scale', 'small', '`run`: a swarm of 20 hosts starts 1,000 tasks, and runs a minute'],
  ],
  'Chaos tests': [
    ['real-images', 'initdb', "one more `initdb` of a real PostgreSQL 15, without the lab's start"],
    ['real-images', 'initdb', 'the same outside a lab', 'native'],
    ['examples', 'transactions', '`run` of `postgres-write-skew.yaml`: a real PostgreSQL, 5 s of checked transactions'],
    [
      'examples',
      'search',
      '`explore` of `etcd-early-answer.yaml`: 5 runs of a real etcd 3.4.23, with all variations on',
    ],
    ['drill-quick', 'three services', '`drill --quick --parallel 1` of a proxy and two servers, all imitated nginx'],
  ],
  'Replays': [
    ['examples', 'incident', '`record`: the story of `examples/incident`, a minute with seven incidents'],
    ['story', '50 changes', '`record`: the story of 50 changes among 50 containers'],
    ['story', 'regression test', 'the same with `--test`, which writes a regression test for its outage'],
    ['swarm-scale', 'small', '`verify` of the swarm above', 'verify'],
  ],
  'Diagnoses': [
    ['trace', '20 containers', '`trace` with the trial of its fix, in a lab of 20 containers'],
    ['trace', '1,000 containers', 'the same among 1,000 containers'],
    ['reach', 'four overlays', '`reach` in a lab of 200 containers on four overlays'],
  ],
};
const LINES = Object.entries(USES).flatMap(([use, lines]) =>
  lines.map(([bench, variant, work, prefix], index) => ({ use: index === 0 ? use : '', bench, variant, work, prefix })),
);

export const isOnPage = (bench, variant) => LINES.some((line) => line.bench === bench && line.variant === variant);

/**
 * Replaces the generated part of the page, or returns why these rows may not.
 * `builds` has what `netreel --version` printed at the start and after each row.
 */
export function writePage(path, rows, { quick, builds }) {
  if (quick) return '--quick has other sizes';
  if (new Set(builds).size > 1) return 'the build changed meanwhile';
  const lacking = LINES.find((line) => figureOf(rows, line, 'cpuS') === undefined);
  if (lacking !== undefined) return `there is no figure for ${lacking.work}`;
  const shown = rows.filter(({ bench, variant }) => isOnPage(bench, variant));
  if (shown.some(({ repeats }) => repeats < LEAST_REPEATS)) return `it needs ${LEAST_REPEATS} repeats`;
  const page = readFileSync(path, 'utf8');
  if (!GENERATED.test(page)) return 'it lacks the comments around its generated part';
  writeFileSync(
    path,
    page.replace(GENERATED, () => `\n${conditionsOf(shown, builds[0])}\n\n${tableOf(shown)}\n\n`),
  );
  return undefined;
}

function figureOf(rows, { bench, variant, prefix }, key) {
  const { metrics } = rows.find((row) => row.bench === bench && row.variant === variant) ?? {};
  return metrics?.[prefix === undefined ? key : prefix + key[0].toUpperCase() + key.slice(1)]?.median;
}

function conditionsOf(rows, build) {
  const percent = Math.min(100, Math.round(100 * spread(rows.map(({ coreShare }) => coreShare)).median));
  return (
    `Netreel ${build} ran with Node.js ${process.versions.node} on ${availableParallelism()} cores of `
    + `${cpus()[0].model}.\nEach figure is the median of ${rows[0].repeats} runs. `
    + `A busy loop before each run typically got ${percent} % of a core; the less it gets, the longer the wall times.`
  );
}

function tableOf(rows) {
  const cell = (line, key, unit) => {
    const figure = figureOf(rows, line, key);
    return figure === undefined ? '' : `${Number(figure.toPrecision(2)).toLocaleString('en')} ${unit}`;
  };
  const lines = LINES.map((line) => [
    line.use,
    line.work,
    cell(line, 'cpuS', 's'),
    cell(line, 'wallS', 's'),
    cell(line, 'peakMb', 'MB'),
  ]);
  const head = '| Use | Work | CPU time | Wall time | Memory |\n|---|---|---|---|---|';
  return [head, ...lines.map((cells) => `| ${cells.join(' | ')} |`)].join('\n');
}
