import { TcpLog } from './tcp-log.js';
import { TrafficLog } from './traffic-log.js';

it('a full log gets coarser, and keeps its sum, its mean and a short peak', () => {
  let now = 0;
  const log = new TrafficLog('queue', () => now);
  for (; now < 3e9; now += 100_000) {
    const packets = now === 1e9 ? 7 : 1;
    log.add(now + 50, -packets);
    log.add(now, packets);
  }
  log.add(now, 2);
  log.end();
  expect(log.grainNs).toBeGreaterThan(50);
  expect([log.peakIn({ from: 0, until: 2e9 }), log.peakIn({ from: 2e9, until: 3e9 })]).toEqual([7, 1]);
  expect(log.peakIn({ from: 4e9, until: 5e9 })).toBe(2);
  expect(log.meanIn({ from: 2e9, until: 3e9 })).toBeCloseTo(50 / 100_000, 6);
  expect(log.meanIn({ from: 2e9, until: 4e9 })).toBeCloseTo(1, 3);
  expect(log.sumIn({ from: 0, until: 4e9 })).toBe(2);
});

it('a mean of TCP weighs readings by their time, and leaves out small connections beside a great one', () => {
  const log = new TcpLog('cwnd', () => 0);
  log.sample(1, 10, 100, 200);
  log.sample(2, 20, 3, 50_000);
  log.sample(3, 40, 1, 60_000);
  log.sample(4, 10, 100, 300);
  log.end();
  expect([log.valueIn({ from: 0, until: 9 }), log.valueIn({ from: 4, until: 9 })]).toEqual([25, undefined]);
});
