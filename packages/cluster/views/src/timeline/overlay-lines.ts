// What inputs, answers, faults, the store's and the gossip's events and messages say, a line each.

import { describeFault, ruleOf } from '@netreel/host';
import type { TableEntry } from '@netreel/networkdb';
import { formatTime, type FrameBytes, type Json, NEVER, writeDuration } from '@netreel/sim';
import type { Telling } from './kernel-lines.js';
import { ip, macOf, type Names } from './names.js';

function ruleText(value: unknown): string {
  const rule = ruleOf(value);
  return `${rule.id}: ${describeFault(rule)}${rule.until >= NEVER ? '' : `, until ${formatTime(rule.until)}`}`;
}

/** The first of them in words, and how many more there are. */
function entriesText(value: unknown, names: Names): string {
  const entries = value as readonly TableEntry[];
  const [first] = entries;
  if (first === undefined) return 'nothing';
  const more = entries.length > 1 ? ` and ${entries.length - 1} more` : '';
  if (first.value === null) return `an endpoint of ${names.otherNode(first.node)} is gone${more}`;
  const what = 'mac' in first.value
    ? `${ip(first.value.address)} is at ${macOf(first.value.mac)} on ${names.otherNode(first.node)}`
    : `${first.value.name} is ${ip(first.value.address)}`;
  return `${what}${more}`;
}

