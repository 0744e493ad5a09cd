// The searches of `netreel explore` and what they found, updated while they run.

import { signal, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { CommandResult, FindingRecord, Likelihood, SearchRecord } from '@netreel/console';
import { ask, backend } from '../data/backend.js';
import { Detail, Doubt } from '../inspector/check-list.js';
import { written } from '../inspector/command.js';
import { download } from '../data/download.js';
import { open, refreshRuns, runs, showTrouble } from '../view/state.js';
import { Violation } from './violation.js';
import { count, filled, seconds, t } from '../words/words.js';

const POLL_MS = 1_000;

const searches = signal<readonly SearchRecord[] | undefined>(undefined);

async function refresh(): Promise<void> {
  const total = (list: readonly SearchRecord[] = []): number => list.flatMap(({ findings }) => findings).length;
  const found = await ask<SearchRecord[]>('searches');
  if (total(found) !== total(searches.value)) await refreshRuns();
  searches.value = found;
}

export function Findings() {
  useEffect(() => {
    let isShown = true;
    const poll = async (): Promise<void> => {
      await refresh().catch(showTrouble);
      if (isShown && !backend.isReport) setTimeout(poll, POLL_MS);
    };
    void poll();
    return () => {
      isShown = false;
    };
  }, []);
  if (searches.value?.length === 0)
    return (
      <p class="hint">
        {t('noSearches')} <code>netreel explore FILE</code>
      </p>
    );
  return (
    <section class="findings" aria-label={t('findings')} tabIndex={0}>
      {searches.value?.map((search) => (
        <div key={search.id}>
          <div class="tools">
            <h2>{search.name}</h2>
            <span class="mode">{t(search.state)}</span>
            <progress max={search.runsWanted} value={search.runs} aria-label={t('schedules')} />
            <span class="muted">
              {t('schedules')} {count(search.runs)} / {count(search.runsWanted)}
            </span>
            <span class="muted" role="status">
              {t('findings')} {search.findings.length}
            </span>
            {search.undecided && (
              <span class="undecided">
                ? {t('undecidedRuns')} {count(search.undecided.runs)}
              </span>
            )}
          </div>
          {search.findings.map((finding) => (
            <Finding key={finding.name} search={search} finding={finding} />
          ))}
          {search.undecided?.groups.map((group) => (
            <Undecided key={`${group.check} ${group.reason}`} group={group} />
          ))}
        </div>
      ))}
    </section>
  );
}

function Undecided({ group }: { readonly group: NonNullable<SearchRecord['undecided']>['groups'][number] }) {
  const { check, detail, reason, remedy, anomaly, runs: runCount, needsNoFault, schedule } = group;
  return (
    <article class="finding">
      <div>
        <h3 class="undecided">? {check}</h3>
        <p>
          <Detail text={detail} />
        </p>
        <Doubt reason={reason} remedy={remedy} />
      </div>
      <div>
        <h4>
          {t('undecidedRuns')} {count(runCount)}
        </h4>
        {needsNoFault ? <p>{t('withoutFaults')}</p> : <pre>{schedule.join('\n')}</pre>}
      </div>
      {anomaly !== undefined && <Violation anomaly={anomaly} />}
    </article>
  );
}

/** The object that a command with `--json` prints last. */
function lastObject<T>({ stdout, stderr }: CommandResult): T {
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout.trimEnd().split('\n').at(-1)!) as T;
}

