// What comes to a host from outside, what it answers, and what leaves it over the underlay.

import { defineRecords, type RecordOf } from '@netreel/sim';

export { interfaceInputs, outsideInputs, programInputs } from './outside/records.js';

/** Ends the id of the rule that a host adds when a rule strikes that has waited for file calls or for a downtime. */
export const STRUCK_SUFFIX = '/struck';

/** Inputs: recorded before they act, enough to live the run again. */
export const hostInputs = defineRecords({
  /** A call of the Docker Engine API. `request`: ApiRequest. `line`: the command line it belongs to, for readers. */
  ApiCalled: { number: 16, fields: { call: 'int', line: 'text', request: 'json' } },
  /** A shell line typed on the host itself. `piped`: by a program, at no terminal. `files`: what whoever types it has
   * and the host has not yet, GivenFile[], or null. */
  HostCommanded: { number: 17, fields: { call: 'int', line: 'text', piped: 'flag', files: 'json' } },
  /** A signal to the program of a HostCommanded (Ctrl-C of a capture in the background). */
  HostInterrupted: { number: 18, fields: { call: 'int', signal: 'text' } },
  /** Kills the processes of a test command: those of an exec, or without one those of the HostCommanded `call`. */
  CommandKilled: { number: 3172, fields: { call: 'int', container: 'text', exec: 'text' } },
  /** `netreel shell`. Without a `line` the shell reads its commands. Its output is ApiStreamed, and its end
   * HostCommandEnded. */
  ShellOpened: { number: 3040, fields: { call: 'int', line: 'text', tty: 'flag' } },
  ShellInputGiven: { number: 3041, fields: { call: 'int', text: 'text' } },
  ShellInputEnded: { number: 3042, fields: { call: 'int' } },
  ShellResized: { number: 3043, fields: { call: 'int', columns: 'int', rows: 'int' } },
  /** A signal to the shell and to what it runs in the foreground. */
  ShellSignalled: { number: 3044, fields: { call: 'int', signal: 'text' } },
  /** `rule`: FaultRule. Takes effect on what this node sends from now on. */
  FaultOrdered: { number: 19, fields: { rule: 'json' } },
  FaultLifted: { number: 20, fields: { id: 'text' } },
  /** A fault is about to hit the leader of a workload's group, which has these members. */
  LeaderAsked: { number: 3162, fields: { fault: 'text', group: 'text', members: 'json' } },
  /** The final reads of this workload wait for FinalReadsOrdered. Each repetition asks for reads in the meantime. */
  FinalReadsDeferred: { number: 3143, fields: { workload: 'text' } },
  /** The scenario has taken its last step. */
  FinalReadsOrdered: { number: 3141, fields: { workload: 'text' } },
  /** A checked workload with these targets begins. From now on the node records SideEffectSeen. */
  SideEffectsRequested: { number: 3170, fields: { targets: 'texts' } },
  /** For the router: the first workload begins. Only ordered after a replay, or where links have traces. */
  FirstWorkloadAnnounced: { number: 3191, fields: {} },
  /** What a client sends in a call that is under way: standard input of attach and exec. */
  ApiInputGiven: { number: 21, fields: { call: 'int', text: 'text' } },
  /** It sends nothing more, but still reads. */
  ApiInputEnded: { number: 22, fields: { call: 'int' } },
  /** The client went away before its call was answered. */
  ApiAbandoned: { number: 23, fields: { call: 'int' } },
});

