import { requestLog } from '@netreel/views';
import type { SweepRow } from '@netreel/requests';
import { requestsCsv } from './requests-csv.js';

const RECORD = { beganAt: 1e9, intervalNs: 5e8, reasons: ['=1, "größer"'], requests: [1500, -1], attempts: [1, 3] };

const rowOf = (seed: number, output = `${JSON.stringify(RECORD)}\n`): SweepRow => ({
  variables: { delay: '5ms' },
  seed,
  verdict: 'held',
  measures: [],
  caveats: [],
  requests: [{ workload: 'web', log: requestLog(output) }],
});

it('keeps a reason as text, and says which runs it lacks', () => {
  const { data, notes } = requestsCsv([rowOf(1), rowOf(2, ''), rowOf(3)], 3);
  expect(String(data)).toBe(`\uFEFFdelay,seed,workload,time_s,latency_s,result,attempts
5ms,1,web,1,0.0015,ok,1
5ms,1,web,1.5,,"'=1, ""größer""",3
`);
  expect(notes).toEqual([
    'lacks a run of web: the workload did not come to its end',
    'lacks the last runs, since it holds at most 3 of the 4 requests',
  ]);
});
