export type { Calendar } from './calendar.js';
export { DAYS, MONTHS, calendarAt, calendarOf, clockText, httpDate, midnightOf, twoDigits } from './calendar.js';
export type { Confines, StandInContext } from './confines.js';
export { coreList, coreMask, processorsIn } from './confines.js';
export type {
  Child,
  Credentials,
  FileTree,
  LinkRow,
  Memory,
  MemoryGroup,
  NetControl,
  NetView,
  ProcessIo,
  ProcessOrigin,
  ProcessRow,
  ProcessSpec,
  ProcessTable,
  Program,
  ProgramMark,
  RunOptions,
  ServiceControl,
  Signal,
  Sys,
  TextSink,
  TextSource,
} from './contract.js';
export { DescriptionSocket } from './descriptor/description-socket.js';
export type { DescriptionKind } from './descriptor/description.js';
export { Description, POLL } from './descriptor/description.js';
export { PipeChannel, PipeEnd, createPipe } from './descriptor/pipe.js';
export { poll, pollNow } from './descriptor/poll.js';
export { DatagramDescription, type QueuedError } from './descriptor/socket/datagram.js';
export { IcmpDescription } from './descriptor/socket/icmp.js';
export type {
  InternetAddress,
  Received,
  Sending,
  SocketAddress,
  SocketCaller,
  SocketFamily,
  SocketOptions,
  SocketSys,
} from './descriptor/socket/socket.js';
export { SocketDescription } from './descriptor/socket/socket.js';
export { TcpDescription } from './descriptor/socket/tcp.js';
export { UdpDescription } from './descriptor/socket/udp.js';
export { UnixDescription, createSocketPair } from './descriptor/socket/unix.js';
export type { Errno } from './errno.js';
export { errnoNumber, errnoOf, errnoText } from './errno.js';
export { ASSERTION_FILE, ASSERTION_LENGTH_MAX, ASSERTION_VARIABLES, assertionFileOf } from './assertion-file.js';
export { TIMER_SLACK_NS } from './cpu.js';
export { ProgramFailure } from './failure.js';
export type { RealProgramFiles } from './file-tree.js';
export { hasScriptForBash } from './file-tree.js';
export { ACCESS, FileSystem } from './file/file-system.js';
export type { FileChange, FileKind, FileStatus, FileTimes, Inode, Owner } from './file/inode.js';
export { BLOCK_BYTES, fromTimespec, modeBits, sectorCount, toTimespec, virtualStatus } from './file/inode.js';
export { OPEN, OpenFile } from './file/open-file.js';
export type { ReadOnlyFiles } from './file/read-only-mount.js';
export { absolutePath, followedPath } from './paths.js';
export type { GuestLoop } from './guest/beside.js';
export { runBeside } from './guest/beside.js';
export { CallLog } from './guest/call-log.js';
export type { CallTrail } from './contract.js';
export type { ProcessControl } from './guest/control.js';
export type { CutOff, CutOffRows } from './guest/cut-offs.js';
export { CutOffs } from './guest/cut-offs.js';
export type { ImageQuestion } from './guest/cut-offs.js';
export type { Ending, Executable, GuestRuntime } from './guest/runtime.js';
export type { AdmittedCall, GatewayCall, GatewayFailure, GatewayPort } from './guest/gateway.js';
export { guestFor, guestOr } from './guest/runtime.js';
export type { TlsClient, TlsLibrary } from './guest/tls.js';
export { executablePath, spawnOptions } from './guest/spawn.js';
export { addresses6Of, ipInet6, scopeOf } from './interface/addresses6.js';
export { queueDiscipline } from './interface/state.js';
export { flowLine } from './interface/flows.js';
export { type NetnsDirectory, netnsAt, netnsFileText } from './netns-files.js';
export { linkMtuTowards, listedRoutes, routeTowards } from './interface/routes.js';
export type { ListedRoute6 } from './interface/routes6.js';
export { leadsTo6, listedRoutes6, routeTowards6 } from './interface/routes6.js';
export {
  busyboxLowerLink,
  isRunning,
  linkFlags,
  linkNumber,
  lowerLink,
  lowerNumber,
  operState,
  queueLength,
} from './interface/state.js';
export type { Catalogue } from './loader.js';
export { canStart } from './exec-failure.js';
export type { SocketHolder } from './socket-holders.js';
export { DEFAULT_SEARCH_PATH, executableText, locate, programAt } from './loader.js';
export { KERNEL_RELEASE, KERNEL_VERSION, MEMORY } from './machine.js';
export { CPU, DEFAULT_PROCESSOR, type Processor, V3_FEATURES, featureWord, processorOf } from './processor.js';
export { MemoryTree } from './memory-tree.js';
export { CONTAINER_MEMORY_BYTES } from './memory.js';
export { Pipe } from './pipe.js';
export { ignoredSetting } from './proc-settings.js';
export type { FinishedChild } from './present-moment.js';
export type { ProcessPort } from './process-port.js';
export { Processes } from './processes.js';
export type { RealNews, RealProgram, WantedProgram } from './real-programs.js';
export type { Resource, ResourceLimit } from './resource-limits.js';
export { RESOURCES, limitOf } from './resource-limits.js';
export { SIGNAL_NAMES, parseSignal, signalNumber, signalText } from './signals.js';
export { Terminal } from './terminal.js';
export {
  TextReader,
  byteCount,
  byteSlice,
  bytesOf,
  missingBytes,
  percentDecoded,
  percentEncoded,
  textOf,
  withBytesAppended,
} from './text-bytes.js';
export { TextForwarder } from './text-forwarder.js';
export { UnixListener } from './unix.js';
export type { CpuLimits } from './computing/cores.js';
export { type CpuMeter, type CpuSink, KERNEL_NS } from './computing/cpu-meter.js';
export type { WorkloadLink } from './net-view.js';
export { FIRST_INODE, tcpStateNumber } from './proc-net.js';
export type { ThreadStalls } from './control-group.js';
export type { AddedLoad, LoadListener, LoadPace, ReadOrder, Reshape, Subscribers, Surge } from './net-view.js';
export type { Action, Tracer, TracingPort } from './tracer.js';
export type { RequestEnd, WakeObserver } from './wake-observer.js';
