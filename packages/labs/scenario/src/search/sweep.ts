// The key `sweep`: variables and seeds, of which every combination is run.

import { EXIT, UserError } from '@netreel/errors';
import { quantitiesIn, rangeEnds, readDuration, readWhole, similar } from '@netreel/text';
import { searchedEnds } from './bisection.js';
import type { ScenarioText, Variables } from '../source/position.js';
import { type Written, type WrittenMapping, entryOf, plain, textOf, wrongAt } from '../source/written.js';

/** The values of each variable, and of `seed`, as texts. */
export type Sweep = ReadonlyMap<string, SweptValues>;

/** Of a variable that is searched for its highest passing value: the two ends of its range. */
type SweptValues = readonly string[] & { readonly isSearched?: true };

/** For each variable whose values are mappings: those mappings, by the labels that `Sweep` has in their place. */
export type Points = ReadonlyMap<string, ReadonlyMap<string, Written>>;

export interface Combination {
  readonly variables: Variables;
  /** Undefined if the seed is not swept. */
  readonly seed: number | undefined;
}

const RUNS_MAX = 10_000;
const POINTS = '[{ name: eu, delay: 10ms }, { name: us, delay: 45ms }]';

export function readSweep(written: Written): { readonly sweep: Sweep; readonly points: Points } {
  if (written.kind !== 'mapping') throw wrongAt(written.at, 'expected sweep: { delay: [5ms, 35ms], seed: 1 to 3 }');
  const points = new Map<string, Map<string, Written>>();
  const sweep = new Map(
    written.entries.map(({ key, at, value }): [string, SweptValues] => {
      if (value.kind === 'mapping' && key !== 'seed') return [key, searchedValues(key, value)];
      if (value.kind === 'value' && (value.value === null || textOf(value).includes(','))) {
        throw wrongAt(at, 'several values go in brackets, such as delay: [5ms, 35ms]');
      }
      const items = value.kind === 'list' ? value.items : [value];
      const hasPoints = value.kind === 'list' && key !== 'seed' && items[0]?.kind === 'mapping';
      const odd = items.find(({ kind }) => kind !== (hasPoints ? 'mapping' : 'value'));
      if (odd !== undefined) {
        throw wrongAt(odd.at, 'each value of a sweep is a number or a text, or all are mappings, as in ' + POINTS);
      }
      checkCommas(value);
      const variable = items.find((item) => JSON.stringify(plain(item)).includes('${'));
      if (variable !== undefined) throw wrongAt(variable.at, 'a value of a sweep cannot use a variable');
      if (hasPoints) points.set(key, labelled(items));
      const values = sweptValues(key, value.kind === 'list' ? items.map(labelOf) : textOf(value));
      if (typeof values === 'string') throw wrongAt(value.at, values);
      return [key, values];
    }),
  );
  const [, second] = written.entries.filter(({ key }) => sweep.get(key)!.isSearched);
  if (second !== undefined) throw wrongAt(second.at, 'a sweep searches one variable; list the values of the others');
  return { sweep, points };
}

function searchedValues(name: string, written: WrittenMapping): SweptValues {
  const range = entryOf(written, 'highest')?.value;
  if (range === undefined || written.entries.length > 1) {
    throw wrongAt(written.at, `expected { highest: 5/s to 40/s }, or a list of mappings such as ${POINTS}`);
  }
  const ends = searchedEnds(range.kind === 'value' ? textOf(range) : '');
  const values = typeof ends === 'string' ? ends : sweptValues(name, ends);
  if (typeof values === 'string') throw wrongAt(range.at, values);
  return Object.assign([...values], { isSearched: true as const });
}

/** The label of a mapping is its `name`, or else its first value. */
function labelOf(item: Written): string {
  if (item.kind !== 'mapping') return textOf(item);
  return textOf((entryOf(item, 'name') ?? item.entries[0])?.value ?? item);
}

function labelled(items: readonly Written[]): Map<string, Written> {
  const points = new Map<string, Written>();
  for (const item of items) {
    const label = labelOf(item);
    if (label === '' || points.has(label))
      throw wrongAt(item.at, `give each mapping a name of its own, as in ${POINTS}`);
    points.set(label, item);
  }
  return points;
}

