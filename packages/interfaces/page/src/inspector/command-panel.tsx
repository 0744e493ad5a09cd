// The proposed command, with what it will do and when.

import { useEffect, useRef } from 'preact/hooks';
import { walk } from '../frame/keys.js';
import { hostsInOrder } from '../map/layout.js';
import { follow, run, runName, runs } from '../view/state.js';
import { filled, t } from '../words/words.js';
import {
  FAULT_LENGTHS,
  canRun,
  carryOut,
  chooseFaultLength,
  commandLab,
  dismiss,
  faultLength,
  forkAt,
  forkProgress,
  isActing,
  isCutting,
  isForkProposed,
  isRunning,
  partition,
  printed,
  proposeFork,
  sides,
  written,
} from './command.js';

export function CommandPanel({ words }: { readonly words: readonly string[] }) {
  const line = written(words, commandLab.value);
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isCutting.value) panel.current!.focus({ preventScroll: true });
  }, [line.replace(/ --(for|at) \S+/, '')]);
  useEffect(() => {
    const inspector = panel.current!.closest<HTMLElement>('.inspector')!;
    return () => {
      if (document.activeElement === document.body) inspector.focus({ preventScroll: true });
    };
  }, []);
  return (
    <div class="command" ref={panel} tabIndex={-1}>
      <code tabIndex={0}>
        {line.split(' ').map((word, place) => (
          <>
            {place > 0 && ' '}
            <span>{word}</span>
          </>
        ))}
      </code>
      {words[0] === 'fault' && words[1] === 'add' && <LengthChoice />}
      {isActing.value && printed.value === undefined && (
        <p>{t(canRun.value ? 'actsNow' : run.value!.isLive ? 'liveFirst' : 'forkFirst')}</p>
      )}
      {isForkProposed.value && <p>{`${t('forkMoves')} ${endText(commandLab.value)}`}</p>}
      {isForkProposed.value && <Preparation />}
      <div class="acts">
        <MainButton isSpent={isRunning.value || (words[0] === 'fork' && printed.value?.isOk === true)} />
        {!canRun.value && <button onClick={proposeFork}>{t('fork')}</button>}
        <button onClick={() => void navigator.clipboard.writeText(line)}>{t('copy')}</button>
        <button aria-label={t('close')} onClick={dismiss}>
          ✕
        </button>
      </div>
      {printed.value !== undefined && (
        <pre class={printed.value.isOk ? '' : 'bad'} role="status" tabIndex={0}>
          {/* The panels list the faults, whose table is too wide for this place. */}
          {printed.value.isOk && words[0] === 'fault' ? t('done') : printed.value.text}
        </pre>
      )}
    </div>
  );
}

const endText = (lab: string): string => filled('forkEnds', written(['down'], lab));

/** Shown in a fork that is up. */
export function ForkEnd() {
  const lab = runs.value.live.find((each) => each.run === runName.value);
  const isFork = runs.value.runs.some((each) => each.run === runName.value && each.forkOf !== undefined);
  return lab && isFork ? <p class="hint">{endText(lab.name ?? '')}</p> : null;
}

/** It is never `disabled`, which would take the focus from it. */
function MainButton({ isSpent }: { readonly isSpent: boolean }) {
  if (!canRun.value && !run.value!.isLive) return null;
  const act = ({ detail: clicks }: MouseEvent): void => {
    if (!canRun.value) follow();
    // The second click of a double click was meant for Go to Live.
    else if (!isSpent && clicks < 2) void carryOut();
  };
  return (
    <button class="main" aria-disabled={isSpent} onClick={act}>
      {t(canRun.value ? 'run' : 'goLive')}
    </button>
  );
}

const LengthChoice = () => (
  <label>
    {t('faultLength')}{' '}
    <select value={faultLength.value} onChange={(event) => chooseFaultLength(event.currentTarget.value)}>
      {FAULT_LENGTHS.map((length) => (
        <option key={length} value={length}>
          {length || t('untilLifted')}
        </option>
      ))}
    </select>
  </label>
);

function Preparation() {
  if (isRunning.value)
    return (
      <p>
        <progress aria-label={t('running')} />
      </p>
    );
  return forkProgress.value?.isBusy !== true ? null : (
    <p>
      {t('preparing')}
      <progress aria-label={t('preparing')} max={forkAt()} value={forkProgress.value.reached || undefined} />
    </p>
  );
}

/** A cut without a pointer. */
export function SideChoice() {
  const names = hostsInOrder(run.value?.nodes ?? []).map(({ name }) => name);
  const [chosen = []] = sides.value ?? [];
  const box = useRef<HTMLFieldSetElement>(null);
  useEffect(() => box.current!.focus(), []);
  const toggle = (host: string): void => {
    const isChosen = (name: string): boolean => chosen.includes(name) !== (name === host);
    const parted = [names.filter(isChosen), names.filter((name) => !isChosen(name))];
    partition(parted.every((side) => side.length > 0) ? parted : undefined);
  };
  return (
    <fieldset class="sides" ref={box} tabIndex={-1}>
      <legend>
        {t('drawLine')} {t('oneSide')}:
      </legend>
      <div class="acts" onKeyDown={walk}>
        {names.map((name, place) => (
          <button
            key={name}
            class="chip"
            aria-pressed={chosen.includes(name)}
            tabIndex={place === 0 ? 0 : -1}
            onClick={() => toggle(name)}
          >
            {name}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
