// The causes and fixes of a trace, on labs with ordinary mistakes.

import type { TraceAnswer } from '@netreel/reach';
import { scenarioOf, tracedLab } from './traced-lab.js';

const idle = (name: string, options = '') => `docker run -d --name ${name} ${options} busybox sleep 1d`;
const server = (name: string, options = '', address = '80') =>
  `docker run -d --name ${name} ${options} busybox httpd -f -p ${address}`;

/** The state, the cause, and what each fix gave when it was tried. */
const summaryOf = ({ state, cause, fixes }: TraceAnswer) =>
  [state, cause?.id, ...fixes.map(({ tried }) => (tried === null ? 'untried' : (tried.next?.id ?? tried.state)))]
    .filter(Boolean)
    .join(' ');

function describeLab(
  name: string,
  text: string,
  cases: readonly (readonly [string, string, string, RegExp?])[],
  more?: (lab: () => ReturnType<typeof tracedLab>) => void,
) {
  describe(name, () => {
    let lab: ReturnType<typeof tracedLab>;
    beforeAll(() => void (lab = tracedLab(text)));
    it.each(cases.map(([from, target, summary, words]) => ({ from, target, summary, words })))(
      '$from to $target is $summary',
      ({ from, target, summary, words }) => {
        const answer = lab.trace(from, target);
        expect([summaryOf(answer), answer.cause?.text]).toEqual([
          summary,
          words ? expect.stringMatching(words) : answer.cause?.text,
        ]);
        expect(JSON.stringify([answer.cause, answer.path])).not.toMatch(/br-[0-9a-f]{12}/);
      },
    );
    more?.(() => lab);
  });
}