/** Refuses `[1 2]` and `[1, 2 3]`. `[1 2, 3 4]` is a list of pairs, and `[1m 30s, 2m]` one of durations. */
export function checkCommas(list: Written): void {
  if (list.kind !== 'list' || list.at.file.text[list.at.offset] !== '[') return;
  const counts = list.items.map((item) => quantitiesIn(textOf(item)).length);
  if (counts.length > 1 && !counts.includes(1)) return;
  for (const [place, item] of list.items.entries()) {
    const text = textOf(item);
    if (counts[place]! < 2 || /["']/.test(item.at.file.text[item.at.offset]!)) continue;
    if (counts.length > 1 && typeof readDuration(text) === 'number') continue;
    const several = quantitiesIn(text).join(', ');
    throw wrongAt(item.at, `${text} may be one value or several; write ${several} for several, or "${text}" for one`);
  }
}

/** The values of a list, of a range such as `1 to 5`, or a single one. A string says what is wrong. */
export function sweptValues(name: string, given: string | readonly string[]): readonly string[] | string {
  if (!/^[A-Za-z_][\w-]*$/.test(name)) return `${JSON.stringify(name)} is no name of a variable`;
  const values = typeof given === 'string' ? rangeOf(given) : given;
  if (typeof values === 'string') return values;
  if (values.length === 0 || values.length > RUNS_MAX) return `${name} needs from 1 to ${RUNS_MAX} values`;
  const noSeed = name === 'seed' ? values.find((each) => !(Number(readWhole(each)) >= 0)) : undefined;
  if (noSeed !== undefined) return `a seed is a whole number from 0, not ${JSON.stringify(noSeed)}`;
  const group = values.findIndex((each, place) => /^000(?!\d)/.test(each) && /^\d+$/.test(values[place - 1] ?? ''));
  if (group >= 0)
    return `a comma parts values; write ${values[group - 1]}${values[group]} without a thousands separator`;
  const seen = new Set<string>();
  const twice = values.find((each) => seen.size === seen.add(each).size);
  return twice === undefined ? values : `${name} has ${JSON.stringify(twice)} twice; to repeat a point, sweep seed`;
}

function rangeOf(text: string): readonly string[] | string {
  const [from, to] = rangeEnds(text)?.map(readWhole) ?? [];
  if (from === undefined) {
    const several = quantitiesIn(text);
    return several.length < 2
      ? [text]
      : `${JSON.stringify(text)} may be one value or several; `
          + `list several with commas (${several.join(',')}), or set one with vars or --var`;
  }
  if (typeof from !== 'number' || typeof to !== 'number') {
    return `a range has whole numbers, such as 1 to 5; list the values of ${JSON.stringify(text)}`;
  }
  if (to < from) return `a range must begin with the smaller value: ${to} to ${from}`;
  return Array.from({ length: Math.min(to - from, RUNS_MAX) + 1 }, (_, place) => String(from + place));
}

/** What is left to sweep once a seed or variables are given. */
export const unpinned = (sweep: Sweep, seed: number | undefined, vars: Variables = {}): Sweep =>
  new Map([...sweep].filter(([name]) => (name === 'seed' ? seed === undefined : !Object.hasOwn(vars, name))));

/** The seed changes fastest, then the last variable. `text` is the scenario with the files that it includes. */
export function combinationsOf(sweep: Sweep, file: string, text: string): Combination[] {
  const count = [...sweep.values()].reduce((product, { length }) => product * length, 1);
  if (count > RUNS_MAX) throw new UserError(EXIT.wrong, `${file}: a sweep has at most ${RUNS_MAX} runs, not ${count}`);
  const used = [...text.replace(/^[ \t]*#.*/gm, '').matchAll(/\$\{([\w-]+)[.}]/g)].map(([, name]) => name!);
  let points: Variables[] = [{}];
  for (const [name, values] of sweep) {
    if (name === 'seed') continue;
    if (!used.includes(name)) {
      const near = similar(
        name,
        used.filter((each) => !sweep.has(each)),
      );
      const advice = near === undefined ? '' : `; it uses \${${near}}, so spell both alike`;
      throw new UserError(EXIT.wrong, `${file}: ${name} is swept, but the scenario does not use \${${name}}${advice}`);
    }
    points = points.flatMap((point) => values.map((value) => ({ ...point, [name]: value })));
  }
  const seeds = sweep.get('seed')?.map((each) => Number(readWhole(each))) ?? [undefined];
  return points.flatMap((variables) => seeds.map((seed) => ({ variables, seed })));
}

export const hasBoundedMeasure = ({ value }: Pick<ScenarioText, 'value'>): boolean =>
  Object.values((value as { readonly measure?: Record<string, object> }).measure ?? {}).some(
    (measure) => 'at-least' in measure || 'at-most' in measure,
  );

/** Notices for the commands that search one scenario for failures, and run no experiment. */
export function ignoredExperiment(
  { sweep, value }: Pick<ScenarioText, 'sweep' | 'value'>,
  judgesBounds: boolean,
): string[] {
  const ignoresMeasures = 'measure' in (value as object) && !(judgesBounds && hasBoundedMeasure({ value }));
  const { eventually } = value as { readonly eventually?: unknown };
  const keys = [
    ...(sweep.size > 0 ? ['sweep'] : []),
    ...(ignoresMeasures ? ['measure'] : []),
    ...[eventually].flat().filter((check) => check === 'no-packet-without-reason'),
  ];
  const isMeasured = (value as { readonly computing?: unknown }).computing === 'measured';
  return [
    ...(keys.length === 0 ? [] : [`only netreel run applies the scenario's ${keys.join(' and ')}`]),
    ...(isMeasured
      ? ['computing is measured, so runs of one seed differ: a finding may not repeat, and no result is cached']
      : []),
  ];
}
