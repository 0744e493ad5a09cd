import { linkCommands } from './link-commands.js';
import { commandsIn, withInput } from '@netreel/clone';
import { ruleCommands } from './rule-commands.js';

const saved = (policy: string, ...lines: string[]): string =>
  ['*filter', `:INPUT ${policy} [0:0]`, ...lines, 'COMMIT'].join('\n');
const rules = (...numbers: number[]): string[] => numbers.map((port) => `-A INPUT --dport ${port}`);

it('gives each new rule a position that counts only the rules that stay', () => {
  expect(
    ruleCommands('iptables', saved('ACCEPT', ...rules(3, 9, 6)), saved('DROP', ...rules(1, 2, 3, 4, 6, 7))),
  ).toEqual([
    'iptables -D INPUT --dport 9',
    'iptables -A INPUT --dport 7',
    'iptables -I INPUT 2 --dport 4',
    'iptables -I INPUT --dport 2',
    'iptables -I INPUT --dport 1',
    'iptables -P INPUT DROP',
  ]);
});

it('creates a chain before its use, removes one after it, and quotes for the shell', () => {
  const before = saved('ACCEPT', ':old - [0:0]', '-A INPUT -j old');
  const after = saved('ACCEPT', ':new - [0:0]', '-A INPUT -m comment --comment "a $b" -j new');
  expect(ruleCommands('ip6tables', before, after)).toEqual([
    'ip6tables -N new',
    'ip6tables -D INPUT -j old',
    "ip6tables -A INPUT -m comment --comment 'a $b' -j new",
    'ip6tables -F old',
    'ip6tables -X old',
  ]);
});

it('turns the difference of links, routes and settings into commands', () => {
  const before = 'link eth0 up mtu 1500 else type dummy\nroute default via 10.0.0.1\nsysctl ipv4/a=1 ipv4/conf/v.7/b=0';
  const after =
    'link eth0 up mtu 1400 else type dummy\nlink tun0 up mtu 900 else type dummy\nsysctl ipv4/a=0 ipv4/conf/v.7/b=1';
  expect(linkCommands(before, after)).toEqual([
    'ip route del default via 10.0.0.1',
    'ip link set eth0 up mtu 1400',
    'ip link add tun0 type dummy',
    'ip link set tun0 up mtu 900',
    'sysctl -w net.ipv4.a=0',
    'sysctl -w net/ipv4/conf/v.7/b=1',
  ]);
});

it('keeps a here-document and a quoted line break with their command', () => {
  const commands = ['set -e', withInput('cat', "it's\ntwo"), "echo 'a\nb'", withInput('cat', ''), 'true'];
  expect(commandsIn(commands.join('\n'))).toEqual(commands);
});