function Finding({ search, finding }: { readonly search: SearchRecord; readonly finding: FindingRecord }) {
  const { name, at, file, scenario, movedScenario } = finding;
  const recorded = useSignal(finding.recordedRun);
  const words = useSignal<readonly string[]>(['run', backend.isReport && scenario !== '' ? `${name}.yaml` : file]);
  const isBusy = useSignal(false);
  const points = useSignal<readonly Likelihood[]>([]);
  const isThere = runs.value.runs.some(({ run }) => run === recorded.value);
  const act = (shown: readonly string[], work: () => Promise<void>) => (): void => {
    words.value = shown;
    isBusy.value = true;
    void work()
      .catch(showTrouble)
      .finally(() => {
        isBusy.value = false;
      });
  };
  const show = (moment: number, { currentTarget }: Event): void => {
    open(recorded.value!, moment);
    ((currentTarget as Node).getRootNode() as Document | ShadowRoot).getElementById('page')?.scrollIntoView();
  };
  const runAgain = act(['run', file], async () => {
    recorded.value = lastObject<{ run: string }>(await ask(`searches/${search.id}/run`, {}, { finding: name })).run;
    await refreshRuns();
    open(recorded.value, at);
  });
  const estimate = act(['likely', recorded.value ?? '', '--moments', '8', '--futures', '10'], async () => {
    points.value = lastObject<{ points: Likelihood[] }>(
      await ask('command', {}, { words: [...words.value, '--json'] }),
    ).points;
  });
  return (
    <article class="finding" aria-busy={isBusy.value}>
      <Description finding={finding} />
      {finding.anomaly !== undefined && (
        <Violation anomaly={finding.anomaly} show={isThere ? (moment) => open(recorded.value!, moment) : undefined} />
      )}
      {finding.stackLines !== undefined && (
        <div class="stacks">
          <h4>{t('stacks')}</h4>
          <pre tabIndex={0}>{finding.stackLines.join('\n')}</pre>
        </div>
      )}
      <div class="acts">
        <button class="main" disabled={!isThere} onClick={(event) => show(at, event)}>
          {t('open')}
        </button>
        {!backend.isReport && (
          <>
            <button disabled={isBusy.value} onClick={runAgain}>
              {t('runIt')}
            </button>
            <button disabled={isBusy.value || !isThere} onClick={estimate}>
              {t('whenLikely')}
            </button>
          </>
        )}
        {scenario === '' ? (
          <span class="muted">{t('scenarioLeftOut')}</span>
        ) : (
          <button onClick={() => download(`${name}.yaml`, movedScenario ?? scenario)}>{t('saveScenario')}</button>
        )}
        {movedScenario !== undefined && <span class="muted">{filled('saveBeside', search.file)}</span>}
        {isBusy.value && <progress aria-label={t('running')} />}
        <code class="muted">{written(words.value)}</code>
      </div>
      {points.value.length > 0 && <Likelihoods points={points.value} show={show} />}
    </article>
  );
}

function Description({ finding }: { readonly finding: FindingRecord }) {
  const { check, detail, at, bugs, scheduleLines, mechanism, unfinished = 'shrinking' } = finding;
  return (
    <>
      <div>
        <h3>
          <span class="bad">✕ {check}</span> <time>{seconds(at)}</time>
        </h3>
        <p>
          <Detail text={detail} />
        </p>
        {mechanism && (
          <p>
            <b>{t('causeBecause')}</b> {mechanism.text}
          </p>
        )}
      </div>
      <div hidden={finding.isOfScript}>
        <h4>{t('knownBug')}</h4>
        {bugs.length === 0 ? (
          <p>{t(unfinished === 'shrinking' ? 'noKnownBug' : 'notAttributed')}</p>
        ) : (
          bugs.map((bug) => (
            <p key={bug.name}>
              <b>{bug.name}</b> <small>{bug.source}</small>
              <br />
              {bug.description}
            </p>
          ))
        )}
      </div>
      <div>
        <h4>{t('enough')}</h4>
        <pre>{scheduleLines.join('\n')}</pre>
      </div>
    </>
  );
}

interface LikelihoodsProps {
  readonly points: readonly Likelihood[];
  readonly show: (moment: number, event: Event) => void;
}

function Likelihoods({ points, show }: LikelihoodsProps) {
  return (
    <div class="likelihood" role="group" aria-label={t('whenLikely')}>
      <p class="muted">{t('likelyHint')}</p>
      {points.map(({ at: moment, failing: { share } }) => (
        <button key={moment} class="plain" onClick={(event) => show(moment, event)}>
          {Math.round(share * 100)} %<i style={{ height: `${2 + share * 48}px` }} />
          <time>{seconds(moment, 1)}</time>
        </button>
      ))}
    </div>
  );
}
