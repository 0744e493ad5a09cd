// Eight pairs of whole hosts run iperf3 over one link with a round trip of 40 ms.

import { measureScenario } from '../lab/command.mjs';

const PAIRS = [11, 12, 13, 14, 15, 16, 17, 18];
const SEGMENT_BYTES = 1448;
const LINKS = {
  '100 Mbit/s': { bandwidth: '100Mbit', queue: 300, seconds: 30 },
  '1 Gbit/s': { bandwidth: '1Gbit', queue: 3000, seconds: 3 },
};

export const variants = Object.keys(LINKS);
export const notes = Object.fromEntries(
  variants.map((variant) => [variant, 'cpuUsPerPacket: all CPU time, divided by the delivered segments']),
);

function scenarioOf({ seconds, ...link }) {
  const client = (n) => ({ [`a${n}`]: `iperf3 -c 10.2.0.${n} -t ${seconds} -i 0 -f k | grep receiver` });
  return {
    coordinator: false,
    underlay: {
      networks: { left: { subnet: '10.1.0.0/24' }, right: { subnet: '10.2.0.0/24' } },
      links: [{ between: ['left', 'right'], latency: '20ms', ...link }],
    },
    hosts: Object.fromEntries(
      PAIRS.flatMap((n) => [
        [`a${n}`, { address: `10.1.0.${n}/24` }],
        [`b${n}`, { address: `10.2.0.${n}/24` }],
      ]),
    ),
    steps: [...PAIRS.map((n) => ({ [`b${n}`]: 'iperf3 -s -1', background: true })), { together: PAIRS.map(client) }],
  };
}

export async function run(variant, { quick }) {
  const link = { ...LINKS[variant], ...(quick && { seconds: 1 }) };
  const { output, cpuS, wallS, peakMb } = await measureScenario(scenarioOf(link));
  const reports = [...output.matchAll(/-([\d.]+) +sec .* (\d+) Kbits\/sec +receiver/g)];
  if (reports.length !== PAIRS.length) throw new Error(`${reports.length} clients reported`);
  const bytes = reports.reduce((sum, [, seconds, kilobits]) => sum + (seconds * kilobits * 1000) / 8, 0);
  return {
    cpuS,
    wallS,
    peakMb,
    cpuUsPerPacket: (1e6 * cpuS * SEGMENT_BYTES) / bytes,
    megabitsPerSecond: (bytes * 8) / link.seconds / 1e6,
  };
}
