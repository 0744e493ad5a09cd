// The failed requests of the workloads. Each opens its moment and its waterfall.

import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { RecordedWorkload } from '@netreel/console';
import type { WatchedTimeline } from '@netreel/views';
import { describeWait, waitsOf, waterfallOf, writeQuantity } from '@netreel/views/browser';
import { askOf } from '../data/backend.js';
import { walk } from '../frame/keys.js';
import { workloadName } from '../view/names.js';
import { momentText } from '../view/replay.js';
import { go, ofRun, run, runName } from '../view/state.js';
import { count, filled, t } from '../words/words.js';

type Request = RecordedWorkload['failed'][number];

const chosen = ofRun<Request | undefined>(undefined);

const timeText = (ns: number): string => writeQuantity(ns / 1e9, 's');

export const FailedRequests = () => (
  <>
    {run.value?.workloads.map((each, place) => each.failed.length > 0 && <RequestList key={place} workload={each} />)}
  </>
);

function RequestList({ workload }: { readonly workload: RecordedWorkload }) {
  const { failed, figures } = workload;
  const share = `${count(figures.failures)}/${count(figures.sent)}`;
  const open = failed.find((request) => request === chosen.value);
  return (
    <>
      <h2>{`${t('failedRequests')}: ${workloadName(workload)}, ${share}`}</h2>
      <ul class="failed-requests" onKeyDown={walk}>
        {failed.map((request, place) => (
          <li key={place}>
            <button
              class="plain"
              aria-pressed={request === open}
              tabIndex={request === (open ?? failed[0]) ? 0 : -1}
              onClick={() => {
                chosen.value = request === open ? undefined : request;
                go(request.at);
              }}
            >
              <time>{momentText(request.at)}</time> {request.reason}
            </button>
          </li>
        ))}
        {figures.failures > failed.length && <li class="muted">+ {count(figures.failures - failed.length)}</li>}
      </ul>
      {open && <Waterfalls key={open.at} dueAt={open.at} />}
    </>
  );
}

/** Several requests may have been due at once. */
function Waterfalls({ dueAt }: { readonly dueAt: number }) {
  const answer = useSignal<readonly WatchedTimeline[] | string>(t('findingWaits'));
  useEffect(() => {
    const asking = new AbortController();
    void askOf<WatchedTimeline[]>(runName.value!, 'timelines', { at: dueAt }, undefined, asking.signal)
      .catch(({ message }: Error) => message)
      .then((found) => {
        answer.value = found.length === 0 ? t('noWaits') : found;
      });
    return () => asking.abort();
  }, []);
  const found = answer.value;
  if (typeof found === 'string') return <p class="hint">{found}</p>;
  return (
    <>
      {found.map((timeline, place) => (
        <Waterfall key={place} timeline={timeline} />
      ))}
    </>
  );
}

function Waterfall({ timeline }: { readonly timeline: WatchedTimeline }) {
  const { rows, leftOut } = waterfallOf(timeline);
  const { request, workload } = timeline;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => void box.current!.scrollIntoView({ block: 'nearest' }), []);
  return (
    <div class="waits" ref={box}>
      <b>{request}</b> <small>{typeof workload === 'string' ? workload : workload.target}</small>
      {rows.map(({ label, depth, ns, bars }, row) => [
        <p key={`label ${row}`} style={{ paddingLeft: `${depth / 2}em` }}>
          {label} <small>{timeText(ns)}</small>
        </p>,
        <div key={row}>
          {bars.map(({ kind, title, left, width }, place) => (
            <i key={place} title={title} style={{ left, width, background: `var(--wait-${kind})` }} />
          ))}
        </div>,
      ])}
      {leftOut > 0 && <p class="muted">+ {count(leftOut)}</p>}
      <ul>
        {waitsOf(timeline).map((wait, place) => (
          <li key={place}>
            <i style={{ background: `var(--wait-${wait.kind})` }} />
            {filled('waitedFor', timeText(wait.ns), describeWait(wait))}
          </li>
        ))}
      </ul>
    </div>
  );
}
