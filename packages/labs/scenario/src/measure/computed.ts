// The row of the measures that are computed from others. It joins the table of sources.ts.

import { plainSpelling } from '@netreel/text';
import { FORMULA_NAMES, computedUnit, readQuantity } from '@netreel/views';
import { z } from 'zod';
import { word } from '../values.js';
import { figureOrStatisticOf, row } from './source-row.js';

export const COMPUTED_SOURCE = row({
  value: z
    .array(word, 'expected a list of measures, such as [upload, download]')
    .min(2)
    .describe(
      `Computes a figure from these earlier measures and constants: ${FORMULA_NAMES.join(', ')} or a statistic`,
    ),
  read(of, given, names) {
    const timed = ['during', 'from', 'until', 'every'].find((key) => key in given);
    if (timed !== undefined) throw names.mistake([timed], `${timed} belongs to the measures under of`);
    const operands = of.map((name, place) => {
      if (/^\p{L}/u.test(name)) return names.measure(name, ['of', place]);
      const constant = readQuantity(plainSpelling(name));
      if (constant !== undefined) return { name, ...constant };
      throw names.mistake(['of', place], 'expected a measure, or a constant such as 2.5, 40ms or 10Mbit');
    });
    const measures = operands.filter((each) => 'source' in each);
    if (measures.length === 0) throw names.mistake(['of'], 'of needs a measure beside its constants');
    const take = figureOrStatisticOf(FORMULA_NAMES, given, names);
    if ((take === 'ratio' || take === 'difference') && of.length > 2) {
      throw names.mistake(['of'], `a ${take} is of two measures`);
    }
    if (new Set(measures.flatMap((each) => names.originsOf(each)).flatMap(({ everyNs }) => everyNs ?? [])).size > 1) {
      throw names.mistake(['of'], 'these series have different intervals; give them the same every');
    }
    const unit = measures.some((each) => names.isUnitOpen(each)) ? '' : computedUnit(take, operands);
    if (typeof unit !== 'string') throw names.mistake(['of'], unit.missing);
    return {
      source: { kind: 'computed', of: operands.map((each) => ('source' in each ? each.name : each)), take },
      unit,
    };
  },
});
