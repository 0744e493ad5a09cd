import { join } from 'node:path';
import { casesIn, casesOfLater } from '../../quick/conformance/corpus.js';
import { describeEngine, withEarlierCases } from '../../quick/conformance/suite.js';

describeEngine('20.10', casesIn(join(__dirname, '../../quick/conformance/cases')));
describeEngine('26', casesOfLater('26', withEarlierCases));
