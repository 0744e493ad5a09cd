// npm run test:costs [PATH…]: writes cpu-seconds.json from the kept results, for all files or those that match.

import { calibrate } from '../../test/support/jest/calibration.cjs';
import { LISTED_SECONDS, listedCostOf, saveAsListed } from '../../test/support/jest/cpu-budget.cjs';
import { QUICK_PROJECTS } from '../../test/support/jest/projects.cjs';
import { readResults } from '../../test/support/jest/results.cjs';
import { root } from './places.mjs';

const paths = process.argv.slice(2);
const { factors, seconds } = calibrate(readResults(root), LISTED_SECONDS);
for (const [major, factor] of factors) {
  if (factor === undefined) console.log(`Node.js ${major}: too few results to compare this machine with the list's`);
  else console.log(`Node.js ${major}: this machine takes ${factor.toFixed(2)} times the listed CPU time`);
}

const chosen = [...seconds].filter(([file]) => paths.length === 0 || paths.some((path) => file.includes(path)));
const listed = saveAsListed(chosen);
const sum = (projects) => Math.round(listedCostOf(projects, listed).seconds);
console.log(`Figures written: ${chosen.length}`);
console.log(`npm test is listed at ${sum(QUICK_PROJECTS)} s, and CI at ${sum([...QUICK_PROJECTS, 'full'])} s`);
if (chosen.length === 0) {
  console.error('netreel: no kept result gives a figure; run npm test, and npm test -- FILE for a slower file');
  process.exitCode = 1;
}
