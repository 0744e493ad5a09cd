// Run by npm and pnpm before they pack this folder, and by npm in its own copy when somebody installs from git: makes
// `dist`. What installs the packages here sets NETREEL_PREPARING, since that runs this script, too.

import { relative } from 'node:path';
import { rollUpDeclarations } from './declarations.mjs';
import { preparePackages } from './packages.mjs';
import { root } from './places.mjs';

// In its copy of a git dependency npm runs this twice: after `npm install` there, and again before it packs.
const { _PACOTE_NO_PREPARE_: gitDependencies, INIT_CWD: calledIn = '' } = process.env;
const isRunAgain = gitDependencies !== undefined && calledIn !== '' && relative(root, calledIn) === '';

if (process.env.NETREEL_PREPARING === undefined && !isRunAgain) {
  // Standard output belongs to the packer: `npm pack --json` prints there.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  await preparePackages({ compiles: true });
  await rollUpDeclarations();
}
