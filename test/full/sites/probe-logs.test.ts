// What the real ping, BusyBox and fping print in a network of their own, whose firewall drops known probes.

import { spawnSync } from 'node:child_process';
import { outagesOf } from '@netreel/host';
import { readHistoryText } from '@netreel/network-history';
import { isInstalled } from '../../support/terminal.js';

const canRun = process.getuid?.() === 0 && ['unshare', 'ip', 'iptables', 'ping', 'busybox', 'fping'].every(isInstalled);
/** The requests with the numbers 8 to 12. */
const DROP = "iptables -A INPUT -p icmp --icmp-type echo-request -m u32 --u32 '24&0xffff=8:12' -j DROP";

(canRun || process.env['CI'] ? it : it.skip).each([
  'ping -D -O -c 30 -i 0.02',
  'ping -c 30 -i 0.02',
  'busybox ping -c 30 -i 0.02 -W 1',
  'fping -D -c 30 -p 20 -t 1000',
  'fping -s -C 30 -p 20 -t 1000',
])('all lines of %s are understood', (command) => {
  const script = `ip link set lo up && ${DROP} && LC_ALL=C ${command} 127.0.0.1 2>&1`;
  const { stdout } = spawnSync('unshare', ['--net', 'sh', '-c', script], { encoding: 'utf8' });
  const { paths, caveats } = readHistoryText(stdout);
  expect(paths).toMatchObject([{ to: '127.0.0.1', sampling: { probes: { sent: 30, lost: 5 } } }]);
  expect(outagesOf(paths[0]!)).toHaveLength(1);
  expect(caveats.filter((text) => text.includes('not understood'))).toEqual([]);
});
