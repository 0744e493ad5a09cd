import type { WatchedUrl } from '../record/seen/seen.js';
import type { State } from '../record/stretch.js';
import { entriesOf } from './entries.js';
import type { Period } from './periods.js';
import type { Track } from './tracks.js';
import { watchOf, withUrls } from './url-outages.js';

const END_MS = 3_600_000;
const STATES = [{ atMs: 0, cluster: { hosts: [] } }] as unknown as State[];
const LINKS = {
  door: { from: 'outside', server: 'proxy', door: 'host1' },
  app: { from: 'proxy', server: 'app' },
  db: { from: 'app', server: 'db' },
  other: { from: 'job', server: 'queue' },
};
const TRACKS = Object.entries(LINKS).map(([label, ends]) => ({
  sites: [],
  watched: { ...ends, label, kind: 'seen', ends: [], target: { protocol: 'tcp', host: '10.0.0.1', port: 80 } },
})) as unknown as Track[];

/** A connection that the clone finds broken between two seconds. */
const broken = (
  label: keyof typeof LINKS,
  from: number,
  to?: number,
  { seenS = 0, isOnPath = false } = {},
): Period => ({
  kind: 'broken',
  label,
  client: label === 'door' ? undefined : LINKS[label].from,
  server: LINKS[label].server,
  start: { atMs: 1000 * from, place: 1, ends: [] },
  end: to === undefined ? undefined : { atMs: 1000 * to, place: 2, ends: [] },
  seenMs: 1000 * seenS || undefined,
  causes: [{ atMs: 1000 * from, text: 'X', isOnPath }],
});

function periodsFor(statuses: Record<number, number>, traced: Period[] = [], scheme = 'http', more = {}): Period[] {
  const outcomes = Object.entries({ 0: 200, ...statuses }).map(([second, status]) => ({
    atMs: 1000 * Number(second),
    kind: 'answered',
    status,
    isUp: status < 400,
    ...more,
  }));
  const url = { name: 'site', scheme, host: '10.0.0.1', port: 80, spans: [{ fromMs: 0, toMs: END_MS, outcomes }] };
  return withUrls([watchOf(url as WatchedUrl, TRACKS, STATES, END_MS)], traced, 0, END_MS);
}

const told = (...given: Parameters<typeof periodsFor>): string[] =>
  periodsFor(...given).map(
    ({ kind, label, start, end, causes }) =>
      `${kind} ${label} ${start.atMs / 1000}-${end ? end.atMs / 1000 : ''}: ${causes.at(-1)!.text}`,
  );

describe('a watched success', () => {
  it('makes a predicted outage on its way unknown, and leaves the others', () => {
    expect(told({}, [broken('db', 100, 200), broken('other', 100, 200), broken('app', 300, 302)])).toEqual([
      'unknown db 100-200: X, yet site works',
      'broken other 100-200: X',
    ]);
  });

  it('ends an outage although the clone still has its cause', () => {
    expect(told({ 100: 500, 150: 200 }, [broken('db', 100)])).toEqual([
      'broken site 100-150: it answers 500; db fails: X',
      'unknown db 150-: X, yet site works',
    ]);
  });

  it('ends failures that were last seen before it, and no later ones', () => {
    expect(told({ 100: 500, 150: 200 }, [broken('db', 101, undefined, { seenS: 140 })])).toEqual([
      'broken site 100-150: it answers 500; db fails: X',
      'broken db 100-150: it answers 500; db fails: X',
    ]);
    expect(told({ 100: 500, 150: 200 }, [broken('db', 101, undefined, { seenS: 900 })])).toEqual([
      'broken site 100-150: it answers 500, and nothing recorded shows why',
      'broken db 101-: X',
    ]);
  });

  it("says nothing of a server's own connections if it is only a handshake or a redirect", () => {
    expect(told({}, [broken('db', 100, 200)], 'tcp', { status: undefined })).toEqual(['broken db 100-200: X']);
    expect(told({ 0: 301 }, [broken('db', 100, 200)])).toEqual(['broken db 100-200: X']);
  });
});

