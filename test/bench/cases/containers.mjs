// Containers started on one host, each with its namespace, veth, address, route and process.

import { measureScenario } from '../lab/command.mjs';

export const variants = ['one host'];
export const notes = { 'one host': '1,000 times `docker run -d`; a bridge of Linux takes 1,023 ports' };

export async function run(_variant, { quick }) {
  const count = quick ? 100 : 1_000;
  const steps = [{ repeat: count, do: [{ host1: 'docker run -d busybox sleep 1d' }] }];
  const { cpuS, wallS, peakMb } = await measureScenario({ hosts: 1, steps });
  return { startedPerSecond: count / wallS, cpuS, wallS, peakMb };
}
