import { outagesOf } from '@netreel/host';
import { readHistoryText } from '../read.js';
import type { Values } from '../values.js';

const BEGIN_S = 1_772_546_400;
const series = (name: string, labels: object, values: readonly (number | string)[]) => ({
  metric: { ...(name && { __name__: name }), ...labels },
  values: values.map((value, step) => [BEGIN_S + 15 * step, `${value}`]),
});
const matrix = (...result: object[]): string =>
  JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
const DB = { instance: 'https://user:secret@db:8443/health?key=secret', job: 'probe' };
const PINGED = { instance: 'exporter:9427', target: 'db' };
const TIMES = ['14:00:00', '14:00:15', '14:00:30', '14:00:45'].map((time) => `2026-03-03 ${time}`);
const rows = (...cells: string[]): string[] => cells.map((cell, step) => `${TIMES[step]!},${cell}`);

it.each([
  [
    'blackbox over HTTP',
    matrix(
      series('probe_duration_seconds', DB, [0.1, 0.4, 5, 0.4]),
      series('probe_http_duration_seconds', { ...DB, phase: 'processing' }, [1, 1, 0, 1]),
      series('probe_http_duration_seconds', { ...DB, phase: 'connect' }, [0.02, 0.08, 0, 0.08]),
      series('up', DB, [1, 1, 1, 1]),
      series('probe_success', DB, [1, 1, 0, 1]),
    ),
  ],
  [
    'ping_exporter',
    matrix(
      series('ping_rtt_best_seconds', PINGED, [0.01, 0.01, 'NaN', 0.01]),
      series('ping_rtt_mean_seconds', PINGED, [0.02, 0.08, 'NaN', 0.08]),
      series('ping_loss_ratio', PINGED, [0, 0, 1, 0]),
    ),
  ],
  [
    'smokeping_prober',
    matrix(
      series('smokeping_requests_total', { host: 'db' }, [0, 10, 20, 30, 40]),
      series('smokeping_response_duration_seconds_count', { host: 'db' }, [0, 10, 20, 20, 30]),
      series('smokeping_response_duration_seconds_sum', { host: 'db' }, [0, 0.2, 1, 1, 1.8]),
    ),
  ],
  [
    'blackbox over DNS, with all that its job has',
    matrix(
      series('probe_dns_duration_seconds', { ...DB, phase: 'connect' }, [1e-4, 1e-4, 1e-4, 1e-4]),
      series('probe_dns_duration_seconds', { ...DB, phase: 'request' }, [0.02, 0.08, 5, 0.08]),
      series('probe_ip_protocol', DB, [4, 4, 4, 4]),
      series('scrape_duration_seconds', DB, [1, 1, 1, 1]),
      series('job:probe_success:ratio', DB, [1, 1, 0, 0.9999]),
    ),
  ],
  [
    'recording rules',
    matrix(
      series('instance:smokeping_response_duration_seconds:q99', PINGED, [1, 1, 'NaN', 1]),
      series('instance:smokeping_response_duration_seconds:q50', PINGED, [0.02, 0.08, 'NaN', 0.08]),
      series('instance:smokeping_probe_success:ratio1m', PINGED, [1, 1.02, 0, 1]),
    ),
  ],
  [
    'answers that follow each other',
    matrix(series('ping_rtt_seconds', PINGED, [0.02, 0.08]))
      + matrix(series('ping_rtt_seconds', PINGED, [0.02, 0.08, 'NaN', 0.08]))
      + matrix(series('ping_loss_ratio', PINGED, [0, 0, 1, 0])),
  ],
  [
    'the text of promtool query',
    Object.entries({ ping_rtt_seconds: [0.02, 0.08, NaN, 0.08], ping_loss_ratio: [0, 0, 1, 0] })
      .flatMap(([name, all]) => [
        `${name}{target="db"} =>`,
        ...all.map((value, n) => `${value} @[${BEGIN_S + 15 * n}]`),
      ])
      .join('\n'),
  ],
  [
    'the dump of promtool',
    Object.entries({ ping_rtt_seconds: [0.02, 0.08, NaN, 0.08], ping_loss_ratio: [0, 0, 1, 0] })
      .flatMap(([name, all]) =>
        all.map((value, n) => `{__name__="${name}", host="db"} ${value} ${BEGIN_S + 15 * n}000`),
      )
      .join('\n'),
  ],
  [
    'a column that names the target',
    ['Time,Host,avg,jitter,success', ...rows('db,20 ms,1 ms,1', 'db,80 ms,1 ms,1', 'db,,,0', 'db,80 ms,1 ms,1')].join(
      '\n',
    ),
  ],
  [
    'formatted values',
    ['sep=,', 'Time,db,db loss', ...rows('20 ms,0%', '0.08 s,0%', ',100%', '80000 µs,0%').reverse()].join('\r\n'),
  ],
  [
    'raw values',
    [
      'Time,"ping_rtt_mean_seconds{target=""db""}","{__name__=""up"", target=""db""}"',
      ...rows('0.02,1', '8e-2,1', 'null,0', '0.08,1'),
    ].join('\n'),
  ],
  [
    'the long form',
    [
      'Time,Metric,Value',
      ...rows('db,20 ms', 'db,80 ms', 'db,', 'db,80 ms'),
      ...rows(...[1, 1, 0, 1].map((value) => `db probe_success,${value}`)),
    ].join('\n'),
  ],
])('reads the same incident from %s', (_, text) => {
  const history = readHistoryText(text);
  expect(history).toMatchObject({ beganAtMs: BEGIN_S * 1000, lengthNs: 60e9, caveats: [] });
  expect(history.paths).toMatchObject([{ from: '', to: 'db', delayNs: { timesNs: [0, 15e9], values: [20e6, 80e6] } }]);
  expect(outagesOf(history.paths[0]!)).toEqual([{ fromNs: 30e9, untilNs: 45e9 }]);
  expect(JSON.stringify(history)).not.toContain('secret');
});

