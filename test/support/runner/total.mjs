// Prints the last line of CI: the sum of its stages. The argument is CI's exit status.

import { root } from '../../../deploy/bootstrap/places.mjs';
import { resultsOfRun, totalsOf } from '../jest/results.cjs';

const results = resultsOfRun(root, process.env.TEST_RUN);
const { passed, failed } = totalsOf(results, Number(process.argv[2]));
console.log(`${passed} passed, ${failed} failed`);
