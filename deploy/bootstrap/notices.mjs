// The versions and licence notices of the libraries whose code is in `dist`.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './places.mjs';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice)/i;
const README_SECTION = /^#* *licen[cs]e\b[^]*copyright[^]*/im;

/** `metafiles` are esbuild's, with paths from the repository's root. */
export function noticesOf(metafiles) {
  const folders = metafiles
    .flatMap(({ outputs }) => Object.values(outputs))
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .flatMap(([path]) => PACKAGE_FOLDER.exec(path)?.[0] ?? []);
  const notices = new Map([...new Set(folders)].map((folder) => noticeOf(join(root, folder))));
  const titles = [...notices.keys()].sort();
  const list = `Netreel's bundle contains code of these libraries:\n\n${titles.join('\n')}\n`;
  return [list, ...titles.map((title) => `${title}\n\n${notices.get(title)}\n`)].join(`\n${'='.repeat(80)}\n`);
}

function noticeOf(folder) {
  const read = (name) => readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n').trim();
  const textOf = (pattern) =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && pattern.test(entry.name))
      .map((entry) => entry.name)
      .sort()
      .map(read)
      .join('\n\n');
  const { name, version, license, author } = JSON.parse(read('package.json'));
  if (typeof license !== 'string') throw new Error(`the bundled library ${name} declares no licence`);
  const text =
    textOf(LICENCE_FILE)
    || README_SECTION.exec(textOf(/^readme/i))?.[0]
    || `By ${author?.name ?? author ?? 'its authors'}. The package has no licence file; `
      + `the terms are at https://spdx.org/licenses/${license}.html`;
  return [`${name}@${version} (${license})`, text];
}