/** Events of the host itself, beside those of its kernel, engine and overlay agent. */
export const hostEvents = defineRecords({
  /** `output`: OutputChunk[] of attached streams. `content`: RawContent, or null. `headers`: name to value, or null. */
  ApiAnswered: { number: 24, fields: { call: 'int', status: 'int', body: 'json', output: 'json', content: 'json',
    headers: 'json' } },
  HostCommandEnded: { number: 25, fields: { call: 'int', exitCode: 'int', stdout: 'text', stderr: 'text' } },
  /** A line at the prompt of a ShellOpened. `setUp`: the commands that give another shell the state of this one. */
  ShellLineBegan: { number: 3045, fields: { call: 'int', line: 'text', setUp: 'text' } },
  ShellLineEnded: { number: 3046, fields: { call: 'int', exitCode: 'int' } },
  /** The next part of a checked workload's history, after its clients' work. An empty one ends its calibration. */
  InterimHistoryKept: { number: 3142, fields: { workload: 'text', history: 'text' } },
  /** Something that can explain an anomaly of a checked workload; `kind` is a SideEffectKind. `command`, `rule`: the
   * call or the fault that caused it. `nodes`: the ends of a path. `subject`: a target, a workload, an object of
   * a swarm, or the id of the container that a command runs as. `forNs`: how long the same may go on without another
   * record. */
  SideEffectSeen: { number: 3171, fields: { kind: 'text', command: 'int', rule: 'text', nodes: 'texts',
    subject: 'text', forNs: 'ns' } },
  /** So many connections of a container were opened and then refused or reset within `spanNs`. Most of them,
   * `toServer`, went to `address` and `port`. `faults`: those in force, in words. In the same time, so many
   * `lookups` of `name` failed. */
  ReconnectStormSeen: { number: 3150, fields: { container: 'text', connections: 'int', spanNs: 'ns', address: 'text',
    port: 'int', toServer: 'int', faults: 'text', lookups: 'int', name: 'text' } },
  /** A stand-in has done nothing in the place of a program. `process`: the id of the exec, or of a container with
   * `--rm`. `container`: its name. Changes no table. */
  ProgramSkipped: { number: 3173, fields: { program: 'text', container: 'text', process: 'text' } },
  FaultAdded: { number: 26, fields: { rule: 'json' } },
  FaultRemoved: { number: 27, fields: { id: 'text' } },
  /** The host has what the rule with this id names. `target`: such as `container web`. Changes no table. */
  FaultTargetFound: { number: 2691, fields: { rule: 'text', target: 'text' } },
  /** The rule with this id has met so many messages, lookups, calls, files or targets on this node by now.
   * `isControlOnly`: all were messages of the control plane; `isKeepAliveOnly`: all were gossip or heartbeats.
   * `hasHeldBack`: it has lost one, or delayed it by 200 ms. `hasMetOrder`: one was about containers. Changes no
   * table. */
  FaultMet: { number: 3190, fields: { rule: 'text', hits: 'int', isControlOnly: 'flag', isKeepAliveOnly: 'flag',
    hasHeldBack: 'flag', hasMetOrder: 'flag' } },
  /** The traces of the links count from this moment, and so do the outages of a replay. */
  FirstWorkloadBegan: { number: 3192, fields: {} },
  /** Traffic has met an outage of the replay with this id, which ends at `until`. Changes no table. */
  OutageMet: { number: 3230, fields: { rule: 'text', until: 'ns' } },
  /** Traffic has first met an outage in the trace of this link. `isControlOnly`: it is no work. Changes no table. */
  LinkOutageMet: { number: 3231, fields: { link: 'text', isControlOnly: 'flag' } },
  /** A request to this host's engine has its answer from the swarm's store, or has given up, after a fault has
   * begun. Changes no table. */
  StoreConsulted: { number: 3232, fields: {} },
  /** A lookup or a balanced connection on this host was for a name or a service that had an endpoint on `node`, which
   * this host has declared dead at `failedAt`. Changes no table. */
  EndpointMissed: { number: 3233, fields: { node: 'int', failedAt: 'ns' } },
  /** What the rule with this id has done on this host, such as the file and the offset that it has damaged. */
  FaultStruck: { number: 3160, fields: { rule: 'text', detail: 'text' } },
  /** The answer to LeaderAsked. `leader`: the member that this node's clients take for it, if it has such clients.
   * `members`: those whose containers are on this host. */
  LeaderReported: { number: 3161, fields: { fault: 'text', group: 'text', leader: 'text', members: 'json' } },
  /** An outside service got a request, or a connection if `method` is empty. `address` and `port`: the caller's,
   * after NAT. `digest`: of method, path, query and body. `fault`: the id of the rule that struck it. */
  OutsideCalled: { number: 2960, fields: { call: 'int', service: 'text', address: 'ipv4', port: 'int', method: 'text',
    path: 'text', digest: 'text', isWrite: 'flag', idempotencyKey: 'text', fault: 'text' } },
  /** `ending`: answered, reset, or abandoned by the caller. `status`: of the answer, also of a lost one. */
  OutsideCallEnded: { number: 2961, fields: { call: 'int', ending: 'text', status: 'int' } },
  /** The router was first asked for this name, which no outside service has. */
  OutsideNameMissed: { number: 2962, fields: { name: 'text' } },
  /** The head of an answer that comes in pieces, an AnswerHead; ApiAnswered is its end. */
  ApiBegun: { number: 28, fields: { call: 'int', status: 'int', framing: 'text', duplex: 'flag', media: 'text' } },
  /** The machine has no power: of its tables only those on its disk are left. */
  PowerLost: { number: 1300, fields: {} },
  /** It boots. */
  PowerReturned: { number: 1301, fields: {} },
  /** The queue of a device (`NETNS/NAME`) or of an underlay's link has dropped a packet. At most ten a second. */
  QueueOverflowed: { number: 3180, fields: { place: 'text' } },
  /** The host's wall clock was set forward or back. Its timers keep their moments. */
  WallClockStepped: { number: 2550, fields: { byNs: 'ns', back: 'flag' } },
  /** DNS goes on to answer these names on a network although no entry of gossip says so; none: it stopped. */
  OldNamesStayed: { number: 1303, fields: { network: 'text', names: 'json' } },
  /** A piece of it. */
  ApiStreamed: { number: 29, fields: { call: 'int', stream: 'text', text: 'text' } },
});

/** Bodies of envelopes. */
export const underlayMessages = defineRecords({
  /** An Ethernet frame on the underlay's wire, or a train of TCP `segments` with `segmentBytes` of payload each.
   * `sender`: the container that it comes from, while a fault isolates that container or another from it.
   * `transit`: it goes to the router on its way to a host. */
  FrameCrossed: { number: 30, fields: { frame: 'frame', segments: 'int', segmentBytes: 'int', sender: 'text',
    transit: 'flag' }, payload: 'frame' },
  /** Something happened that others may notice by silence alone: periodic messages are sent in full for a while. */
  CalmBroken: { number: 1230, fields: {} },
  /** Whether the sender has rules, routes or addresses that may keep a packet from another node. */
  ObstaclesChanged: { number: 2983, fields: { present: 'flag' } },
  /** All daemons send their messages as packets from now on. */
  ControlPacketsBegan: { number: 2984, fields: {} },
  /** `addresses`: the sender's SwarmAddresses. */
  AddressesAdvertised: { number: 2985, fields: { addresses: 'json' } },
  /** `change`: a file event in shared storage, without its `bytes`. */
  StorageChanged: { number: 2981, fields: { change: 'json', bytes: 'bytes' } },
});

export type HostInput = RecordOf<typeof hostInputs>;
export type HostEvent = RecordOf<typeof hostEvents>;
export type UnderlayMessage = RecordOf<typeof underlayMessages>;
