export type {
  Program, Sys, Signal, ProcessSpec, ProcessIo, ProcessOrigin, ProcessTable, FileTree, FileStat, NetControl, NetView,
  MemoryGroup, ProgramMark, RunOptions, Child, ServiceControl, TextSource, ProcessRow, TerminalView,
} from './contract.js';
export type { ProcessPort } from './process-port.js';
export type { RealNews, RealProgram, WantedProgram } from './real-programs.js';
export type { NodejsRuntime } from './nodejs-runtime.js';
export { queryRecords, resolve, reverseLookUp, reverseName } from './dns/resolver.js';
export { readResolvConf } from './dns/resolv-conf.js';
export { bytesOf, textOf } from './program/stream/text-bytes.js';
export { plainCommand, syntaxFlaw, variablesOf } from './shell/survey.js';
export type { LineVariables, PlainWord, SyntaxFlaw } from './shell/survey.js';
export { matchingFiles } from './shell/glob.js';
export { MemoryTree } from './memory-tree.js';
export { Processes } from './processes.js';
export { compileFilter } from './program/tcpdump/filter.js';
export type { FrameFilter } from './program/tcpdump/filter.js';
export { catalogue, hasProgram, packages } from './catalogue.js';
export { DEFAULT_SEARCH_PATH, canRun, executableText, locate } from './loader.js';
export { ProgramFailure } from './failure.js';
export { REASONS, serveRequests, wantsToStay } from './program/http/server.js';
export { serve } from './program/service/serve.js';
export { connectTo, receiveSome, sendAll } from './program/stream/stream.js';
export { APK, APT } from './program/package/installed.js';
export { absolutePath, followedPath } from './files.js';
export { mayWriteAnywhere } from './unprivileged-files.js';
export { EmbeddedDns } from './dns/embedded-dns.js';
export type { EmbeddedDnsOptions, NameSource, NameTrouble } from './dns/embedded-dns.js';
export { DnsServer } from './dns/dns-server.js';
export type { DnsServerOptions } from './dns/dns-server.js';
export type { ListenerPort } from './dns/listener.js';
export { signalNumber } from './signals.js';
export { tcpProxy, udpProxy } from './program/stream/proxy.js';
export type { ProxyTarget } from './program/stream/proxy.js';
export { whoami } from './program/stream/whoami.js';
export { PERCENTILES, describeFailures, describeLoad, loadWithin, summarise, worstSecond,
  writeShare } from './program/load/record.js';
export type { LoadRecord, Percentile } from './program/load/record.js';
export { httpDate } from './calendar.js';
export { Pipe } from './pipe.js';
export type { UnixListener } from './unix.js';
export type { Confines, StandInContext } from './confines.js';
export type { ResourceLimit } from './resource-limits.js';
