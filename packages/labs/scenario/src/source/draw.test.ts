import { SECOND } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import { draw } from './draw.js';

it.each(['5s to 20s', '5 to 20s', '5s - 20s', '5s..20s'])('chance picks from %s', (wish) => {
  const stream = { below: (count: number) => count - 1 } as unknown as Parameters<typeof draw>[1];
  const { value } = draw(wish, stream, []) as { value: string };
  expect(readDuration(value)).toBeGreaterThan(19 * SECOND);
});
