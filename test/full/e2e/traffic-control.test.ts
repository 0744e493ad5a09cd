// What htb, policers, ifb, red and fq do to traffic. test/soak/traffic.mjs compares some of it with Linux.

import { scenarioOf, tracedLab } from '../reach/traced-lab.js';

const TC = (object: string): string => `tc ${object} add dev eth0`;
const FIRST = 'match ip dport 5201 0xffff';

/** Sends 10 Mbit/s of UDP in each flow from host1 to host2, and returns the Mbit/s that arrive and a last output. */
function offered(flows: number, lines: readonly string[], { link = '', last = 'true', options = '-u -b 10M' } = {}) {
  const ports = [5201, 5202].slice(0, flows);
  const clients = ports.map((port) => `iperf3 -c host2 -p ${port} ${options} -t 4 -J > /tmp/${port} &`);
  const { results } = tracedLab(
    scenarioOf(`hosts: [host1, host2]\nunderlay: { latency: 1ms, links: [${link}] }`, [
      ...lines,
      ...ports.map((port) => `host2: iperf3 -s -D -p ${port}`),
      `${clients.join(' ')} wait`,
      ...ports.map((port) => `cat /tmp/${port}`),
      last,
    ]),
  );
  const rates = results.slice(-2 - flows, -2).map(({ stdout }) => {
    const { end } = JSON.parse(stdout) as { end: { sum_received: { bits_per_second: number } } };
    return end.sum_received.bits_per_second / 1e6;
  });
  return { rates, shown: results.at(-2)!.stdout };
}

/** Within 6 %, which headers take half of. */
function expectRates(rates: readonly number[], wanted: readonly number[]): void {
  expect(rates.map((rate, place) => (Math.abs(rate / wanted[place]! - 1) < 0.06 ? wanted[place] : rate))).toEqual(
    wanted,
  );
}

const htb = (first: string, second: string, filter = `protocol ip u32 ${FIRST} flowid 1:10`): string[] => [
  `${TC('qdisc')} root handle 1: htb default 20`,
  `${TC('class')} parent 1: classid 1:1 htb rate 8mbit`,
  `${TC('class')} parent 1:1 classid 1:10 htb ${first}`,
  `${TC('class')} parent 1:1 classid 1:20 htb ${second}`,
  `${TC('qdisc')} parent 1:10 fq_codel limit 20; ${TC('qdisc')} parent 1:20 fq_codel limit 20`,
  `${TC('filter')} parent 1: ${filter}`,
];

describe('htb', () => {
  it.each([
    ['rate 2mbit', 'rate 5mbit', [2, 5]],
    ['rate 2mbit ceil 6mbit', 'rate 5mbit', [6]],
    ['rate 1mbit ceil 8mbit', 'rate 3mbit ceil 8mbit', [2, 6]],
    ['rate 1mbit ceil 8mbit quantum 3000', 'rate 3mbit ceil 8mbit quantum 3000', [3, 5]],
    ['rate 1mbit ceil 8mbit prio 0', 'rate 3mbit ceil 8mbit prio 1', [5, 3]],
  ])('gives the classes %s and %s the rates %j', (first, second, wanted) => {
    expectRates(offered(wanted.length, htb(first, second)).rates, wanted);
  });

  it.each([
    ['protocol ip handle 7 fw flowid 1:10', [2, 5]],
    ['protocol ip flower ip_proto udp dst_port 5201 classid 1:10', [2, 5]],
    ['matchall classid 1:10', [2]],
  ])('classifies by the filter %s', (filter, wanted) => {
    const mark = 'iptables -t mangle -A OUTPUT -p udp --dport 5201 -j MARK --set-mark 7';
    expectRates(offered(wanted.length, [mark, ...htb('rate 2mbit', 'rate 5mbit', filter)]).rates, wanted);
  });
});

describe('what arrives', () => {
  const selector = `protocol ip u32 ${FIRST} match ip protocol 17 0xff`;
  const filter = `host2: ${TC('qdisc')} ingress; ${TC('filter')} parent ffff: ${selector}`;

  it.each(['police rate 2mbit burst 10k drop flowid :1', 'action police rate 2mbit burst 10k conform-exceed drop'])(
    'is limited by %s',
    (action) => {
      const { rates, shown } = offered(2, [`${filter} ${action}`], {
        last: 'host2: tc -s filter show dev eth0 ingress',
      });
      expectRates(rates, [2, 10]);
      expect(shown).toMatch(/police 0x1 rate 2Mbit burst 10Kb mtu 2Kb action drop [^]*dropped (\d{4}), overlimits \1 /);
    },
  );

  it('passes the qdiscs of an ifb device', () => {
    const ifb =
      'ip link add ifb0 type ifb; ip link set ifb0 up; tc qdisc add dev ifb0 root tbf rate 3mbit burst 5k limit 9k';
    expectRates(offered(2, [`host2: ${ifb}`, `${filter} action mirred egress redirect dev ifb0`]).rates, [3, 10]);
  });

  it('meets the same filters in a trace', () => {
    const { trace } = tracedLab(
      scenarioOf('hosts: [host1, host2]', [
        'docker run -d -p 80:80 -p 81:80 nginx',
        `ip link add ifb0 type ifb; ip link set ifb0 up; ${TC('qdisc')} ingress`,
        'tc qdisc add dev ifb0 root handle 1: htb default 1',
        'tc class add dev ifb0 parent 1: classid 1:1 htb rate 1mbit',
        `${TC('filter')} ingress prio 1 protocol ip flower ip_proto tcp dst_port 81 action drop`,
        `${TC('filter')} ingress prio 2 matchall action mirred egress redirect dev ifb0`,
      ]),
    );
    expect(trace('host2', 'host1:80').state).toBe('open');
    expect(trace('host2', 'host1:81')).toMatchObject({
      state: 'closed',
      cause: { text: expect.stringContaining('action drop') },
    });
  });

  it('is limited by the policer of a link', () => {
    const link = '{ from: host1, to: host2, police: { rate: 2Mbit, burst: 10kB } }';
    const { rates } = offered(1, [], { link, options: '-u -b 2.5M' });
    expectRates(rates, [2]);
  });
});

it('fq keeps each flow at maxrate', () => {
  expectRates(offered(2, [`${TC('qdisc')} root fq maxrate 3mbit`]).rates, [3, 3]);
});

it('red drops early, so that its queue never fills', () => {
  const lines = [
    `${TC('qdisc')} root handle 1: tbf rate 9mbit burst 5k limit 1m`,
    `${TC('qdisc')} parent 1:1 red limit 400000 min 10000 max 30000 avpkt 1000 probability 0.2`,
  ];
  const { rates, shown } = offered(1, lines, { last: 'tc -s qdisc show dev eth0' });
  expectRates(rates, [9]);
  expect(shown).toMatch(/limit 400000b min 10000b max 30000b [^]*marked 0 early [34]\d\d pdrop 0 /);
});
