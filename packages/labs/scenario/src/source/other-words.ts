// What tc, netem, Mininet, Shadow and containerlab call the keys of a scenario.

/** By our key. The words are in lower case, without dashes and underscores. */
const OTHER_WORDS: Readonly<Record<string, string>> = {
  bandwidth: 'rate bw speed capacity throughput bitrate ceil bandwidthup bandwidthdown',
  latency: 'delay lat',
  delay: 'latency',
  loss: 'packetloss lossrate drop plr',
  queue: 'limit maxqueuesize queuesize txqueuelen qdisc buffer aqm',
  between: 'endpoints ends nodes hosts node1 node2',
  from: 'source src',
  to: 'target dst destination',
  links: 'edges',
  switches: 'nodes bridges routers',
  topology: 'graph topo gml graphml',
  attach: 'hosts networknodeid',
  file: 'path',
  corrupt: 'corruption',
  underlay: 'topology links switches',
};

/** Words that have no key of the same meaning, by a key of the mapping in which they are tried. */
const ADVICE: readonly (readonly [beside: string, words: string, advice: string])[] = [
  ['latency', 'rtt ping roundtrip', 'write half of it as latency, which is one way'],
  ['between', 'corrupt corruption duplicate reorder', 'the faults corrupt, duplicate and reorder do that'],
  ['between', 'mtu', 'set underlay.mtu, or use the fault mtu'],
  ['public-address', 'networknodeid', 'place the host by underlay.topology.attach'],
  ['public-address', 'bandwidthup', 'add { from: HOST, bandwidth: … } to underlay.links'],
  ['public-address', 'bandwidthdown', 'add { to: HOST, bandwidth: … } to underlay.links'],
];

/** The end of a message about an unknown key; undefined unless another tool has that word for one of `known`. */
export function adviceOnOtherWord(key: string, known: readonly string[]): string | undefined {
  const isAmong = (words = ''): boolean => words.split(' ').includes(key.toLowerCase().replace(/[-_]/g, ''));
  const ours = Object.keys(OTHER_WORDS).find((each) => known.includes(each) && isAmong(OTHER_WORDS[each]));
  if (ours !== undefined) return `; did you mean ${ours}?`;
  const advice = ADVICE.find(([beside, words]) => known.includes(beside) && isAmong(words));
  return advice && `; ${advice[2]}`;
}
