// The peer of tcp-bulk's overlay rows: iperf3 over this machine's own veths, bridges and VXLAN devices.

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const SCRIPT = fileURLToPath(new URL('../yardstick/linux-tcp.sh', import.meta.url));
/** All that the script makes or starts ends with it. */
const ISOLATED = ['--net', '--mount', '--pid', '--fork', '--kill-child'];

export const variants = ['offloads on', 'offloads off'];
export const notes = Object.fromEntries(
  variants.map((variant) => [
    variant,
    'MB of payload a second; sender and receiver may use a core each; nothing is recorded',
  ]),
);

export function run(variant, { quick }) {
  const probe = spawnSync('unshare', [...ISOLATED, 'sh', '-c', 'ip -V && iperf3 -v && ethtool --version']);
  if (probe.status !== 0) return { skipped: 'needs Linux, root, iproute2, iperf3 and ethtool' };
  const { status, stdout, stderr } = spawnSync(
    'unshare',
    [...ISOLATED, 'sh', SCRIPT, variant.split(' ')[1], quick ? '1' : '3'],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr + stdout);
  const { sum_received: received, cpu_utilization_percent: cpu } = JSON.parse(stdout).end;
  const mbPerWallSecond = received.bits_per_second / 8e6;
  return { mbPerWallSecond, mbPerCpuSecond: (mbPerWallSecond * 100) / (cpu.host_total + cpu.remote_total) };
}