for (const engine of ['20.10', '28']) {
  describeLab(
    `bridges on Docker ${engine}`,
    scenarioOf(`engine: ${engine}\nhosts: 2`, [
      'docker network create --subnet 10.7.0.0/24 back; docker network '
        + 'create front; docker network create --internal vault',
      'docker network create -o com.docker.network.bridge.enable_icc=false --subnet 10.8.0.0/24 apart',
      server('db', '--network back --ip 10.7.0.9 -p 8432:5432', '127.0.0.1:5432'),
      server('web', '--network back --ip 10.7.0.8 -p 8080:80 -p 8081:81 -p 127.0.0.1:8082:80'),
      idle('app', '--network back'),
      idle('worker', '--network back'),
      idle('proxy', '--network front'),
      idle('locked', '--network vault'),
      idle('alone', '--network none'),
      idle('plain'),
      server('old', '', '90'),
      server('one', '--network apart --ip 10.8.0.9', '91'),
      idle('other', '--network apart'),
      server('frozen', '--network back', '92'),
      'sleep 1; docker pause frozen; docker run --name gone --network back busybox true',
      `host2: ${idle('far')}`,
    ]),
    [
      ['app', 'web:80', 'open'],
      ['app', 'http://user:secret@web/path', 'open'],
      ['app', 'web', 'open'],
      ['web', 'localhost:80', 'open'],
      ['host1', 'localhost:8080', 'open'],
      ['outside', '192.168.65.11:8080', 'open'],
      ['app', 'outside.lab:80', 'open'],
      ['app', 'db:5432', 'closed loopback-listener open', /only on 127\.0\.0\.1/],
      ['outside', '192.168.65.11:8432', 'closed loopback-listener open'],
      ['host1', 'localhost:8432', 'closed loopback-listener open'],
      ['app', 'localhost:80', 'closed localhost open', /web has that port/],
      ['app', 'localhost:8080', 'closed localhost open', /port 80 of web/],
      ['app', 'web:8080', 'closed wrong-port open', /listens on 80/],
      ['app', 'web:80/udp', 'closed wrong-protocol'],
      ['app', 'worker:80', 'closed no-listener'],
      ['host2', '192.168.65.11:8081', 'closed wrong-port untried', /leads to port 81/],
      ['host2', '192.168.65.11:80', 'closed wrong-port open', /as 8080 and 8082/],
      ['host2', '192.168.65.11:90', 'closed not-published open'],
      ['host2', '192.168.65.11:8082', 'closed published-elsewhere open', /only on 127\.0\.0\.1/],
      ['host1', 'old:90', 'closed name-outside-docker open'],
      ['far', 'old:90', 'closed other-host open'],
      ['proxy', 'web:80', 'closed separate-networks open', /web is on back.*only on front/],
      ['proxy', '10.7.0.8:80', 'closed separate-networks open'],
      ['proxy', 'db:5432', 'closed separate-networks loopback-listener open'],
      ['plain', 'old:90', 'closed default-bridge open'],
      ['far', 'web:80', 'closed other-host open'],
      ['far', '10.7.0.8:80', 'closed other-host open'],
      ['host1', 'web:80', 'closed name-outside-docker open'],
      ['other', '10.8.0.9:91', 'closed icc-off open'],
      ['locked', '203.0.113.10:80', 'closed internal-network untried'],
      ['alone', '203.0.113.10:80', 'closed no-network untried'],
      ['app', 'gone:80', 'closed stopped untried'],
      ['app', 'frozen:92', 'closed paused untried'],
      ['app', 'nobody:80', 'closed unknown-name'],
      ['app', '10.7.0.99:80', 'closed no-such-address untried'],
      ['app', 'host.docker.internal:8080', 'closed host-alias open'],
      ['app', '[fd00::2]:53/udp', 'closed no-ipv6 untried'],
      ['app', 'https://example.org', 'unknown outside-the-lab'],
      ['app', '198.51.100.1:443', 'unknown outside-the-lab'],
    ],
    (lab) => {
      it('shows the path, the address that the server sees, and the MTU', () => {
        const [branch] = lab().trace('far', '192.168.65.11:8080').path;
        expect(branch!.there.map(({ place }) => place)).toEqual([
          'far eth0',
          'default bridge',
          'host2 eth0',
          'host1 eth0',
          'bridge of back',
          'web eth0',
        ]);
        expect(branch).toMatchObject({ server: 'web', clientAddress: '192.168.65.12', mtu: 1500 });
        expect(branch!.back.at(-1)!.place).toBe('far eth0');
      });

      it('says who else gets in by a published port, and keeps the ports that were published', () => {
        const trialOf = (target: string) => lab().trace('host2', target).fixes[0]!.tried!;
        const { opens, closes } = trialOf('192.168.65.11:90');
        expect(opens).toContainEqual({ from: 'outside', to: 'old', port: '90/tcp' });
        expect(opens!.filter(({ from, to }) => from === 'host2' || to !== 'old')).toEqual([]);
        expect([closes, trialOf('192.168.65.11:8082').closes]).toEqual([[], []]);
      });

      it('says what else a fix opens', () => {
        const { opens, closes } = lab().trace('app', 'db:5432').fixes[0]!.tried!;
        expect(opens).toEqual(
          expect.arrayContaining([
            { from: 'worker', to: 'db', port: '5432/tcp' },
            { from: 'outside', to: 'db', port: '5432/tcp' },
          ]),
        );
        expect(closes).toEqual([]);
      });
    },
  );
}

describeLab(
  'the settings of hosts',
  scenarioOf('engine: 28\nhosts: 6', [
    server('web', '-p 8080:80'),
    server('agent', '--network host', '9100'),
    idle('app'),
    'iptables -P INPUT DROP; iptables -A INPUT -m conntrack --ctstate ESTABLISHED '
      + '-j ACCEPT; iptables -I DOCKER-USER -i eth0 -j DROP',
    `host2: ${idle('unmasked')}; iptables -t nat -F POSTROUTING`,
    `host3: ${idle('unrouted')}; sysctl -w net.ipv4.ip_forward=0`,
    `host4: ${idle('flushed')}; iptables -F`,
    `host5: docker network create -d macvlan --subnet 192.168.65.0/24 -o parent=eth0 `
      + `lan; ${server('direct', '--network lan --ip 192.168.65.200')}`,
    `host6: docker network create --subnet 203.0.113.0/24 clash; ${idle('clashing', '--network clash')}`,
    `host6: ${idle('bystander')}`,
  ]),
  [
    ['app', '172.17.0.1:9100', 'closed firewall open', /-P INPUT DROP/],
    ['outside', '192.168.65.11:8080', 'closed firewall open', /DOCKER-USER -i eth0 -j DROP/],
    ['app', '203.0.113.10:80', 'closed firewall open', /drops the answers/],
    ['unmasked', '203.0.113.10:80', 'closed no-masquerade open', /172\.17\.0\.2/],
    ['unrouted', '203.0.113.10:80', 'closed not-forwarding open'],
    ['flushed', '203.0.113.10:80', 'closed docker-rules-missing untried'],
    ['host5', '192.168.65.200:80', 'closed macvlan-host untried'],
    ['host4', '192.168.65.200:80', 'open'],
    ['bystander', '203.0.113.10:80', 'closed overlapping-subnets untried'],
    ['clashing', '203.0.113.10:80', 'closed overlapping-subnets untried'],
  ],
  (lab) => {
    it('leaves the flooded copies of a frame out of the path to a macvlan', () => {
      const places = lab()
        .trace('host4', '192.168.65.200:80')
        .path[0]!.there.map(({ place }) => place);
      expect(places).toEqual(['host4 eth0', 'host5 eth0', 'direct eth0']);
    });

    it('does not list the asked connection to the internet as a side effect', () => {
      expect(lab().trace('app', '203.0.113.10:80').fixes[0]!.tried!.opens).toEqual([
        { from: 'web', to: 'outside', port: '80/tcp' },
      ]);
    });

    it('opens a firewall for the network of the client alone', () => {
      const [{ command, tried }] = lab().trace('app', '172.17.0.1:9100').fixes as [TraceAnswer['fixes'][0]];
      expect(command!.line).toBe('iptables -I INPUT -s 172.17.0.0/16 -d 172.17.0.1 -p tcp --dport 9100 -j ACCEPT');
      expect(tried!.closes).toEqual([]);
      expect(tried!.opens!.map(({ from, port }) => `${from} ${port}`)).toEqual(['web 9100/tcp']);
    });
  },
);

