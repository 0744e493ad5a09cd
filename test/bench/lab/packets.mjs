// What both packet benches measure: CPU time a delivered datagram, once everything has been learned and compiled.

import { measureAsync } from '../measure.mjs';
import { startTraffic, traceHops } from './hosts.mjs';

export const RECORDINGS = ['recording off', 'table events recorded', 'flow cache off', 'hop traces'];

/** The options of a BenchLab for a variant. */
export const optionsOf = (variant) =>
  ({ recording: !variant.endsWith('recording off'), flowCache: !variant.endsWith('flow cache off') });

/** Runs the traffic until `warmUp` and then `count` datagrams have arrived. */
export function measurePackets(lab, containers, { payloadBytes, intervalNs, warmUp, count, traced }) {
  const trace = traced ? traceHops(lab) : undefined;
  startTraffic(lab, containers, { payloadBytes, intervalNs });
  return lab.record(async () => {
    await lab.runWhile(() => lab.sent < warmUp);
    const before = { delivered: lab.delivered, bytes: lab.recordedBytes(), hops: trace?.hops, until: lab.world.until };
    const { cpuUs, wallUs } = await measureAsync(() => lab.runWhile(() => lab.sent < warmUp + count));
    const delivered = lab.delivered - before.delivered;
    if (lab.losses() !== '') throw new Error(`frames were lost: ${lab.losses()}`);
    // Only datagrams that are still on their way may be missing.
    if (lab.sent - lab.delivered > count * 0.01) throw new Error(`only ${delivered} of ${count} arrived`);
    return {
      cpuUsPerPacket: cpuUs / delivered, packetsPerCpuSecond: 1e6 * delivered / cpuUs,
      wallUsPerPacket: wallUs / delivered, recordedBytesPerPacket: (lab.recordedBytes() - before.bytes) / delivered,
      ...(trace === undefined ? {} : { tracedHopsPerPacket: (trace.hops - before.hops) / delivered }),
      realTimeFactor: (lab.world.until - before.until) / 1000 / wallUs,
    };
  });
}