it('one lost echo is no outage, and one failed scrape is', () => {
  const values = Array.from({ length: 9 }, (_, step) => Number(step !== 4));
  const outagesIn = (result: object) => outagesOf(readHistoryText(matrix(result)).paths[0]!);
  expect(outagesIn(series('probe_icmp_duration_seconds', { ...DB, phase: 'rtt' }, values))).toEqual([]);
  expect(outagesIn(series('up', DB, values))).toEqual([{ fromNs: 60e9, untilNs: 75e9 }]);
});

const pathOf = (text: string, values?: Values) => readHistoryText(text, values).paths[0]!;
const ICMP = { ...DB, phase: 'rtt' };
/** Of 24 echoes, one a minute. */
const TRIPS = Array.from({ length: 24 }, (_, n) => (n === 12 ? 0 : 0.02 + ((n * 7) % 24) * 1e-5));
const ranged = (stepsPerScrape: number, trips = TRIPS): number[] =>
  Array.from({ length: trips.length * stepsPerScrape }, (_, step) => trips[Math.floor(step / stepsPerScrape)]!);

it.each([
  ['4', ranged(4)],
  ['4/3', ranged(4 / 3)],
  [
    '4, with coarse values',
    ranged(
      4,
      TRIPS.map((s, n) => s && 0.02 + (n % 2) * 1e-4),
    ),
  ],
])('an echo counts once where a query has %s steps for each scrape', (_, trips) => {
  const successes = series('probe_success', DB, trips.map(Math.sign));
  const path = pathOf(matrix(series('probe_icmp_duration_seconds', ICMP, trips), successes));
  expect([path.sampling!.probes, outagesOf(path)]).toEqual([{ sent: 24, lost: 1 }, []]);
});

it('warns of an outage that may be one repeated ping', () => {
  const { caveats } = readHistoryText(matrix(series('probe_success', DB, ranged(4).map(Math.sign))));
  expect(caveats).toEqual([expect.stringContaining('may be one lost ping')]);
});

it.each([
  [
    'a stop of Prometheus',
    [series('probe_icmp_duration_seconds', ICMP, TRIPS.toSpliced(5, 0, ...Array(8).fill(TRIPS[4])))],
  ],
  ['values that are no numbers', [series('ping_rtt_seconds', DB, [0.02, 0.02, ...Array(8).fill('NaN')])]],
  [
    'an exporter that is up without a round trip',
    [series('ping_rtt_seconds', DB, [0.02, 0.02]), series('up', DB, Array(10).fill(1))],
  ],
  ['a stop of the exporter', [series('probe_success', DB, [1, 1]), series('up', DB, [1, 1, ...Array(8).fill(0)])]],
])('names the gap of %s', (_, result) => {
  const { caveats, paths } = readHistoryText(matrix(...result));
  expect([caveats, outagesOf(paths[0]!)]).toEqual([[expect.stringContaining('a gap without samples of 2m')], []]);
});

it.each([
  [[0.021, 0.022, 5.0009, 5.0012, 0.02], 1],
  [[0.021, 0.022, 1.004, 0.021, 0.02], 0],
  [[0.021, 0.022, 3.3, 3.3, 0.02], 0],
])('whole probes of %j s have %d outages', (durations, count) => {
  expect(outagesOf(pathOf(matrix(series('probe_duration_seconds', DB, durations))))).toHaveLength(count);
});

it.each<[Values, number[]]>([
  ['rtt-s', [0.02, 0, 0, 0.02]],
  ['rtt-ms', [20, 0, 0, 20]],
  ['rtt-us', [20_000, 0, 0, 20_000]],
  ['loss', [0, 1, 1, 0]],
  ['loss-percent', [0, 100, 100, 0]],
  ['success', [1, 0, 0, 1]],
  ['success-percent', [100, 0, 0, 100]],
])('values: %s says what a series or a column measures', (kind, four) => {
  const values = [...four, ...Array<number>(40).fill(four[0]!)];
  const table = ['Time,db', ...values.map((value, step) => `${BEGIN_S + 15 * step},${value}`)].join('\n');
  for (const text of [matrix(series('', DB, values)), matrix(series('site:wan:q', DB, values)), table]) {
    const path = pathOf(text, kind);
    expect(outagesOf(path)).toEqual([{ fromNs: 15e9, untilNs: 45e9 }]);
    expect(path.delayNs?.values).toEqual(kind.startsWith('rtt') ? [20e6] : undefined);
  }
});