describeLab(
  'ports that Docker does not pass on, behind a firewall',
  scenarioOf('engine: 28\nhosts: 1', [
    server('web', '-p 8080:80 -p 127.0.0.1:8082:80'),
    server('private', '', '90'),
    server('twin', '', '9100'),
    server('agent', '--network host', '9100'),
    server('local', '--network host', '127.0.0.1:9200'),
    `${server('gone', '-p 8083:83', '83')}; docker kill gone`,
    `${server('brief', '--rm -p 8085:85', '85')}; docker kill brief`,
    `docker network create --internal vault; ${server('locked', '--network vault -p 84:84', '84')}`,
    'ufw enable',
  ]),
  [
    ['outside', '192.168.65.11:84', 'closed internal-port open'],
    ['outside', '192.168.65.11:90', 'closed not-published open'],
    ['outside', '192.168.65.11:80', 'closed wrong-port open', /as 8080 and 8082/],
    ['outside', '192.168.65.11:8082', 'closed published-elsewhere open'],
    ['outside', '192.168.65.11:8083', 'closed stopped open', /^gone, which publishes/],
    ['outside', '192.168.65.11:8085', 'closed stopped', /^brief, which published port 8085 of host1, has been removed/],
    ['outside', '192.168.65.11:9100', 'closed firewall open'],
    ['outside', '192.168.65.11:9200', 'closed firewall loopback-listener open'],
    ['private', '172.17.0.1:8080', 'closed firewall open'],
  ],
);

const swarm = (options: string, ...lines: string[]) =>
  scenarioOf('engine: 28\nhosts: 2\nswarm: true', [
    `docker network create -d overlay --attachable ${options} ov`,
    'docker service create -q --name web --mode global --network ov -p 8080:80 nginx',
    idle('app', '--network ov'),
    'wait: 5s',
    ...lines,
  ]);

const service = (name: string, options: string) =>
  `docker service create -d --no-resolve-image --name ${name} ${options} nginx`;

describeLab(
  "the ports of a swarm's services",
  scenarioOf('engine: 28\nhosts: 2\nswarm: true', [
    service('none', '--replicas 0 -p 8080:80'),
    service('stuck', '--constraint node.role==nobody -p 8081:80'),
    service('local', '--constraint node.role==manager -p mode=host,published=8082,target=80'),
    'wait: 5s',
  ]),
  [
    ['outside', '192.168.65.12:8080', 'closed no-task untried', /none has no running task/],
    ['outside', '192.168.65.12:8081', 'closed no-task untried', /its task is pending: no suitable node/],
    ['outside', '192.168.65.12:8082', 'closed host-mode-port open', /only where its tasks run: host1/],
  ],
);

