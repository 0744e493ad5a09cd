// The entry point in HTML reports: the console, in a shadow root so that its styles and the report's stay apart.

import { render } from 'preact';
import type { ReportData } from '@netreel/console';
import { setBackend } from './data/backend.js';
import { Events } from './dock/events.js';
import { Findings } from './findings/findings.js';
import { Frame, pressed } from './frame/frame.js';
import { snapshotBackend } from './data/snapshots.js';
import { go, open, refreshRuns, run } from './view/state.js';
import { Violation } from './findings/violation.js';
import style from './style.css';

async function start(host: HTMLElement): Promise<void> {
  const packed = Uint8Array.from(atob(document.getElementById('data')!.textContent), (letter) => letter.charCodeAt(0));
  const data = (await new Response(
    new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip')),
  ).json()) as ReportData;
  setBackend(snapshotBackend(data));
  await refreshRuns();
  const [first] = data.runs;
  if (first !== undefined) open(first.head.run);
  render(
    <>
      <style>{style}</style>
      {data.searches.length > 0 && <Findings />}
      <slot />
      {first !== undefined && (
        <div id="page" tabIndex={-1} onKeyDown={pressed}>
          <Frame panels={{ events: Events }} />
        </div>
      )}
    </>,
    host.attachShadow({ mode: 'open' }),
  );
  for (const place of document.querySelectorAll<HTMLElement>('main [data-anomaly]')) {
    const anomaly = first?.head.checks.find(({ name }) => name === place.dataset['anomaly'])?.anomaly;
    if (anomaly === undefined) continue;
    const show = (moment: number): void => {
      go(moment);
      host.scrollIntoView();
    };
    render(
      <>
        <style>{style}</style>
        <Violation anomaly={anomaly} show={show} />
      </>,
      place.attachShadow({ mode: 'open' }),
    );
  }
  // A console that starts hidden belongs to the link that opens it, and goes when the reader turns to another part.
  if (host.hidden)
    addEventListener('hashchange', () => {
      host.hidden = true;
    });
  // Times in the report's text link to the console, and may name one of its runs.
  for (const link of document.querySelectorAll<HTMLElement>('[data-at]')) {
    const { at, run: name } = link.dataset;
    link.addEventListener('click', (event) => {
      if (name === undefined) return run.value && go(Number(at));
      host.hidden = false;
      open(name, Number(at));
      // The address stays that of the part of the report that the link is in.
      event.preventDefault();
      host.scrollIntoView();
    });
  }
}

void start(document.getElementById('console')!);
