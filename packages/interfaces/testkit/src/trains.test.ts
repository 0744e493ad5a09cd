import { hostInputs } from '@netreel/host/records';
import { NEVER, SECOND, recordOf } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

/** When each frame of a bulk transfer from host1 to host2 arrives, and how many segments it has. */
function framesUnder(path?: { from: string[]; to: string[] }): (readonly [number, number])[] {
  const lab = new TestLab(labOf(3, 1, false));
  const loss = { id: 'f', traffic: { ports: [9] }, effect: { kind: 'loss' }, chancePpm: 1, count: 0, until: NEVER };
  // An order takes time, so the lab without a fault gets one too.
  const order =
    path === undefined
      ? recordOf(hostInputs, { type: 'FaultLifted', id: 'f' })
      : recordOf(hostInputs, { type: 'FaultOrdered', rule: { ...loss, ...path } });
  for (const { name } of lab.lab.nodes) lab.order(name, order);
  lab.command('host2', 'iperf3 -s -D', SECOND);
  expect(lab.command('host1', 'iperf3 -c 192.168.65.12 -n 3M', 10 * SECOND)).toMatchObject({ exit: 0 });
  const sender = lab.lab.nodes.findIndex(({ name }) => name === 'host1');
  const records = lab.commits[sender]!.flatMap((commit) => commit.records);
  return records.flatMap((record) =>
    record.kind === 'envelope' && 'segments' in record.body ? [[record.arrivesAt, Number(record.body.segments)]] : [],
  );
}

const hasTrains = (frames: ReturnType<typeof framesUnder>): boolean => frames.some(([, segments]) => segments > 1);

it('a fault on the way to or from a third host changes no frame of a transfer', () => {
  const plain = framesUnder();
  expect(hasTrains(plain)).toBe(true);
  expect(framesUnder({ from: ['host1'], to: ['host3'] })).toEqual(plain);
  expect(framesUnder({ from: ['host3'], to: [] })).toEqual(plain);
});

it('a fault between its ends meets single segments', () => {
  expect(hasTrains(framesUnder({ from: ['host1'], to: ['host2'] }))).toBe(false);
  expect(hasTrains(framesUnder({ from: ['host2'], to: [] }))).toBe(false);
});
