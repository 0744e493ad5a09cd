// Checks that failed or are undecided.

import type { RunHead } from '@netreel/console';
import { causeRows, faultsAt, quotedOutputs } from '@netreel/views/browser';
import { faultText } from '../view/faults.js';
import { faults, go } from '../view/state.js';
import { filled, t } from '../words/words.js';

type Check = RunHead['checks'][number];

interface CheckListProps {
  readonly title: string;
  readonly tone: 'bad' | 'undecided';
  readonly checks: RunHead['checks'];
}

export function CheckList({ title, tone, checks }: CheckListProps) {
  if (checks.length === 0) return null;
  return (
    <>
      <h2 class={tone}>{title}</h2>
      <ul>
        {checks.map((check) => (
          <li key={check.name}>
            <button
              class="plain"
              onClick={() => {
                if (check.at !== undefined) go(check.at);
              }}
            >
              {tone === 'undecided' ? `? ${check.name}` : check.name}
            </button>
            <small>
              <Detail text={check.detail} />
            </small>
            {check.undecided && <Doubt {...check.undecided} />}
            <Cause check={check} />
            {check.cause === undefined && <ActiveFaults check={check} />}
          </li>
        ))}
      </ul>
    </>
  );
}

export function Detail({ text }: { readonly text: string }) {
  const { rest, outputs } = quotedOutputs(text);
  return (
    <>
      {rest}
      {outputs.map((output, place) => (
        <samp key={place}>{output}</samp>
      ))}
    </>
  );
}

const LABELS = {
  'needs': 'causeNeeds',
  'may need': 'causeMayNeed',
  'and': 'causeAnd',
  'or': 'causeOr',
  'not needed': 'causeNotNeeded',
  'because': 'causeBecause',
} as const;

function Cause({ check }: { readonly check: Check }) {
  return (
    <>
      {causeRows(check).map(({ label, text, at }) => (
        <small class="cause" key={label + text}>
          <b>{t(LABELS[label])}</b>{' '}
          {at === undefined ? (
            text
          ) : (
            <button class="plain" onClick={() => go(at)}>
              {text}
            </button>
          )}
        </small>
      ))}
    </>
  );
}

/** They need not be the cause. A workload's check fails long after the faults that its operations met. */
function ActiveFaults({ check: { anomaly, at } }: { readonly check: Check }) {
  const active = anomaly?.faults?.length
    ? anomaly.faults.map(({ text }) => text)
    : (at === undefined ? [] : faultsAt(faults.value, at)).map(faultText);
  return active.length === 0 ? null : <small class="warn">{filled('activeFault', active.join('; '))}</small>;
}

/** A sentence has its keys and commands in backticks. */
const withCode = (text: string) =>
  text.split(/`([^`]+)`/).map((part, place) => (place % 2 === 0 ? part : <code key={place}>{part}</code>));

export function Doubt({ reason, remedy }: { readonly reason: string; readonly remedy: string }) {
  return (
    <>
      <small class="doubt">
        {t('undecidedSince')} {withCode(reason)}
      </small>
      <small class="doubt">
        {t('toDecide')} {withCode(remedy)}
      </small>
    </>
  );
}