export const OVERLAY_LINES: Readonly<Record<string, Telling>> = {
  ApiCalled: ({ line, request }) => {
    const { method, path } = request as { method: string; path: string };
    const call = `${method} ${path.replace(/[0-9a-f]{64}/g, (id) => id.slice(0, 12))}`;
    // The line of a real client's call is the call itself.
    return line === `${method} ${path}` ? `$ ${call}` : `$ ${String(line)} (${call})`;
  },
  HostCommanded: ({ line }) => `$ ${String(line)}`,
  ShellOpened: ({ line, tty }) => (line === '' && tty === true ? 'a terminal is opened' : `$ ${String(line) || 'sh'}`),
  ShellInputGiven: ({ text }) => `the shell was given ${String(text).length} characters`,
  ShellInputEnded: () => 'the input of the shell ended',
  ShellResized: ({ columns, rows }) => `the shell has ${Number(rows)} rows of ${Number(columns)} columns`,
  ShellSignalled: ({ signal }) => `${String(signal)} to the shell`,
  ShellLineBegan: ({ line }) => `$ ${String(line)}`,
  ShellLineEnded: ({ exitCode }) => `the command exited with ${Number(exitCode)}`,
  HostInterrupted: ({ signal }) => `${String(signal)} to the command`,
  CommandKilled: () => 'a test command is killed',
  FinalReadsDeferred: ({ workload }) => `the final reads of workload ${String(workload)} follow the last step`,
  FinalReadsOrdered: ({ workload }) => `the final reads of workload ${String(workload)} are due`,
  FirstWorkloadAnnounced: () => 'the first workload is announced',
  FirstWorkloadBegan: () => 'the first workload begins',
  SideEffectsRequested: () => 'a checked workload begins, so side effects are recorded',
  SideEffectSeen: ({ kind, command, rule, nodes, subject }) =>
    ['side effect:', kind, ...nodes as string[], subject, command && `by call ${Number(command)}`,
      rule && `by fault ${String(rule)}`].filter(Boolean).join(' '),
  InterimHistoryKept: ({ workload, history }) =>
    `workload ${String(workload)} has ${history === '' ? 'ended its calibration' : 'handed over its history so far'}`,
  ReconnectStormSeen: ({ container, connections, lookups }) =>
    `reconnect storm: ${Number(connections)} connections and ${Number(lookups)} lookups of ${String(container)} `
    + 'have failed',
  FaultOrdered: ({ rule }) => `fault requested, ${ruleText(rule)}`,
  // A conductor that resumes a live lab gives an input without an id, which has no effect.
  FaultLifted: ({ id }) => (id === '' ? 'the conductor has restarted' : `fault ${String(id)} removal requested`),
  ApiAnswered: ({ call, status, body }) => {
    const message = (body as { message?: string } | null)?.message;
    return `call ${Number(call)} answered ${Number(status)}${message === undefined ? '' : `: ${message}`}`;
  },
  ApiBegun: ({ call, status }) => `call ${Number(call)} starts its response, ${Number(status)}`,
  ApiStreamed: ({ call, stream, text }) => `call ${Number(call)} told ${String(stream)} ${JSON.stringify(text)}`,
  ApiInputGiven: ({ call, text }) => `into call ${Number(call)} ${JSON.stringify(text)}`,
  ApiInputEnded: ({ call }) => `call ${Number(call)} input closed`,
  ApiAbandoned: ({ call }) => `call ${Number(call)} is abandoned`,
  HostCommandEnded: ({ exitCode }) => `the command exited with ${Number(exitCode)}`,
  FaultAdded: ({ rule }) => `fault begins, ${ruleText(rule)}`,
  FaultRemoved: ({ id }) => `fault ${String(id)} lifted`,
  FaultTargetFound: ({ rule, target }) => `fault ${String(rule)} applies to ${String(target)}`,
  FaultMet: ({ rule, hits }) => `fault ${String(rule)} has hit number ${String(hits || 1)}`,
  ProgramSkipped: ({ program, container }) => `the stand-in of ${String(container)} did not run ${String(program)}`,
  OutageMet: ({ rule }) => `traffic meets an outage of fault ${String(rule)}`,
  LinkOutageMet: ({ link }) => `traffic meets an outage of ${String(link)}`,
  StoreConsulted: () => "a call of the swarm's store has ended",
  EndpointMissed: ({ node }, names) => `work asks for what has lost an endpoint with ${names.otherNode(node)}`,
  FaultStruck: ({ rule, detail }) => `fault ${String(rule)} ${String(detail)}`,
  LeaderAsked: ({ fault, group }) => `fault ${String(fault)} asks for the leader of ${String(group)}`,
  LeaderReported: ({ fault, group, leader, members }) => `fault ${String(fault)}: ${leader === ''
    ? `has ${(members as readonly string[]).join(', ') || 'no member'} of ${String(group)}`
    : `the leader of ${String(group)} is ${String(leader)}`}`,
  OutsideCalled: ({ call, service, method, path, fault }) => `outside call ${Number(call)}: ${
    String(method) || 'connection to'} ${String(service)}${String(path)}${fault ? `, struck by ${String(fault)}` : ''}`,
  OutsideCallEnded: ({ call, ending, status }) =>
    `outside call ${Number(call)} is ${String(ending)}${status ? `, ${Number(status)}` : ''}`,
  OutsideNameMissed: ({ name }) => `no outside service is called ${String(name)}`,
  QueueOverflowed: ({ place }) => `drops packets, because the queue of ${String(place)} is full`,
  CaveatReported: ({ subject, detail }) =>
    `not covered: ${subject === '' ? '' : `${String(subject)}: `}${String(detail)}`,
  DoubtPassed: ({ detail }) => `passes on its doubt: ${String(detail)}`,
  DoubtArrived: ({ detail }) => `is reached by a doubt: ${String(detail)}`,
  SeedChanged: ({ seed }) => `random numbers now follow seed ${Number(seed)}`,
  StoreNetworkCreated: ({ name }) => `network ${String(name)} created in the store`,
  StoreNetworkAllocated: ({ network, vnis, subnets }, names) => `network ${names.network(network)} has ` +
    `${(subnets as readonly { subnet: string }[]).map((each) => each.subnet).join(', ')}, ` +
    `VNI ${(vnis as readonly number[]).join(', ')}`,
  StoreNetworkRemoved: ({ id }, names) => `network ${names.network(id)} removed`,
  StoreAddressTaken: ({ network, address, host }, names) =>
    `${ip(address)} of ${names.network(network)} allocated to ${names.otherNode(host)}`,
  StoreAddressReleased: ({ network, address }, names) => `${ip(address)} of ${names.network(network)} released`,
  StoreRequestDecided: ({ host, request }, names) =>
    `request ${Number(request)} of ${names.otherNode(host)} decided`,
  NetworkPeerJoined: ({ network, node, address }, names) =>
    `knows: ${names.otherNode(node)} is on ${names.network(network)}, tunnel end ${ip(address)}`,
  NetworkPeerLeft: ({ network, node }, names) => `knows: ${names.otherNode(node)} left ${names.network(network)}`,
  PeerEndpointLearned: ({ network, name, node, address, mac }, names) => `knows: ${String(name)} of ` +
    `${names.network(network)} is ${ip(address)} at ${macOf(mac)} on ${names.otherNode(node)}`,
  PeerEndpointForgotten: ({ network, node }, names) =>
    `knows: an endpoint of ${names.otherNode(node)} is gone from ${names.network(network)}`,
  NetworkRowsDropped: ({ network }, names) => `left ${names.network(network)} and dropped its tables`,
  GossipClusterEntered: () => 'starts gossip',
  GossipClusterLeft: () => 'stops gossip',
  MemberStateChanged: ({ node, state }, names) => `knows: ${names.otherNode(node)} is ${String(state)}`,
  MemberForgotten: ({ node }, names) => `dropped ${names.otherNode(node)}, which did not return`,
  MemberRowsDropped: ({ node }, names) => `dropped all entries of ${names.otherNode(node)}`,
  TableEntriesWritten: ({ network, entries }, names) =>
    `knows of ${names.network(network)}: ${entriesText(entries, names)}`,
  PeerEndpointReaped: ({ network }, names) => `a tombstone on ${names.network(network)} expired`,
  NetworkPeerReaped: ({ network, node }, names) =>
    `dropped the membership of ${names.otherNode(node)} in ${names.network(network)}`,
  OldNamesStayed: ({ network, names: left }, names) => ((left as readonly Json[]).length === 0
    ? `no longer answers stale names of ${names.network(network)}`
    : `still answers stale names of ${names.network(network)}: ` +
      (left as readonly { readonly name: string }[]).map(({ name }) => name).join(', ')),
  PowerLost: () => 'has no power',
  PowerReturned: () => 'has power again',
  WallClockStepped: ({ byNs, back }) =>
    `sets its date ${back === true ? 'back' : 'forward'} by ${writeDuration(Number(byNs))}`,
  StorageChanged: () => 'a file of the shared storage has changed',
  ObstaclesChanged: ({ present }) => `has ${present === true ? '' : 'no '}rules, routes or addresses of its own`,
  ControlPacketsBegan: () => 'sends its messages as packets from now on',
  AddressesAdvertised: () => 'tells its addresses',
  CalmBroken: () => 'messages may get lost from now on',
  TombstonesReaped: ({ network }, names) => `tombstones on ${names.network(network)} expired`,
  FramesOmitted: ({ frames }) => `${Number(frames)} frames are stored as a digest; one of them went`,
  FrameCrossed: ({ frame, segments, segmentBytes }) => {
    if (Number(segments) > 1) return `${Number(segments)} TCP segments of ${Number(segmentBytes)} bytes`;
    const { start, end } = frame as FrameBytes;
    return `frame of ${end - start} bytes`;
  },
  'NetworkJoinSent': ({ network, vtep }, names) => `says it is on ${names.network(network)}, tunnel end ${ip(vtep)},`,
  'NetworkLeaveSent': ({ network }, names) => `says it left ${names.network(network)},`,
  'EndpointSent': ({ network, name, address }, names) =>
    `says ${String(name)} of ${names.network(network)} is ${ip(address)},`,
  'EndpointWithdrawn': ({ network }, names) => `says an endpoint of ${names.network(network)} is gone,`,
  'BulkSyncAsked': ({ network }, names) => `sends all entries of ${names.network(network)} and asks for the same,`,
  'BulkSyncSent': ({ network }, names) => `sends all entries of ${names.network(network)},`,
  'MembershipAsked': () => 'sends network memberships and asks for the same,',
  'MembershipSent': () => 'sends network memberships,',
  ProbeSent: () => 'sends a probe,',
  ProbeMissed: () => 'reports a failed indirect probe,',
  ProbeAnswered: () => 'is there,',
  ProbeRequested: ({ node }, names) => `asks for an indirect probe of ${names.otherNode(node)},`,
  StreamProbeSent: () => 'sends a probe over TCP,',
  StreamProbeAnswered: () => 'is there, by TCP,',
  MemberAliveSent: ({ node }, names) => `says ${names.otherNode(node)} is alive,`,
  MemberSuspectSent: ({ node }, names) => `suspects ${names.otherNode(node)},`,
  MemberDeadSent: ({ node }, names) => `says ${names.otherNode(node)} is gone,`,
  'NetworkAttachmentSent': ({ network, node, joined }, names) =>
    `says ${names.otherNode(node)} ${joined === true ? 'is on' : 'left'} ${names.network(network)},`,
  NetworkAttachmentsSent: ({ networks, nodes, joined }, names) => (networks as readonly string[])
    .map((network, place) => `says ${names.otherNode((nodes as readonly number[])[place]!)} ` +
      `${(joined as readonly number[])[place] === 1 ? 'is on' : 'left'} ${names.network(network)},`).join(' '),
  TableEntriesSent: ({ network, entries }, names) =>
    `says of ${names.network(network)}: ${entriesText(entries, names)},`,
  StateSyncAsked: () => 'compares members and their networks,',
  StateSyncAnswered: ({ equal }) => (equal === true ? 'is in sync,' : 'sends members and their networks,'),
  StateSyncReturned: () => 'sends members and their networks,',
  TableSyncAsked: () => 'compares the tables of shared networks,',
  TableSyncAnswered: ({ tables }) =>
    ((tables as readonly Json[] | null)?.length === 0 ? 'is in sync,' : 'sends all entries,'),
  TableSyncReturned: () => 'sends all entries,',
  StoreAsked: ({ operation, request }) => `asks the store, request ${Number(request)}: ${String(operation)}`,
  StoreAnswered: ({ request, body }) =>
    `answers request ${Number(request)}${(body as { ok?: boolean }).ok === false ? ' with a refusal' : ''}`,
};
