import { linkLoadsIn } from './link-loads.js';
import { LinkLog } from './link-log.js';

it.each([1000, 5])('gives the same figures with room for %d samples, and none beyond what is known', (samplesMax) => {
  const log = new LinkLog(1, samplesMax);
  // A packet comes every 10 ms, and waits for 25.
  for (let at = 0; at < 2e9; at += 10e6) {
    log.add(0, 'enqueued', at, 1000);
    log.add(0, 'dequeued', at + 25e6, 1000);
    log.add(0, 'sent', at + 25e6, 1000);
    if (at % 100e6 === 0) log.add(0, 'dropped', at, 1000);
    log.settle(at);
  }
  expect(log.samples.links[0]!.length).toBeLessThanOrEqual(samplesMax);
  expect(linkLoadsIn(log.samples, 1.001e9, 1.501e9)).toEqual({
    from: 1e9,
    to: 1.5e9,
    links: [{ bitsPerSecond: 800_000, drops: 5, totalDrops: 15, queue: 2, peakQueue: 3 }],
  });
  expect(linkLoadsIn(log.samples, 2e9, 2.5e9)).toBeUndefined();
});
