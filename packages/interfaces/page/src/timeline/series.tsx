// The lower part of the timeline: a replayed path, and a workload or measure, with their values at the moment.

import type { ReadonlySignal, Signal } from '@preact/signals';
import { faultsAt, writeQuantity } from '@netreel/views/browser';
import { type Step, dateAt, valueAt } from '../view/played.js';
import { at, ofRun } from '../view/state.js';
import { type Lane, type Source, measured, replayed } from './lanes.js';
import { seen } from './span.js';
import { type Word, t } from '../words/words.js';

/** The width and the height of a lane's own coordinates. */
const SIZE = 1000;

const [chosenPath, chosenSeries] = [ofRun(0), ofRun(0)];

export const Series = () =>
  replayed.value.length + measured.value.length === 0 ? null : (
    <div class="series">
      <Choice label="playedPath" sources={replayed} chosen={chosenPath} />
      <Choice label="series" sources={measured} chosen={chosenSeries} />
    </div>
  );

interface ChoiceProps {
  readonly label: Word;
  readonly sources: ReadonlySignal<readonly Source[]>;
  readonly chosen: Signal<number>;
}

function Choice({ label, sources, chosen }: ChoiceProps) {
  const place = chosen.value < sources.value.length ? chosen.value : 0;
  const source = sources.value[place];
  if (source === undefined) return null;
  return (
    <>
      <p>
        <select
          aria-label={t(label)}
          value={place}
          onChange={({ currentTarget }) => {
            chosen.value = currentTarget.selectedIndex;
          }}
        >
          {sources.value.map(({ name }, index) => (
            <option key={index} value={index}>
              {name}
            </option>
          ))}
        </select>
        <Values source={source} />
      </p>
      {source.lanes.map((lane) => (
        <Curves key={lane.name} lane={lane} />
      ))}
    </>
  );
}

const Values = ({ source: { lanes, history } }: { readonly source: Source }) => (
  <>
    {history && (
      <span>
        {history.file} <b>{faultsAt([history], at.value).length > 0 ? dateAt(history, at.value) : t('notPlaying')}</b>
      </span>
    )}
    {lanes.flatMap(({ unit, curves, spans = [] }) => [
      ...curves.map(({ name, colour, steps, sign = '' }) => {
        const value = valueAt(steps, at.value);
        return (
          <span key={name} style={{ color: `var(--${colour})` }}>
            {name} <b>{value === null ? '–' : sign + writeQuantity(value, unit)}</b>
          </span>
        );
      }),
      ...faultsAt(spans, at.value).map(({ name }) => (
        <span key={name} class="bad">
          <b>{name}</b>
        </span>
      )),
    ])}
  </>
);

function Curves({ lane: { name, unit, curves, spans } }: { readonly lane: Lane }) {
  const [from, to] = seen();
  const values = curves.flatMap(({ steps }) => steps.flatMap(([, value]) => value ?? []));
  const [least, most] = [values.reduce((a, b) => Math.min(a, b), 0), values.reduce((a, b) => Math.max(a, b), 0)];
  const x = (moment: number): number => SIZE * Math.max(-1, Math.min(2, (moment - from) / (to - from)));
  const y = (value: number): number => SIZE * (1 - (value - least) / (most - least || 1));
  const path = (steps: readonly Step[]): string =>
    steps
      .map(([moment, value], place) => {
        if (value === null) return '';
        const start = (steps[place - 1]?.[1] ?? null) === null ? 'M' : 'L';
        return `${start}${x(moment)} ${y(value)}H${x(steps[place + 1]?.[0] ?? moment)}`;
      })
      .join('');
  const area = spans?.map(
    (span) => `M${x(span.from)} 0h${Math.max(1, x(span.until) - x(span.from))}V${SIZE}H${x(span.from)}`,
  );
  return (
    <div>
      <span>
        {name}
        <br />
        {values.length > 0 && `≤ ${writeQuantity(most, unit)}`}
      </span>
      <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden="true">
        {curves.map(({ colour, steps }) => (
          <path key={colour} d={path(steps)} stroke={`var(--${colour})`} />
        ))}
        {area && <path class="area" d={area.join('')} />}
      </svg>
    </div>
  );
}
