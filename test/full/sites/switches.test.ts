// Paths through the underlay's switches, as programs, `trace` and the map see them.

import { linkMaps } from '@netreel/views';
import { scenarioOf, tracedLab } from '../reach/traced-lab.js';

/** host1 and host3 are on the left. The way over `up` is the slower one to host2, unless `viaUp` says otherwise. */
const ring = (viaUp = '15ms', keys = ''): string => `
hosts: 3
underlay:
  switches: [left, right, up]
  reroute-after: 2s
  links:
    - { between: [host1, left], latency: 1ms }
    - { between: [host3, left], latency: 10us }
    - { between: [left, right], latency: 20ms, ${keys} }
    - { between: [left, up], latency: ${viaUp} }
    - { between: [up, right], latency: ${viaUp} }
    - { between: [right, host2], latency: 1ms }`;

const HOST2 = '192.168.65.12';
const timesOf = (output: string): number[] =>
  [...output.matchAll(/time=([\d.]+)/g)].map(([, each]) => Math.round(Number(each) * 100) / 100);
const outputsOf = (head: string, lines: string[]): string[] =>
  tracedLab(scenarioOf(head, lines)).results.map(({ stdout }) => stdout);

it('latencies add up along the fastest path', () => {
  const { results, fold } = tracedLab(scenarioOf(ring(), [`ping -c 2 ${HOST2}`, 'ping -c 2 192.168.65.13']));
  expect(results.slice(0, 2).map(({ stdout }) => timesOf(stdout)[1])).toEqual([44, 2.02]);
  expect(linkMaps(fold.lab).get('host1')).toEqual([
    { to: ['host2'], latencyNs: 22e6, bitsPerSecond: 10e9, through: ['left', 'right'] },
    { to: ['host3'], latencyNs: 1.01e6, bitsPerSecond: 10e9, through: ['left'] },
  ]);
});

it("one host's flood fills the queue in which another's ping waits", () => {
  const outputs = outputsOf(ring('15ms', 'bandwidth: 100kbit, queue: 500'), [
    `ping -c 1 ${HOST2}`,
    `host3: docker run -d --network host busybox ping -c 50 -i 0.01 -s 958 ${HOST2}`,
    'wait: 1s',
    `ping -c 1 ${HOST2}`,
  ]);
  // 50 frames of 1,000 bytes take 4 s to leave, of which a little more than one has passed.
  expect(timesOf(outputs[3]!)[0]! / 1000).toBeCloseTo(3, 0);
});

it('traffic avoids a cut link after the stated time, and returns as long after its end', () => {
  const outputs = outputsOf(ring(), [
    `ping -c 1 ${HOST2}`,
    'fault: { partition: [[left], [right]], for: 3s }',
    `ping -c 7 ${HOST2}`,
  ]);
  expect(timesOf(outputs[2]!)).toEqual([64, 64, 64, 44, 44]);
});

it('a fault strikes once on the link that it names', () => {
  const outputs = outputsOf(ring(), [
    'fault: { delay: 5ms, from: left, to: right }',
    'fault: { delay: 100ms, to: up }',
    `ping -c 2 ${HOST2}`,
    'ping -c 2 192.168.65.13',
  ]);
  expect([timesOf(outputs[2]!)[1], timesOf(outputs[3]!)[1]]).toEqual([49, 2.02]);
});

it('flows spread over equally fast paths, and trace names the switches of one', () => {
  const pathOf = (seed: number): string =>
    tracedLab(scenarioOf(`seed: ${seed}${ring('10ms')}`, ['host2: docker run -d -p 80:80 nginx']))
      .trace('host1', `${HOST2}:80`)
      .path[0]!.there.flatMap(({ kind, place }) => (kind === 'switch' ? [place] : []))
      .join();
  expect(new Set([1, 2, 3, 4, 5].map(pathOf))).toEqual(
    new Set(['switch left,switch right', 'switch left,switch up,switch right']),
  );
});

it('trace takes the detour, and blames the fault where there is none', () => {
  const traceAfter = (fault: string) =>
    tracedLab(scenarioOf(ring(), ['host2: docker run -d -p 80:80 nginx', `fault: ${fault}`])).trace(
      'host1',
      `${HOST2}:80`,
    );
  expect(traceAfter('{ partition: [[left], [right]] }')).toMatchObject({
    state: 'open',
    caveats: ['this path avoids a cut link; traffic takes it 2s after the cut'],
  });
  expect(traceAfter('{ loss: 100%, to: right }')).toMatchObject({
    state: 'closed',
    cause: { text: expect.stringContaining('a fault drops') },
  });
});

it('a linked router is as far as its links say, takes detours, and stays the near name server', () => {
  const head = `${ring()}\n    - { between: [router, right], latency: 3ms }`;
  const { results } = tracedLab(`${scenarioOf(head, ['nslookup outside.lab; true', 'ping -c 2 outside.lab'])}
  - router: ping -c 2 host1
  - fault: { partition: [[left], [right]] }
  - router: ping -c 4 host1`);
  expect(results[0]!.endedAt - results[0]!.startedAt).toBeLessThan(20e6);
  expect([1, 3, 5].map((step) => timesOf(results[step]!.stdout))).toEqual([
    [48, 48],
    [48, 48],
    [68, 68],
  ]);
});