it.each<[string, Values, RegExp]>([
  [matrix(series('probe_success', DB, [1, 1])), 'loss', /values has no effect/],
  [matrix(series('', DB, [20, 30])), 'loss', /values has no effect/],
  [['Time,db', ...rows('20 ms', '80 ms')].join('\n'), 'rtt-s', /values has no effect/],
  ['time,rtt\n0,20ms\n1s,30ms', 'rtt-ms', /values has no effect.*format table/],
  [matrix(series('a', DB, [2, 3]), series('b', DB, [2, 3])), 'rtt-ms', /fits both a and b/],
])('refuses values for file %#', (text, values, problem) => {
  expect(() => readHistoryText(text, values)).toThrow(problem);
});

it('a legend names a target, unless its words say what is measured', () => {
  const text = [
    'Time,shop_db,shopping,ping_cache,web (avg),web jitter',
    ...rows(...Array(2).fill('1 ms,2 ms,3 ms,4 ms,5 ms')),
  ];
  const { paths, caveats } = readHistoryText(text.join('\n'));
  expect([paths.map(({ to }) => to), caveats]).toEqual([['shop_db', 'shopping', 'cache', 'web'], []]);
});

it.each([
  ['1 of 2 series', matrix(series('ping_rtt_seconds', DB, [1, 1]), series('wan:drops', DB, [0, 9]))],
  ['1 of 3 samples', matrix(series('up', DB, [1, 1, 'one']))],
  ['1 of 2 columns.*"cpu"', ['Time,db,cpu', ...rows('20 ms,20%', '20 ms,30%')].join('\n')],
  ['1 of 2 columns.*the same figure', ['Time,db,db', ...rows('20 ms,1 ms', '20 ms,1 ms')].join('\n')],
  ['1 of 2 columns.*"link"', ['Time,db,link', ...rows('20 ms,5 Mb/s', '20 ms,6 Mb/s')].join('\n')],
  ['1 of 2 columns.*no heading', ['Time,db,', ...rows('20 ms,5', '20 ms,6')].join('\n')],
  ['1 of 3 rows.*line 4', ['Time,db', ...rows('20 ms', '20 ms'), '2026-03-03'].join('\n')],
  ['1 of 3 rows.*line 3', ['Time,db', ...rows('20 ms', `2${TIMES[2]},20 ms`, '20 ms')].join('\n')],
  ['1 of 3 samples.*comes twice', ['Time,db', ...rows('20 ms', '20 ms'), ...rows('90 ms')].join('\n')],
  ['warnings of Prometheus', matrix(series('up', DB, [1, 1])).replace('{', '{"warnings":["partial"],')],
])('counts %s', (words, text) => {
  expect(readHistoryText(text).caveats).toEqual([expect.stringMatching(words)]);
});

it('several exporters name the beginnings of paths', () => {
  const results = ['a:1', '[fd00::1]:1'].map((instance) =>
    series('ping_loss_ratio', { ...PINGED, instance }, [0, 0.1]),
  );
  expect(readHistoryText(matrix(...results)).paths.map(({ from, to }) => [from, to])).toEqual([
    ['a', 'db'],
    ['fd00::1', 'db'],
  ]);
});

it('the duration of a whole probe gets a caveat', () => {
  const { caveats } = readHistoryText(matrix(series('probe_duration_seconds', DB, [0.1, 0.2])));
  expect(caveats).toEqual([expect.stringContaining('several round trips')]);
});

it.each([
  [matrix(), /no values.*raw samples/],
  [matrix(series('node_boot_time_seconds', DB, [5, 5])), /node_boot_time_seconds.*raw samples/],
  [matrix(series('', DB, [0.02, 0.03])), /a series without a name.*with values.*rtt-ms/],
  ['{"data":{"resultType":"vector","result":[{"metric":{},"value":[1,"1"]}]}}', /no values over time.*raw samples/],
  ['{"status":"error","errorType":"bad_data","error":"too many points"}', /too many points/],
  [['Time,db', ...rows('20', '80')].join('\n'), /Formatted data/],
  [['Time,db', ...rows('20 ms', '2 slow', '2 slow')].join('\n'), /2 of 3 rows.*line 3: "db" has no number/],
  [['Time,cpu', ...rows('20%', '30%')].join('\n'), /Formatted data/],
  ['HOST: a  Loss%   Snt   Last\n 1.|-- gw  0.0%  10  0.3', /mtr.*ping -D/],
  ['Reply from 192.0.2.1: bytes=32 time=45ms TTL=125', /Windows.*ping -D/],
  ['rtt min/avg/max/mdev = 1/2/3/1 ms', /only summaries.*ping -D/],
  ['Started at noon\nand then it went on', /expected a header.*ping -D/],
  ['RRD\u00000003', /SmokePing.*fping -D/],
])('refuses file %#', (text, problem) => {
  expect(() => readHistoryText(text)).toThrow(problem);
});
