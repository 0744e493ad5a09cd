// The console inside an HTML report: its script, and the answers that a server would give, in one file.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { CHANGE_KIND, type Paths, STORED_KINDS, withJournal } from '@netreel/lab';
import type { FaultSpan, ReportData, RunSnapshot, SearchRecord } from './api.js';
import { type RunSource, ServedRun } from './runs.js';
import { THEME } from './theme.js';
import { NO_TRAFFIC, type TrafficWatch, reexecutedTraffic } from './traffic-watch.js';

/** On each side of the first failure, or of the end. */
const LINES_MAX = 10_000;
const DENSITY_PARTS = 4_000;

export interface EmbeddedConsole {
  /** The console's colours, as CSS variables. */
  readonly theme: string;
  /** Script elements that show the console in the element `#console`. */
  readonly scripts: string;
  /** Those of the first run, as its history has them. */
  readonly faults: readonly FaultSpan[];
  /** By run, and masked. */
  readonly calls: ReadonlyMap<string, RunSnapshot['calls']>;
}

interface EmbedOptions {
  /** Takes the secrets out of what the page will hold. */
  readonly mask: (data: ReportData) => ReportData;
  readonly searches?: readonly SearchRecord[];
  /** If false, the runs are not re-executed, and their maps show no traffic. */
  readonly hasTraffic?: boolean;
  /** It has seen the only run, which then need not be re-executed. */
  readonly watch?: TrafficWatch | undefined;
}

export async function embeddedConsole(
  paths: Paths,
  runs: readonly string[],
  { mask, searches = [], ...options }: EmbedOptions,
): Promise<EmbeddedConsole> {
  const snapshots: RunSnapshot[] = [];
  await withJournal(
    paths,
    {},
    () => undefined,
    async (journal) => {
      for (const run of runs) {
        // A run that another machine recorded may not be here.
        if (!(await journal.manifest(run))) continue;
        snapshots.push(await snapshotOf({ paths, journal, choice: {} }, run, options));
      }
    },
  );
  const file = (name: string): string => readFileSync(join(paths.root, 'dist', 'console', name), 'utf8');
  const masked = mask({ runs: snapshots, searches });
  const data = gzipSync(JSON.stringify(masked)).toString('base64');
  return {
    theme: THEME,
    faults: snapshots[0]?.growth.faults ?? [],
    calls: new Map(masked.runs.map(({ calls }, place) => [snapshots[place]!.head.run, calls])),
    scripts: `<script type="text/plain" id="data">${data}</script>\n<script>${file('report.js')}</script>`,
  };
}

async function snapshotOf(
  source: RunSource,
  run: string,
  { hasTraffic = true, watch }: Omit<EmbedOptions, 'mask'>,
): Promise<RunSnapshot> {
  const { head, feed, lines: search } = await ServedRun.open(source, run);
  await feed.update();
  const growth = feed.growth();
  const { lines } = await search.around({
    at: head.checks.find(({ held }) => !held)?.at ?? growth.end,
    before: LINES_MAX,
    after: LINES_MAX,
    kinds: new Set([...STORED_KINDS, CHANGE_KIND]),
    text: '',
  });
  return {
    head,
    growth,
    lines,
    density: feed.index.overview.density.read(0, growth.end, DENSITY_PARTS),
    ...(hasTraffic ? (watch?.end(growth.end) ?? (await reexecutedTraffic(source.journal, head, growth))) : NO_TRAFFIC),
  };
}
