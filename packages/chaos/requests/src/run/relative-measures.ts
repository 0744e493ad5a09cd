// The key `relative-to` of a measure: its ratio to the same measure at another point of the sweep.

import { EXIT, UserError } from '@netreel/errors';
import { type Measurement, rounded } from '@netreel/views';
import type { Entry } from './batch.js';
import type { FileRuns } from './file-runs.js';

const FIRST = 'first';

const relativeMeasuresOf = ({ first }: FileRuns) =>
  (first.scenario.measures ?? []).flatMap(({ name, relativeTo }) =>
    relativeTo === undefined ? [] : { name, relativeTo },
  );

const variablesOf = ({ sweep }: FileRuns): string[] => [...sweep.keys()].filter((name) => name !== 'seed');

/** Refuses a variable that the file does not sweep, and returns a notice for each ratio that the runs cannot give. */
export function checkRelativeMeasures(opened: FileRuns, pinned: readonly string[]): string[] {
  const variables = variablesOf(opened);
  return relativeMeasuresOf(opened).flatMap(({ name, relativeTo }) => {
    if (variables.includes(relativeTo) || (relativeTo === FIRST && variables.length > 0)) return [];
    const head = `${opened.file}: the measure ${name} is relative to ${relativeTo}`;
    if (variables.length === 0 || pinned.includes(relativeTo)) return `${head}, which has no effect without its sweep`;
    throw new UserError(EXIT.wrong, `${head}; expected one of ${[FIRST, ...variables].join(', ')}`);
  });
}

/** Each ratio is a further measure of its run, `NAME/first`. Runs of one seed are compared. */
export function withRelativeMeasures(opened: FileRuns, entries: readonly Entry[]): readonly Entry[] {
  const variables = variablesOf(opened);
  const relatives = relativeMeasuresOf(opened).flatMap(({ name, relativeTo }) => {
    const reset = variables.includes(relativeTo) ? [relativeTo] : relativeTo === FIRST ? variables : [];
    const firsts = Object.fromEntries(reset.map((variable) => [variable, opened.sweep.get(variable)![0]!]));
    return reset.length === 0 ? [] : { name, firsts };
  });
  if (relatives.length === 0) return entries;
  const byCombination = new Map(entries.map((entry) => [JSON.stringify(entry.combination), entry]));
  return entries.map((entry) => {
    const { ended, combination } = entry;
    if (ended instanceof UserError || ended.outcome.measures === undefined) return entry;
    const measures = ended.outcome.measures.flatMap((own) => {
      const firsts = relatives.find(({ name }) => name === own.name)?.firsts;
      if (firsts === undefined) return own;
      const key = JSON.stringify({ ...combination, variables: { ...combination!.variables, ...firsts } });
      const other = byCombination.get(key)!.ended;
      const all = other instanceof UserError ? [] : (other.outcome.measures ?? []);
      return [
        own,
        ratioOf(
          own,
          all.find(({ name }) => name === own.name),
        ),
      ];
    });
    return { ...entry, ended: { ...ended, outcome: { ...ended.outcome, measures } } };
  });
}

function ratioOf({ name, label, value, unit }: Measurement, first: Measurement | undefined): Measurement {
  const head = { name: `${name}/${FIRST}`, ...(label !== undefined && { label: `${label} / ${FIRST}` }), unit: '' };
  if (value === undefined) return { ...head, missing: `the measure ${name} is missing` };
  if (first?.value === undefined || first.unit !== unit) return { ...head, missing: 'the first point has no value' };
  return first.value === 0
    ? { ...head, missing: 'the first point has 0' }
    : { ...head, value: rounded(value / first.value) };
}
