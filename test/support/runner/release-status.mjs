// Says which test files have no pass of `test:release` since the last release.

import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { run } from '../../../deploy/bootstrap/command.mjs';
import { root, state } from '../../../deploy/bootstrap/places.mjs';
import { lastRelease, withoutReleasePass } from '../jest/passes.cjs';

const FILES_SHOWN = 20;
const LIST = join(state, 'without-release-pass.txt');

/** `jest` is the path of its script. */
export async function printReleaseStatus(jest) {
  const paths = JSON.parse(await run(process.execPath, [jest, '--listTests', '--json'], { cwd: root }));
  const files = paths.map((path) => relative(root, path));
  const left = withoutReleasePass(root, files);
  writeFileSync(LIST, left.map((file) => `${file}\n`).join(''));
  console.log(`${left.length} of ${files.length} files have no pass since release ${lastRelease(root)}`);
  for (const file of left.slice(0, FILES_SHOWN)) console.log(`    ${file}`);
  if (left.length > FILES_SHOWN) console.log(`    and the others in ${relative(root, LIST)}`);
}
