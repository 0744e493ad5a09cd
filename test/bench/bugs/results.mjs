// The table of results in README.md. A search replaces only its own cells, so several benchmarks may run at once.

import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { REPORTS } from './cases.mjs';

const GENERATED = /(?<=<!-- pnpm bench:bugs writes from here -->\n)[^]*(?=<!-- to here -->)/;
const COLUMNS = {
  bug: 'Bug',
  release: 'Release',
  inView: 'Developed with it in view',
  seeds: 'Seeds that found it',
  cpu: 'CPU seconds',
  foundBy: 'Found by',
  fixed: 'Runs of the fixed release without a finding',
  build: 'Build',
  report: 'Report',
};
/** A writer holds the lock for milliseconds, so an older lock is that of a killed process. */
const STALE_LOCK_MS = 10_000;

/** The cells for the searches of a buggy version, one for each seed. */
export function cellsOfBuggy(searches) {
  const hasFound = ({ findings }) => findings.length > 0;
  const broken = searches.filter((each) => !hasFound(each) && each.error !== undefined).length;
  return {
    seeds: `${searches.filter(hasFound).length} of ${searches.length}${broken > 0 ? `; ${broken} broke` : ''}`,
    cpu: searches.map((each) => (hasFound(each) ? each.cpu : `none in ${each.cpu}`)).join(', '),
    foundBy: [...new Set(searches.filter(hasFound).map(({ foundBy }) => foundBy))].join(', '),
  };
}

/** The cell for the searches of a fixed version. */
export function cellsOfFixed(searches) {
  const sum = (valueOf) => searches.reduce((total, each) => total + valueOf(each), 0);
  const runs = sum((each) => each.runs);
  const findings = sum((each) => each.findings.length);
  const others = sum((each) => each.others.length);
  const clauses = [
    findings === 0 ? runs : `**${findings} found** in ${runs}`,
    ...(others === 0 ? [] : [`other findings: ${others}`]),
    ...(searches.some(({ error }) => error !== undefined) ? ['a search broke'] : []),
  ];
  return { fixed: clauses.join('; ') };
}

/** Writes one row for each of `cases`. `measured` has the new cells by a case's name; all others stay. */
export async function writeResults(path, cases, measured, build) {
  await withLock(`${path}.lock`, () => {
    const page = readFileSync(path, 'utf8');
    const [table] = GENERATED.exec(page) ?? [];
    if (table === undefined) throw new Error(`${path} lacks the comments around its table`);
    const earlier = new Map(
      table
        .split('\n')
        .map(readRow)
        .map((row) => [row.bug, row]),
    );
    const rows = cases.map((each) => {
      const row = { ...earlier.get(bugOf(each)), ...descriptionOf(each) };
      const cells = measured.get(each.name);
      return cells === undefined ? row : { ...row, ...cells, build: buildsOf(row, cells, build) };
    });
    const lines = [lineOf(COLUMNS), `|${'---|'.repeat(Object.keys(COLUMNS).length)}`, ...rows.map(lineOf)];
    writeFileSync(
      `${path}.new`,
      page.replace(GENERATED, () => `\n${lines.join('\n')}\n\n`),
    );
    renameSync(`${path}.new`, path);
  });
}

const bugOf = ({ name }) => `\`${name}\``;

function reportOf({ name }) {
  const [words = '', address] = REPORTS[name] ?? [];
  return address === undefined ? words : `[${words}](${address})`;
}

function descriptionOf(each) {
  const { release, isInView, isCorrectOnly, broken } = each;
  const named = { bug: bugOf(each), release, report: reportOf(each) };
  if (isCorrectOnly) return { ...named, inView: '-', seeds: 'no known bug', cpu: '-', foundBy: '-' };
  return { ...named, inView: isInView ? 'yes' : 'no', ...(broken === undefined && { fixed: 'no fixed release' }) };
}

/** One build, or two if the fixed release was searched by another one. */
function buildsOf({ build: earlier, cpu = '', fixed = '' }, cells, build) {
  const [ofBuggy, ofFixed = ofBuggy] = earlier?.split('; fixed: ') ?? [];
  const builds =
    cells.fixed === undefined ? [build, /\d/.test(fixed) ? ofFixed : build] : [/\d/.test(cpu) ? ofBuggy : build, build];
  return [...new Set(builds)].join('; fixed: ');
}

function readRow(line) {
  const cells = line.split('|').slice(1);
  return Object.fromEntries(Object.keys(COLUMNS).map((key, place) => [key, cells[place]?.trim()]));
}

const lineOf = (row) =>
  `| ${Object.keys(COLUMNS)
    .map((key) => row[key] ?? '')
    .join(' | ')} |`;

async function withLock(lock, action) {
  while (!tryLock(lock)) await sleep(20);
  try {
    action();
  } finally {
    rmSync(lock, { recursive: true });
  }
}

function tryLock(lock) {
  try {
    mkdirSync(lock);
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    const lockedAt = statSync(lock, { throwIfNoEntry: false })?.mtimeMs;
    if (Date.now() - lockedAt > STALE_LOCK_MS) rmSync(lock, { recursive: true, force: true });
    return false;
  }
}
