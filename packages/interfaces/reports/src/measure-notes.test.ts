import { failedCount } from './measure-notes.js';

it.each([
  [[{ samples: 100 }], undefined],
  [[{ leftOut: 20, outOf: 100, samples: 80 }], '20 of 100'],
  [[{ leftOut: 20, outOf: 100, samples: 80 }, { samples: 90 }], '20 of 190'],
  [[{ leftOut: 20, outOf: 100 }, {}], '20'],
])('the failed requests of the runs %j are %s', (runs, count) => expect(failedCount(runs)).toBe(count));
