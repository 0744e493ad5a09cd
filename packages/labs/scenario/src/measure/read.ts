// Reads the key `measure`.

import { plainSpelling } from '@netreel/text';
import { namesMeasured, readQuantity } from '@netreel/views';
import type { Measure, Quantity, Scenario } from '@netreel/world';
import { type Path, checked, withoutUndefined } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';
import { SourceFile, placeOf, plain, wrongAt } from '../source/written.js';
import { MeasureNames, type MeasuredScenario } from './names.js';
import { type MeasureShape, measuresShape } from './shape.js';
import type { ReadSource } from './source-row.js';
import { SOURCES } from './sources.js';

const SHARED_KEYS = ['label', 'plot', 'during', 'from', 'until', 'relative-to', 'at-least', 'at-most'];

/** The units that a bound must name, each with an example. */
const EXAMPLES: ReadonlyMap<string, string> = new Map([
  ['s', '100ms'],
  ['B', '20MB'],
  ['bit/s', '10Mbit'],
  ['%', '99%'],
]);

export function readMeasures(
  source: Pick<ScenarioSource, 'error'>,
  given: Readonly<Record<string, MeasureShape>>,
  scenario: MeasuredScenario,
  isRecorded = false,
): Measure[] {
  const measures: Measure[] = [];
  for (const [name, shape] of Object.entries(given)) {
    const mistake = (path: Path, problem: string) => source.error(['measure', name, ...path], problem);
    const names = new MeasureNames(scenario, mistake, isRecorded, measures);
    const measure = readMeasure(name, shape, names);
    checkPlot(measure, names);
    if (measure.relativeTo !== undefined && (isRecorded || isSeries(measure, names))) {
      throw mistake(
        ['relative-to'],
        `relative-to compares the numbers of a sweep, not ${isRecorded ? 'one run' : 'series'}`,
      );
    }
    measures.push(measure);
  }
  return measures;
}

/** Measures for a recorded run. `text` is the YAML of what stands under `measure`, and messages call it `origin`. */
export function readLaterMeasures(origin: string, text: string, scenario: MeasuredScenario): Measure[] {
  const written = new SourceFile(origin, text).read();
  const source = { error: (path: Path, problem: string) => wrongAt(placeOf(written, path.slice(1)), problem) };
  return readMeasures(source, checked(source, ['measure'], measuresShape, plain(written)), scenario, true);
}

/** The scenario with its measures. Its lab takes no shortcut that would change them. */
export function withMeasures(scenario: Scenario, measures: readonly Measure[]): Scenario {
  const { lab } = scenario;
  const names = new Set(measures.flatMap(namesMeasured));
  const measured = (['host', 'router'] as const).filter((kind) =>
    lab.nodes.some((node) => node.kind === kind && names.has(node.name)),
  );
  return { ...scenario, measures, lab: measured.length === 0 ? lab : { ...lab, measured } };
}

function readMeasure(name: string, given: MeasureShape, names: MeasureNames): Measure {
  if (!/^\p{L}[\p{L}\p{M}\d_. -]{0,63}$/u.test(name)) {
    throw names.mistake([], "a measure's name begins with a letter, and has up to 64 letters, digits, spaces and _.-");
  }
  for (const key of ['label', 'plot'] as const) {
    if (given[key] === undefined || /^(?=.*\S)\P{Cc}{1,100}$/u.test(given[key])) continue;
    throw names.mistake([key], `a ${key === 'plot' ? 'title' : key} is one line of up to 100 characters`);
  }
  const { source, unit } = readSource(given, names);
  const isUnitOpen = names.isUnitOpen({ source, unit });
  const [atLeast, atMost] = (['at-least', 'at-most'] as const).map((side) => {
    const bound = given[side] === undefined ? undefined : boundOf(given[side], isUnitOpen ? undefined : unit);
    if (typeof bound === 'string') throw names.mistake([side], bound);
    return bound;
  });
  if (atLeast && atMost && atLeast.value > atMost.value) throw names.mistake(['at-most'], 'at-most is below at-least');
  return withoutUndefined({
    name,
    label: given.label,
    plot: given.plot,
    source,
    unit,
    during: given.during && names.find('phase', given.during, ['during']).name,
    from: names.marker('from', given.from),
    until: names.marker('until', given.until),
    everyNs: given.every,
    relativeTo: given['relative-to'],
    atLeast,
    atMost,
  });
}

const isSeries = (measure: Measure, names: MeasureNames): boolean =>
  names
    .originsOf(measure)
    .some(({ source, everyNs }) => everyNs !== undefined || ('take' in source && source.take === 'series'));

function checkPlot(measure: Measure, names: MeasureNames): void {
  if (measure.plot === undefined) return;
  for (const other of names.earlier.filter(({ plot }) => plot === measure.plot)) {
    const refusal = (why: string) =>
      names.mistake(['plot'], `${other.name} and ${measure.name} cannot share a plot: ${why}`);
    if (isSeries(other, names) !== isSeries(measure, names)) throw refusal('only one is a series');
    if (other.unit !== measure.unit && !names.isUnitOpen(other) && !names.isUnitOpen(measure))
      throw refusal('their units differ');
  }
}

/** A measure without a source is the time until an event. */
function readSource(given: Readonly<Record<string, unknown>>, names: MeasureNames): ReadSource {
  const refuseOthers = (own: readonly string[], what: string): void => {
    const strange = Object.keys(given).find((each) => !own.includes(each) && !SHARED_KEYS.includes(each));
    if (strange !== undefined) throw names.mistake([strange], `${strange} does not belong to ${what}`);
  };
  for (const [key, row] of SOURCES) {
    if (given[key] === undefined) continue;
    refuseOthers([key, ...Object.keys(row.parameters ?? {}), 'take', 'every'], `a measure with ${key}`);
    return row.read(given[key], given, names);
  }
  if (given['until'] === undefined) {
    throw names.mistake([], `a measure needs one of ${[...SOURCES.keys(), 'until'].join(', ')}`);
  }
  refuseOthers([], 'the time between two events');
  return { source: { kind: 'duration' }, unit: 's' };
}

/** A string says what is wrong. `unit` is undefined if only the output will tell it. */
function boundOf(text: string, unit: string | undefined): Quantity | string {
  const example = EXAMPLES.get(unit ?? '');
  const implied = example === undefined || Number(text) === 0 ? (unit ?? '') : '';
  const bound = readQuantity(plainSpelling(text), { value: 1, unit: implied });
  if (bound !== undefined && bound.unit === (unit ?? bound.unit)) return bound;
  return `${JSON.stringify(text)} is no bound of this measure; expected for example ${example ?? '100 or 2.5'}`;
}
