// Prints the last line of CI: the sum of its stages. The argument is CI's exit status.

import { resultsOfRun, totalsOf } from '../../test/support/jest/results.cjs';
import { root } from './places.mjs';

const { passed, failed } = totalsOf(resultsOfRun(root, process.env.TEST_RUN), Number(process.argv[2]));
console.log(`${passed} passed, ${failed} failed`);
