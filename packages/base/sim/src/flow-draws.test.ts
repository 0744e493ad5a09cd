import { FlowDraws } from './flow-draws.js';
import { RandomStream } from './random.js';
import { MINUTE, SECOND } from './time.js';

const drawsOf = (stream = new RandomStream(1, 'loss')) => new FlowDraws<number>(stream, (flow) => flow);
const times = <T>(length: number, each: (index: number) => T): T[] => Array.from({ length }, (_, index) => each(index));

it('gives a flow the same draws, whatever other flows draw in between', () => {
  const [alone, crowded] = [drawsOf(), drawsOf()];
  const amongOthers = times(300, (index) => {
    for (let other = 0; other < index % 4; other++) crowded.select(100 + other, index * SECOND).word();
    return crowded.select(7, index * SECOND).word();
  });
  expect(amongOthers).toEqual(times(300, (index) => alone.select(7, index * SECOND).word()));
  expect(new Set(amongOthers).size).toBe(300);
});

it.each([
  ['one flow', () => 7, 0],
  ['a flow for each packet', (index: number) => index, 0],
  ['a flow that is forgotten between its packets', () => 7, 3 * MINUTE],
])('keeps the rate with %s', (_, flowOf, gapNs) => {
  const draws = drawsOf();
  const lost = times(20_000, (index) => draws.select(flowOf(index), index * gapNs).chance(1, 10)).filter(Boolean);
  expect(Math.abs(lost.length - 2000)).toBeLessThan(150);
});

it('forgets the flows that have ended', () => {
  const draws = drawsOf();
  for (let second = 0; second < 3600; second++) draws.select(second, second * SECOND).word();
  expect(draws.size).toBe(120);
});

it('gives other draws to the next user of its stream, and after a new seed', () => {
  const stream = new RandomStream(1, 'loss');
  const [first, second] = times(2, () => drawsOf(stream).select(7, 0).word());
  const reseeded = new RandomStream(1, 'loss');
  const third = drawsOf(reseeded);
  reseeded.follow(2);
  expect(new Set([first, second, third.select(7, 0).word()]).size).toBe(3);
});