describeLab(
  'a swarm',
  swarm('-o encrypted'),
  [
    ['app', 'web:80', 'open'],
    ['app', 'tasks.web:80', 'open'],
    ['outside', '192.168.65.12:8080', 'open'],
    ['host1', '[::1]:8080', 'closed mesh-ipv6 open untried'],
    ['host2', '192.168.65.11:2377', 'open'],
    ['host1', '192.168.65.12:2377', 'closed wrong-port'],
  ],
  (lab) => {
    it('follows a virtual address to each task', () => {
      const { path } = lab().trace('app', 'web:80');
      expect(path.map(({ server: name }) => name).sort()).toEqual(['web.host1', 'web.host2']);
      expect(path.find((each) => each.server === 'web.host2')!.there.map(({ place }) => place)).toContain(
        'tunnel of ov on host1',
      );
      expect(path.map(({ mtu }) => mtu)).toEqual([1424, 1424]);
    });
  },
);

describeLab(
  'an encrypted overlay that has been in use, behind a firewall',
  swarm(
    '-o encrypted',
    'docker exec app wget -qO /dev/null web; docker exec app wget -qO /dev/null web',
    'host2: iptables -A INPUT -p esp -j DROP',
  ),
  [['app', 'web:80', 'partial swarm-port open', /ESP/]],
);

describeLab('a swarm behind a firewall', swarm('', 'host2: iptables -A INPUT -p udp --dport 4789 -j DROP'), [
  ['app', 'web:80', 'partial swarm-port open', /4789\/udp/],
]);

describeLab('a swarm on a narrow path', swarm('', 'fault: { mtu: 1400 }'), [
  ['app', 'web:80', 'partial mtu open open', /1400/],
]);

// The cases narrow-hosts-* of test/quick/conformance have these layouts from real engines.
describeLab('a swarm with one narrow interface', swarm('', 'host2: ip link set eth0 mtu 1400'), [
  ['app', 'web:80', 'partial mtu open', /host2 eth0 drops .* MTU of 1400 bytes, and the tunnel adds 50/],
  // Smaller segments still outgrow the interface in the tunnel from the other task, so a second fix follows.
  ['outside', '192.168.65.12:8080', 'closed mtu mtu open', /host2 eth0 drops .* MTU of 1400 bytes$/],
]);

describeLab(
  'a swarm on a narrow underlay',
  swarm('').replace('hosts: 2', 'hosts: 2\nunderlay: { mtu: 1400 }'),
  [
    ['app', 'web:80', 'open'],
    ['outside', '192.168.65.12:8080', 'open'],
  ],
  (lab) =>
    it('says what path MTU discovery leaves lost', () => {
      expect(lab().trace('app', 'web:80').caveats).toContainEqual(
        expect.stringMatching(/tunnel of ov .* TCP gets through .* first large datagram .* is lost; set the network's/),
      );
    }),
);

describeLab(
  'a swarm without gossip',
  swarm('', 'fault: { drop: all, port: 7946 }', `host2: ${server('late', '--network ov --ip 10.0.1.99')}`),
  [
    ['app', 'late:80', 'closed stale-gossip untried'],
    ['app', '10.0.1.99:80', 'closed stale-gossip untried'],
  ],
);

describeLab(
  'faults and stale entries',
  scenarioOf('engine: 26\nhosts: 4', [
    ...[2, 3, 4].map((host) => `host${host}: ${server('web', '-p 80:80')}`),
    idle('app', '--cap-add NET_ADMIN'),
    server('first', '--mac-address 02:00:00:00:00:01'),
    'sleep 1; docker exec app ping -c 1 172.17.0.3; docker rm -f first',
    server('second', '--mac-address 02:00:00:00:00:02'),
    'fault: { partition: [[host1], [host2]] }',
    'fault: { loss: 40%, from: host3 }',
    'fault: { power-loss: host4 }',
  ]),
  [
    ['app', '192.168.65.12:80', 'closed fault open'],
    ['app', '192.168.65.13:80', 'partial fault open'],
    ['app', '192.168.65.14:80', 'closed fault untried', /host4 has no power/],
    ['app', '172.17.0.3:80', 'partial stale-neighbour untried'],
  ],
);

describeLab(
  'clients that leave docker_gwbridge or none when they join a bridge',
  scenarioOf('engine: 28\nhosts: 1', [
    'docker swarm init; docker network create -d overlay --attachable wide; docker network create back',
    idle('app', '--network wide'),
    idle('alone', '--network none'),
    server('db', '--network back'),
  ]),
  [
    ['app', 'db:80', 'closed separate-networks open'],
    ['alone', 'db:80', 'closed separate-networks open'],
  ],
);
