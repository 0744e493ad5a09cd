import { outagesOf } from '@netreel/host';
import { readHistoryText } from '../read.js';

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
  [matrix(), /no values.*query_range/],
  [matrix(series('process_start_time_seconds', DB, [5, 5])), /in process_start_time_seconds.*query_range/],
  [matrix(series('', DB, [0.02, 0.03])), /a series without a name/],
  ['{"data":{"resultType":"vector","result":[{"metric":{},"value":[1,"1"]}]}}', /no values over time.*query_range/],
  ['{"status":"error","errorType":"bad_data","error":"too many points"}', /too many points/],
  [['Time,db', ...rows('20', '80')].join('\n'), /Formatted data/],
  [['Time,db', ...rows('20 ms', 'slow')].join('\n'), /not "slow"/],
  [['Time,cpu', ...rows('20%', '30%')].join('\n'), /Formatted data/],
  ['HOST: a  Loss%   Snt   Last\n 1.|-- gw  0.0%  10  0.3', /mtr.*ping -D/],
  ['Reply from 192.0.2.1: bytes=32 time=45ms TTL=125', /Windows.*ping -D/],
  ['rtt min/avg/max/mdev = 1/2/3/1 ms', /only summaries.*ping -D/],
  ['Started at noon\nand then it went on', /expected a header.*ping -D/],
  ['RRD\u00000003', /SmokePing.*fping -D/],
])('refuses file %#', (text, problem) => {
  expect(() => readHistoryText(text)).toThrow(problem);
});
