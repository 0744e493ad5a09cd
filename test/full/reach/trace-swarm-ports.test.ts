// A trace names the swarm's port that a firewall or a fault has closed, and what the port is for.

import { sample } from '../../support/extent.js';
import { scenarioOf, tracedLab } from './traced-lab.js';

const drop = (host: string, match: string) => `${host}: iptables -I INPUT ${match} -j DROP`;
const fault = (match: string) => `fault: { drop: all, ${match} }`;
const CONTAINER = 'host2: docker run -d --name web --network ov nginx';
const SERVICE =
  'docker service create -d --no-resolve-image --name web --network ov --constraint node.role==worker nginx';
const GOSSIP_RULES = ['host1', 'host2'].flatMap((host) =>
  ['udp', 'tcp'].map((protocol) => drop(host, `-p ${protocol} --dport 7946`)),
);
const VXLAN = /drops the overlay's tunnel \(VXLAN on port 4789\/udp\)/;
const ESP = /drops the overlay's encrypted tunnel \(ESP/;
const GOSSIP = /drops the gossip about names and addresses \(port 7946\/udp\)/;
const MANAGERS = /no running task.*drops the calls to the swarm's managers \(port 2377\/tcp\)/;

function labWith(options: string, lines: readonly string[]) {
  const network = `docker network create -d overlay --attachable ${options} ov`;
  const client = 'docker run -dit --name client --network ov busybox';
  return tracedLab(scenarioOf('hosts: 2\nswarm: { managers: 1 }', [network, client, ...lines, 'wait: 40s']));
}

it.each(
  sample(
    [
      ['4789 by a rule', '', [CONTAINER, drop('host2', '-p udp --dport 4789')], VXLAN],
      ['4789 by a fault', '', [CONTAINER, fault('port: 4789')], VXLAN],
      ['ESP by a rule', '--opt encrypted', [CONTAINER, drop('host2', '-p esp')], ESP],
      ['ESP by a fault', '--opt encrypted', [CONTAINER, fault('plane: data')], ESP],
      ['7946 by a rule', '', [...GOSSIP_RULES, CONTAINER], GOSSIP],
      ['7946 by a fault', '', [fault('port: 7946'), CONTAINER], GOSSIP],
      ['2377 by a rule', '', [drop('host1', '-p tcp --dport 2377'), 'wait: 30s', SERVICE], MANAGERS],
      ['2377 by a fault', '', [fault('port: 2377'), 'wait: 30s', SERVICE], MANAGERS],
      ['all control messages', '', [CONTAINER, fault('plane: control')], /a fault strikes messages between/],
    ] as const,
    ['4789 by a fault', '7946 by a rule', '2377 by a rule'],
  ),
)('names what is closed: %s', (_name, options, lines, words) => {
  const { state, cause } = labWith(options, lines).trace('client', 'web:80');
  expect([state, cause?.text]).toEqual(['closed', expect.stringMatching(words)]);
});

it("does not call the tunnels' port closed because it never answers", () => {
  expect(labWith('', [CONTAINER]).trace('host2', '192.168.65.11:4789/udp').state).toBe('unknown');
});
