// The backend of a report: answers from the snapshots in the file.

import type {
  Calls,
  Density,
  EventLines,
  Flow,
  Flows,
  Links,
  ReportData,
  RunList,
  RunSnapshot,
} from '@netreel/console';
import {
  conclusionOf,
  factDifferences,
  faultsAt,
  linkLoadsIn,
  mapFacts,
  verdictOfChecks,
} from '@netreel/views/browser';
import type { Backend, Query } from './backend.js';
import { placeAfter } from './host-history.js';
import { RunHistory } from './run-history.js';
import { t } from '../words/words.js';

const ANSWERS: Readonly<Record<string, (run: RunSnapshot, query: Query) => object>> = {
  calls,
  density,
  events,
  flows,
  links,
  timelines,
};

export function snapshotBackend({ runs, searches }: ReportData): Backend {
  const named = (run: string): RunSnapshot => runs.find(({ head }) => head.run === run)!;
  const list: RunList = {
    live: [],
    runs: runs.map(({ head: { run, checks } }) => ({
      run,
      createdAt: '',
      verdict: verdictOfChecks(checks),
      undecided: conclusionOf(checks).undecided.length,
    })),
  };
  return {
    isReport: true,
    async ask(path, query) {
      const [first, run, question = ''] = path.split('/').map(decodeURIComponent);
      if (run === undefined) return first === 'runs' ? list : searches;
      if (question === 'changes') {
        const { at, other, since } = query;
        return factDifferences(factsAt(named(String(other || run)), Number(since)), factsAt(named(run), Number(at)));
      }
      const answer = ANSWERS[question];
      if (answer === undefined) throw new Error(t('notInReport'));
      return answer(named(run), query);
    },
    follow(run, follower) {
      follower.head(named(run).head);
      follower.growth(named(run).growth);
      return () => undefined;
    },
  };
}

const histories = new Map<RunSnapshot, RunHistory>();

function factsAt(run: RunSnapshot, at: number): ReturnType<typeof mapFacts> {
  if (!histories.has(run)) {
    histories.set(run, new RunHistory());
    for (const change of run.growth.changes) histories.get(run)!.add(change);
  }
  const faults = faultsAt(run.growth.faults ?? [], Math.min(at, run.growth.end));
  return [
    ...faults.map(({ kind, where }) => ({ host: '', name: `fault ${kind} ${where}`, value: 'active' })),
    ...[...histories.get(run)!.at(at).values()].flatMap(mapFacts),
  ];
}

function density(run: RunSnapshot, query: Query): Density {
  const { from, to, parts } = query as Record<'from' | 'to' | 'parts', number>;
  return Object.fromEntries(
    Object.entries(run.density).map(([lane, counts]) => {
      const found = new Array<number>(parts).fill(0);
      counts.forEach((count, part) => {
        const place = Math.floor(((((part + 0.5) / counts.length) * run.growth.end - from) / (to - from)) * parts);
        if (place >= 0 && place < parts) found[place]! += count;
      });
      return [lane, found];
    }),
  );
}

function events(run: RunSnapshot, { at, before, after, kinds, text = '', node = '' }: Query): EventLines {
  const [wanted, part] = [String(kinds).split(','), String(text).toLowerCase()];
  const all = run.lines.filter(
    (line) =>
      wanted.includes(line.kind)
      && line.text.toLowerCase().includes(part)
      && (node === '' || line.node === node || line.kind === 'fault'),
  );
  const place = placeAfter(all, Number(at));
  const [start, end] = [Math.max(0, place - Number(before)), place + Number(after)];
  return {
    lines: all.slice(start, end),
    isFirst: start === 0,
    isLast: end >= all.length,
    from: all[start - 1]?.at ?? 0,
    to: all[end]?.at ?? run.growth.end,
  };
}

function flows({ traffic, trafficUntil }: RunSnapshot, { from, to }: Query): Flows {
  const sums = new Map<string, Flow>();
  for (const span of traffic.slice(placeAfter(traffic, Number(from)), placeAfter(traffic, Number(to)))) {
    for (const flow of span.flows) {
      const key = `${flow.from} ${flow.to} ${flow.lost} ${flow.isLate}`;
      sums.set(key, { ...flow, count: flow.count + (sums.get(key)?.count ?? 0) });
    }
  }
  return {
    flows: [...sums.values()],
    knownUntil: trafficUntil,
    trouble: Number(to) > trafficUntil ? t('notInReport') : '',
  };
}

/** A report has whole intervals, so this is the last that has ended. */
function calls(run: RunSnapshot, { to }: Query): Calls {
  if (run.calls === undefined) return { edges: null, trouble: t('notInReport') };
  const sample = run.calls.samples.find(({ from, until }) => until <= Number(to) && Number(to) - until < until - from);
  return { edges: sample?.edges ?? [], trouble: '' };
}

function timelines(run: RunSnapshot, { at }: Query): object {
  const found = run.calls?.failed.filter(({ dueAt }) => dueAt === at);
  if (!found?.length) throw new Error(t('notInReport'));
  return found;
}

function links({ linkSamples }: RunSnapshot, { from, to }: Query): Links {
  const loads = (linkSamples && linkLoadsIn(linkSamples, Number(from), Number(to))) ?? null;
  return { loads, trouble: loads === null ? t('notInReport') : '' };
}
