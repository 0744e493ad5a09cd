// What a result says of the ways between hosts, and the measures of one link of a switch.

import { NodeMaker } from '@netreel/host';
import { readScenario } from '@netreel/scenario';
import { caveatEvents, isRecord } from '@netreel/sim';
import { Measuring } from '@netreel/views';
import { type CommitSink, ScenarioOperator, World } from '@netreel/world';

function measured(text: string) {
  const scenario = readScenario('ways.yaml', `coordinator: false\n${text}`);
  const measuring = new Measuring(scenario);
  const reported: string[] = [];
  const sink: CommitSink = (commit, node) => {
    for (const { body } of commit.records)
      if (isRecord(caveatEvents, body, 'CaveatReported')) reported.push(body.detail);
    measuring.tap.see(commit, node);
  };
  const maker = new NodeMaker();
  const world = new World(scenario.lab, { become: (machine) => maker.become(machine), sink });
  measuring.network.watch(maker, world);
  const operator = new ScenarioOperator(scenario);
  world.run(operator);
  const { figures, caveats } = measuring.end(operator.results, world.until, (output) => output);
  return { ...figures, reported, caveats: caveats.map(({ detail, subjects }) => `${detail} (${subjects.join()})`) };
}

const PING = `
steps: [{ a: 'ping -c 2 \${c.address}', title: ping }]
measure: { rtt: { step: ping, match: '/time=(\\S+ ms)/', take: last } }`;

it('a link of a switch counts the packets of all senders, and a way has its narrowest link', () => {
  const { measures, ways, caveats } = measured(`
hosts: [a, b, c]
underlay:
  switches: [left, right]
  links:
    - { between: [a, left], latency: 1ms, bandwidth: 50Mbit }
    - { between: [b, left] }
    - { between: [left, right], latency: 20ms, bandwidth: 10Mbit }
    - { between: [right, c], latency: 1ms }
steps:
  - a: ping -c 3 \${c.address}
  - b: ping -c 2 \${c.address}
  - fault: { loss: 100%, protocol: icmp, from: left, to: right }
  - a: ping -c 1 -W 1 \${c.address}; true
measure:
  shared: { link: [left, right], take: packets }
  own: { link: [right, c], take: drops }
  dropped: { link: [left, right], take: drops }`);
  // Each sender also asks by ARP.
  expect(measures!.map(({ value }) => value)).toEqual([5 + 2, 0, 1]);
  expect(ways![0]).toEqual({
    from: 'a',
    to: 'c',
    links: ['a → left', 'left → right', 'right → c'],
    delaySeconds: 0.022,
    bitsPerSecond: 10e6,
    lossPercent: 0,
    packets: 3,
    bytes: 3 * 98,
    drops: 1,
  });
  expect([ways!.length, caveats]).toEqual([4, []]);
});

const SITES = 'networks: { us: { subnet: 10.1.0.0/24 }, eu: { subnet: 10.2.0.0/24 } }';
const CHAIN = '{ between: [a, b], latency: 20ms }, { between: [b, c], latency: 20ms }';
const LIMIT = '{ from: us, to: eu, bandwidth: 1Mbit }';

it.each([
  ['a chain', 'us', CHAIN, [/^hosts that no link joins .*\(a and c\)$/]],
  ['a closed triangle', 'us', `${CHAIN}, { between: [a, c], latency: 1ms }`, []],
  ['one site', 'eu', CHAIN, []],
  ['a link that is beside the way', 'us', '{ between: [a, b], latency: 20ms }', []],
  [
    'a replaced limit',
    'us',
    `${LIMIT}, { between: [a, c], jitter: 1us }`,
    [/^the bandwidth of the link from us to eu/],
  ],
  ['a limit of its own', 'us', `${LIMIT}, { between: [a, c], bandwidth: 2Mbit }`, []],
])('the caveats of %s', (_, site, links, expected) => {
  const hosts = `hosts: { a: { network: ${site} }, b: { network: us }, c: { network: eu } }`;
  expect(measured(`${hosts}\nunderlay: { ${SITES}, links: [${links}] }${PING}`).caveats).toEqual(
    expected.map((each) => expect.stringMatching(each)),
  );
});

it.each([
  ['hosts: [a, c]', 1, [/^ARP took 22 ms of a figure's time.*\(measure rtt\)$/]],
  ['hosts: [a, c]', 2, []],
  ['hosts: { a: { address: 10.1.0.5 }, c: { address: 10.2.0.5 } }', 1, []],
])('with %s, ARP over a long link shapes %d pings', (hosts, count, expected) => {
  const underlay = 'underlay: { links: [{ between: [a, c], latency: 11ms }] }';
  expect(measured(`${hosts}\n${underlay}${PING.replace('-c 2', `-c ${count}`)}`).caveats).toEqual(
    expected.map((each) => expect.stringMatching(each)),
  );
});

const STAR = 'switches: [s], links: [{ between: [a, s], latency: 1ms }, { between: [c, s], latency: 9ms }';
const UPLINK = 'links: [{ from: c, latency: 20ms }';
const BYPASS = [expect.stringMatching(/^traffic of router bypassed/)];

it.each([
  [STAR, 0, BYPASS],
  [UPLINK, 0, BYPASS],
  ['links: [{ from: a, latency: 20ms }', 0, []],
  [`${STAR}, { between: [router, s], latency: 1ms }`, 20, []],
  [`${UPLINK}, { from: router, latency: 1us }`, 20, []],
  ['links: [{ between: [router, c], latency: 10ms }', 20, []],
])('with %s], the router pings in %d ms', (keys, ms, expected) => {
  const { measures, caveats } = measured(`hosts: [a, c]\nunderlay: { ${keys}] }${PING.replace('{ a:', '{ router:')}`);
  expect([Math.round(measures![0]!.value! * 1000), caveats]).toEqual([ms, expected]);
});

it.each([
  ['router: ping -c 1 c', BYPASS],
  ['c: ping -c 1 router.lab', []],
])('{ %s } beside a fault on a link, and before a figure', (step, expected) => {
  const steps = PING.replace('[', `[{ fault: { delay: 1ms, to: s } }, { ${step} }, `);
  const { reported, caveats } = measured(`hosts: [a, c]\nunderlay: { ${STAR}] }${steps}`);
  expect([reported, caveats]).toEqual([expected, []]);
});

it('the way to the router counts what has passed its links', () => {
  const { measures } = measured(`hosts: [a, c]\nunderlay: { ${STAR}, { between: [router, s] }] }
steps: [{ router: ping -c 2 c }, { fault: { drop: 1, from: s, to: router } }, { router: ping -c 2 c }]
measure: { back: { link: [c, router], take: packets }, lost: { link: [s, router], take: drops } }`);
  expect(measures!.map(({ value }) => value)).toEqual([3, 1]);
});
