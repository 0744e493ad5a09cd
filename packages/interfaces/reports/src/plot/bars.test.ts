import { arrowLevels, dodged } from './bars.js';
import type { Axis, Line } from './plot.js';

const AXIS: Axis = { label: 'rate', unit: '', range: [1, 101] };

const lineAt = (y: number, high: number | null = y + 1): Line => ({
  name: '',
  points: [1, 101].map((x) => [x, y]),
  bars: [[1, y - 1, high]],
});

it('leaves lines in place whose bars do not meet', () => {
  const lines = [lineAt(2), lineAt(5)];
  expect(dodged(lines, AXIS).lines).toBe(lines);
});

it.each([
  ['another bar', [lineAt(2), lineAt(3)], false],
  ['a dot', [lineAt(2, null), { ...lineAt(9), bars: [] }], false],
  ['another bar on a logarithmic axis', [lineAt(2), lineAt(3)], true],
])('parts a bar from %s, and keeps both within the axis', (_, given, isLogarithmic) => {
  const { lines, axis } = dodged(given, { ...AXIS, isLogarithmic });
  const [left, right] = lines.map(({ points }) => points[0]![0]);
  expect([axis.range![0] < left!, left! < 1, right! > 1, right! < 2]).toEqual([true, true, true, true]);
  expect(lines[0]!.bars![0]![0]).toBe(left);
});

it('puts the arrow of an open end above all that is shown', () => {
  expect(arrowLevels([lineAt(2, null), lineAt(9)], AXIS)).toEqual([0, 11]);
});
