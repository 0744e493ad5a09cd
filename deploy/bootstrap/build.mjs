// pnpm build: installs what is missing, bundles the command, and compiles each package.

import { checkNode, preparePackages } from './packages.mjs';

try {
  checkNode();
  await preparePackages({ compiles: true });
} catch (error) {
  console.error(`netreel: the build failed: ${error.message}`);
  process.exitCode = 1;
}
