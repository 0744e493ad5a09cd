// Which build of the code lives runs here: a run that another one recorded may come out differently.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { bundle } from './bundle.js';

/** The rooms whose code decides what is recorded: those of a host, and the codec. */
const ROOMS = ['wire', 'sim', 'kernel', 'process', 'programs', 'engine', 'docker-api', 'raft',
  'networkdb', 'network-plugins', 'swarm'];

let known: string | undefined;

/** Twelve digits that follow from what those files hold, wherever and whenever they were compiled. */
export function buildHash(): string {
  known ??= bundle?.build ?? hashNow();
  return known;
}

function hashNow(): string {
  const hash = createHash('sha256');
  const protocol = createRequire(__filename).resolve('@netreel/protocol');
  const host = createRequire(protocol).resolve('@netreel/host');
  const roomOf = createRequire(host);
  // A runner of tests resolves to sources; what counts is compiled.
  const folders = [protocol, host, ...ROOMS.map((room) => roomOf.resolve(`@netreel/${room}`))]
    .map((file) => dirname(file).replace(/src$/, 'dist'));
  for (const folder of folders) {
    for (const file of filesIn(folder)) hash.update(`${file.slice(folder.length)}\n`).update(readFileSync(file));
  }
  return hash.digest('hex').slice(0, 12);
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1)).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : entry.name.endsWith('.js') && isCurrent(path) ? [path] : [];
  });
}

/** The compiler leaves what it made of a source that is gone since: no part of the build. */
function isCurrent(path: string): boolean {
  const [room, file] = path.split(/\/dist\/(?!.*\/dist\/)/);
  return !existsSync(`${room}/src`) || existsSync(`${room}/src/${file!.replace(/js$/, 'ts')}`);
}