describe('the cause of an outage', () => {
  it('is the deepest failure', () => {
    expect(told({ 100: 502, 150: 200 }, [broken('app', 100, 150), broken('db', 100, 150)])[0]).toMatch(/db fails/);
  });

  it('lies behind a port, too, whose server ends for it', () => {
    const traced = [broken('door', 100, 150), broken('app', 101, 150, { isOnPath: true })];
    expect(told({ 100: 502, 150: 200 }, traced, 'tcp', { status: undefined })[0]).toMatch(/app fails/);
  });

  it('is the first obstacle, unless a program has answered', () => {
    const blocked = (['app', 'db'] as const).map((label) => broken(label, 100, 150, { isOnPath: true }));
    expect(told({ 100: 504, 150: 200 }, blocked)[0]).toMatch(/app fails/);
    expect(told({ 100: 500, 150: 200 }, blocked)[0]).toMatch(/db fails/);
  });

  it('is no failure that has stopped', () => {
    expect(told({ 100: 500, 150: 200 }, [broken('db', 100, 110)])).toEqual([
      'broken site 100-150: it answers 500, and nothing recorded shows why',
    ]);
  });
});

it('tells a new redirect as unknown, and as no recovery', () => {
  expect(told({ 100: 302, 150: 200 })).toEqual([expect.stringMatching(/^unknown site 100-150: .*302.*redirect/)]);
  expect(told({ 0: 302, 100: 200, 150: 302 })).toEqual([]);
  expect(periodsFor({ 100: 502, 120: 302 })[0]!.end).toMatchObject({ atMs: 120_000, sight: 'lost' });
});

it('names no gap of the clone as a cause, and tells it beside the outage', () => {
  const causes = [
    { atMs: 100_000, text: 'X', isRecorded: true },
    { atMs: 110_000, text: 'unseen', gap: 'unseen' },
  ];
  const [outage] = periodsFor({ 100: 500, 150: 200 }, [{ ...broken('db', 100, 150), kind: 'unknown', causes }]);
  expect(outage!.causes.at(-1)).toMatchObject({
    text: 'it answers 500, and nothing recorded shows why',
    gap: 'unseen',
  });
});

it('tells a gap of the clone beside a period that nothing judges, and not as its cause', () => {
  const causes = [{ atMs: 100_000, text: 'unseen', gap: 'unseen' }];
  const period = { ...broken('db', 100), start: { atMs: 0, place: 0, ends: [] }, kind: 'unknown', causes } as const;
  const [entry] = entriesOf(STATES, [{ text: '', ends: undefined, sentences: [] }], [period], END_MS);
  expect(entry!.effects).toMatchObject([{ kind: 'unknown', cause: 'nothing shows whether it works', gap: 'unseen' }]);
});

describe('the end of an outage of a port', () => {
  const watch = (scheme: string, repairS: number, well: object) => {
    const outcomes = [
      { atMs: 0, isUp: true, ...well },
      { atMs: 100_000, isUp: false, kind: 'closed' },
      { atMs: 1000 * repairS, isUp: true, ...well },
    ];
    const url = { name: scheme, scheme, host: '10.0.0.1', port: 80, spans: [{ fromMs: 0, toMs: END_MS, outcomes }] };
    return watchOf(url as WatchedUrl, TRACKS, STATES, END_MS);
  };
  const port = (greeting: string) => watch('tcp', 120, { kind: 'accepted', greeting });

  it.each([
    ['a handshake', [port('none')], 120, 'handshake'],
    ['a greeting', [port('ready')], 120, 'success'],
    ['the first answer at it', [port('none'), watch('http', 150, { kind: 'answered', status: 200 })], 150, 'success'],
  ])('is %s', (_, watches, second, sight) => {
    expect(withUrls(watches, [], 0, END_MS)[0]!.end).toMatchObject({ atMs: 1000 * second, sight });
  });
});

it('tells rare failures together, with their count', () => {
  const rare = { 100: 502, 101: 200, 160: 502, 161: 200, 220: 502, 221: 200, 2000: 502, 2001: 200 };
  expect(periodsFor(rare).map(({ requests }) => requests)).toEqual([
    { failed: 3, total: 121, isEstimate: true },
    { failed: 1, total: 1, isEstimate: true },
  ]);
  expect(periodsFor(rare, [], 'http', { requests: 2 })[0]!.requests).toEqual({
    failed: 6,
    total: 10,
    isEstimate: false,
  });
});
