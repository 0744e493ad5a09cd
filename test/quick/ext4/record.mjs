// Runs each case that has no outcome yet on an ext4 of its own, cuts the disk off, and saves what
// the next mount finds. It overwrites DEVICE: see README.md.

import { execSync } from 'node:child_process';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { FILES, FOLDERS, changesIn, stepsOf } from './steps.cjs';

const SECTORS = 131_072;
/** Without a pause, a step can overtake the write-back that the one before it has started. */
const PAUSES_MS = [0, 30];
const START_EVERY_MS = 600;
const LAYERS = ['layer', 'other'];
const MOUNT_LAYERS = `for each in ${LAYERS.join(' ')}; do
  mount -t overlay -o lowerdir=disk/lower,upperdir=disk/$each,workdir=disk/$each.work overlay $each
done`;

const [file, flag, device] = process.argv.slice(2);
if (flag !== '--overwrite' || !device) throw new Error('usage: record.mjs FILE --overwrite DEVICE');
process.env.DM_DISABLE_UDEV = '1';
const cases = JSON.parse(fs.readFileSync(file, 'utf8'));
const shell = (script, cwd) => execSync(`set -e; ${script}`, { cwd });

const trials = Object.keys(cases)
  .filter((line) => cases[line].length === 0)
  .flatMap((line) => PAUSES_MS.map((pauseMs) => ({ line, pauseMs })))
  .map((trial, index) => ({ ...trial, index, ...prepare(index) }));
shell('sync');
await Promise.all(trials.map(run));
for (const trial of trials) cases[trial.line].push(outcomeOf(trial));
const rows = Object.entries(cases).map(([line, outcomes]) => `  "${line}": ${JSON.stringify([...new Set(outcomes)])}`);
fs.writeFileSync(file, `{\n${rows.join(',\n')}\n}\n`);

function prepare(index) {
  const [name, root] = [`case${index}`, fs.mkdtempSync('/tmp/ext4-')];
  const table = `--table '0 ${SECTORS} linear ${device} ${index * SECTORS}'`;
  for (const folder of ['disk', ...LAYERS]) fs.mkdirSync(`${root}/${folder}`);
  shell(
    `dmsetup create ${name} ${table}
    mkfs.ext4 -qF -T default -E lazy_itable_init=0 /dev/mapper/${name}
    mount -t ext4 /dev/mapper/${name} disk`,
    root,
  );
  fs.mkdirSync(`${root}/disk/lower`);
  for (const folder of FOLDERS) {
    const path = `${root}/disk/${folder}`;
    fs.mkdirSync(path);
    for (const [each, text] of Object.entries(FILES)) fs.writeFileSync(`${path}/${each}`, text);
    if (LAYERS.includes(folder)) {
      fs.mkdirSync(`${path}.work`);
      fs.renameSync(`${path}/image`, `${root}/disk/lower/image`);
    } else fs.symlinkSync(path, `${root}/${folder}`);
  }
  shell(MOUNT_LAYERS, root);
  return { name, root, table, held: [] };
}

async function run(trial) {
  await sleep(trial.index * START_EVERY_MS);
  for (const step of stepsOf(trial.line)) {
    if (step.call === 'wait') await sleep(Number(step.path) * 1000);
    else perform(trial, step);
    if (trial.pauseMs > 0) await sleep(trial.pauseMs);
  }
  shell(`dmsetup wipe_table --nolockfs --noflush ${trial.name}`);
}

function perform({ root, held }, { call, path: relative, argument, data }) {
  const path = `${root}/${relative}`;
  const opened = (flags, use) => {
    const descriptor = fs.openSync(path, flags);
    use(descriptor);
    fs.closeSync(descriptor);
  };
  const calls = {
    write: () => fs.writeFileSync(path, data),
    hold: () => {
      held.push(fs.openSync(path, 'w'));
      fs.writeSync(held.at(-1), data);
    },
    append: () => fs.appendFileSync(path, data),
    patch: () => opened('r+', (each) => fs.writeSync(each, data, 0, data.length, Number(argument))),
    truncate: () => fs.truncateSync(path, Number(argument)),
    rename: () => fs.renameSync(path, `${root}/${argument}`),
    link: () => fs.linkSync(path, `${root}/${argument}`),
    remove: () => fs.rmSync(path, { recursive: true }),
    mkdir: () => fs.mkdirSync(path),
    chmod: () => fs.chmodSync(path, 0o600),
    fsync: () => opened('r', fs.fsyncSync),
    fdatasync: () => opened('r', fs.fdatasyncSync),
    sync: () => shell('sync -f disk', root),
    stop: () => shell('umount other', root),
  };
  calls[call]();
}

function outcomeOf({ name, root, table, held }) {
  for (const descriptor of held) fs.closeSync(descriptor);
  shell(
    `umount other 2>/dev/null || true; umount layer disk
    dmsetup load ${name} ${table}; dmsetup resume ${name}
    mount -t ext4 /dev/mapper/${name} disk; ${MOUNT_LAYERS}`,
    root,
  );
  const outcome = changesIn((relative) => {
    const path = `${root}/${relative}`;
    return fs.statSync(path).isFile() ? fs.readFileSync(path, 'latin1') : fs.readdirSync(path);
  });
  shell(`umount layer other disk; dmsetup remove --retry ${name}`, root);
  fs.rmSync(root, { recursive: true });
  return outcome;
}
