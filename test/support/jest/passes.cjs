// The latest pass of each file under `test:release`. The list is in git, so it outlives a checkout and a machine.
'use strict';

const { spawnSync } = require('node:child_process');
const { existsSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const PASSES = 'test/release/passes.tsv';
const COLUMNS = ['file', 'commit', 'time', 'release', 'seconds'];

/** The version in package.json, which is that of the last release. */
const lastRelease = (root) => JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

/** With `-dirty` if a file other than the list differs from it. */
function currentCommit(root) {
  const git = (...words) => spawnSync('git', words, { cwd: root, encoding: 'utf8' }).stdout?.trim();
  const isDirty = Boolean(git('status', '--porcelain', '--', '.', `:!${PASSES}`));
  return `${git('rev-parse', '--short=9', 'HEAD') || 'unknown'}${isDirty ? '-dirty' : ''}`;
}

/** By file. Each pass has the `COLUMNS` as texts. */
function readPasses(root) {
  const path = join(root, PASSES);
  const lines = existsSync(path) ? readFileSync(path, 'utf8').match(/.+/g).slice(1) : [];
  const passes = lines.map((line) => Object.fromEntries(line.split('\t').map((text, place) => [COLUMNS[place], text])));
  return new Map(passes.map((pass) => [pass.file, pass]));
}

/** Without `pass`, the file loses its line. So do all files that no longer exist. */
function setPass(root, file, pass) {
  const others = [...readPasses(root).values()].filter((each) => each.file !== file);
  const lines = [...others, ...(pass ? [{ file, ...pass }] : [])]
    .filter((each) => existsSync(join(root, each.file)))
    .map((each) => COLUMNS.map((column) => each[column]).join('\t'))
    .sort();
  // A kill must not leave half a list.
  const draft = join(root, '.netreel/passes.tsv');
  writeFileSync(draft, `${[COLUMNS.join('\t'), ...lines].join('\n')}\n`);
  renameSync(draft, join(root, PASSES));
}

/** Those of the files that have not passed since the last release. */
function withoutReleasePass(root, files) {
  const [passes, release] = [readPasses(root), lastRelease(root)];
  return files.filter((file) => passes.get(file)?.release !== release);
}

module.exports = { currentCommit, lastRelease, readPasses, setPass, withoutReleasePass };
