import { fileStems } from './figures.js';
import { type Plot, TIME_AXIS } from './plot.js';

it('gives each plot a harmless file name of its own', () => {
  const titles = ['../p99: rate', 'P99 rate', '***', '지연'.repeat(99)];
  const plots = titles.map((title): Plot => ({ title, x: TIME_AXIS, y: TIME_AXIS, lines: [] }));
  expect(fileStems(plots)).toEqual(['p99-rate', 'P99-rate-2', 'plot', '지연'.repeat(30)]);
});
