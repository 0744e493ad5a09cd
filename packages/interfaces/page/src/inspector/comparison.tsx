// What differs from another moment, or from the same moment of another run.

import { computed, signal, useSignalEffect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Difference, FactDifference } from '@netreel/console';
import { askOf, backend } from '../data/backend.js';
import { placeName } from '../data/run-history.js';
import { useAnswer } from '../data/use-answer.js';
import { Causes } from '../dock/events.js';
import { byName } from '../map/layout.js';
import { momentText } from '../view/replay.js';
import { runTitle } from '../view/run-title.js';
import {
  at,
  compareWith,
  compared,
  otherName,
  otherRun,
  refreshRuns,
  run,
  runName,
  runs,
  selected,
  showTrouble,
} from '../view/state.js';
import { count, filled, t } from '../words/words.js';
import { ComparedMeasures } from './compared-measures.js';

const SHOWN_MAX = 30;

export const isComparing = computed(() => compared.value !== undefined || otherName.value !== undefined);

/** `HOST/PLACE` of each container that differs, for the map. */
export const changedPlaces = signal<ReadonlySet<string> | undefined>(undefined);

/** The end of the other run, if the shown moment is later. */
const otherEnd = computed(() => {
  const other = otherRun.value;
  return other !== undefined && (other.isRead || other.isLive) && other.end < at.value ? other.end : undefined;
});

const PARTS = { checks: 'checks', commands: 'commands', answers: 'apiAnswers' } as const;

const keyOf = ({ host, container }: FactDifference): string => `${host}/${placeName(container ?? '')}`;

export function toggleComparison(): void {
  compareWith(isComparing.value ? undefined : Math.round(at.value));
  refreshRuns().catch(showTrouble);
}

export function Comparison() {
  return (
    <div class="comparison">
      <h2>{t('since')}</h2>
      <select
        aria-label={t('since')}
        value={otherName.value ?? ''}
        onChange={(event) => compareWith(event.currentTarget.value || Math.round(at.value))}
      >
        <option value="">
          {t('thisRun')}
          {compared.value === undefined ? '' : `, ${momentText(compared.value)}`}
        </option>
        {runs.value.runs
          .filter((each) => each.run !== runName.value)
          .reverse()
          .map((each) => (
            <option key={each.run} value={each.run}>
              {runTitle(each)}
            </option>
          ))}
      </select>
      {otherRun.value && run.value && <ComparedMeasures other={otherRun.value} shown={run.value} />}
      {otherEnd.value !== undefined && <p class="hint">{filled('otherEnds', momentText(otherEnd.value))}</p>}
      <Changes key={`${otherName.value} ${compared.value}`} />
      {otherName.value !== undefined && !backend.isReport && <FirstDifference key={otherName.value} />}
    </div>
  );
}

function Changes() {
  const answer = useAnswer(
    () => {
      const moment = Math.round(at.value);
      // A live run may not have reached the moment yet.
      const known = Math.min(moment, otherRun.value?.end ?? 0);
      return { at: moment, other: otherName.value ?? '', since: compared.value ?? moment, known };
    },
    ({ known: _known, ...query }, name) => askOf<FactDifference[]>(name, 'changes', query),
  );
  useSignalEffect(() => {
    changedPlaces.value = Array.isArray(answer.value) ? new Set(answer.value.map(keyOf)) : undefined;
  });
  useEffect(
    () => () => {
      changedPlaces.value = undefined;
    },
    [],
  );
  const found = answer.value;
  if (!Array.isArray(found)) return <p class="hint">{found?.message ?? t('reading')}</p>;
  const places = [...new Set(found.map(keyOf))].sort(byName.compare);
  return (
    <ul>
      {places.slice(0, SHOWN_MAX).map((place) => (
        <Place key={place} differences={found.filter((each) => keyOf(each) === place)} />
      ))}
      {places.length > SHOWN_MAX && <li class="muted">+ {count(places.length - SHOWN_MAX)}</li>}
      {found.length === 0 && <li class="muted">{t(backend.isReport ? 'sameMap' : 'same')}</li>}
    </ul>
  );
}

/** Those of one container's place, of one host, or of the whole lab. */
function Place({ differences }: { readonly differences: readonly FactDifference[] }) {
  const { host, container = '' } = differences[0]!;
  const node = run.value!.nodes.findIndex(({ name }) => name === host);
  const select = (): void => {
    selected.value = node < 0 ? undefined : { node, container: placeName(container) };
  };
  return (
    <li>
      {host !== '' && (
        <button class="plain" onClick={select}>
          <b>{placeName(container)}</b> <span class="muted">{host}</span>
        </button>
      )}
      {differences.map(({ name, was, is }) => (
        <Change key={name} name={name} was={was} is={is} />
      ))}
    </li>
  );
}

const Change = ({ name, was, is }: Pick<FactDifference, 'name' | 'was' | 'is'>) => (
  <small>
    {name}
    {was !== undefined && <del>{was}</del>}
    {is !== undefined && <ins>{is}</ins>}
  </small>
);

function FirstDifference() {
  const { value } = useAnswer(
    () => otherName.value,
    (other, name) => askOf<Difference>(name, 'difference', { other }),
  );
  if (value === undefined || value instanceof Error) return <p class="hint">{value?.message ?? t('reading')}</p>;
  const { first, change, outcomes, limits } = value;
  if (first === null) return <p class="hint">{t('equalHistories')}</p>;
  return (
    <>
      {change === null ? (
        <p class="hint">{filled('noTellingDifference', momentText(first.at, 6))}</p>
      ) : (
        <>
          <h2>{t('firstDifference')}</h2>
          <p class="hint">{filled('onlyIn', change.run === runName.value ? t('thisRun').toLowerCase() : change.run)}</p>
          <Causes run={change.run} node={change.node} sequence={change.sequence} />
        </>
      )}
      {outcomes.length > 0 && <h2>{t('outcomes')}</h2>}
      {outcomes.map(({ part, count: all, entries }) => (
        <details key={part} open={part === 'checks'}>
          <summary>
            {t(PARTS[part])} {count(all)}
          </summary>
          <ul>
            {entries.map(([title, ...lines], place) => (
              <li key={place}>
                {title}
                {lines.map((line) => (
                  <small key={line}>{line}</small>
                ))}
              </li>
            ))}
            {all > entries.length && <li class="muted">+ {count(all - entries.length)}</li>}
          </ul>
        </details>
      ))}
      {limits.length > 0 && <p class="hint">{limits.join('; ')}</p>}
    </>
  );
}
