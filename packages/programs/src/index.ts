export { askServers } from './dns/asking.js';
export { resolve, reverseLookUp, reverseName } from './dns/resolver.js';
export { nameInHosts, readResolvConf } from './dns/resolv-conf.js';
export { plainCommand, syntaxFlaw, variablesOf } from './shell/survey.js';
export type { LineVariables, PlainWord, SyntaxFlaw } from './shell/survey.js';
export { matchingFiles } from './shell/glob.js';
export { compileFilter } from './program/tcpdump/filter.js';
export type { FrameFilter } from './program/tcpdump/filter.js';
export { basePrograms, catalogueOf, packages } from './catalogue.js';
export { REASONS, serveRequests, wantsToStay } from './program/http/server.js';
export { serve } from './program/service/serve.js';
export { connectTo, receiveSome, sendAll } from './program/stream/stream.js';
export { APK, APT } from './program/package/installed.js';
export { EmbeddedDns } from './dns/embedded-dns.js';
export type { EmbeddedDnsOptions, NameSource, NameTrouble } from './dns/embedded-dns.js';
export { DnsServer } from './dns/dns-server.js';
export type { DnsServerOptions } from './dns/dns-server.js';
export type { ListenerPort } from './dns/listener.js';
export { tcpProxy, udpProxy } from './program/stream/proxy.js';
export type { ProxyTarget } from './program/stream/proxy.js';
export { whoami } from './program/stream/whoami.js';
export { PERCENTILES, describeFailures, describeLoad, loadWithin, summarise, worstSecond,
  writeShare } from './program/load/record.js';
export type { LoadRecord, Percentile } from './program/load/record.js';
export { formEncoded } from './program/load/http/fill.js';
export { type AnswerPattern, PLACEHOLDER, type RequestPlan, type RequestTemplate, type SessionPlan, type ValuePlace,
  type ValueSource, type VisitPlan } from './program/load/http/plan.js';
export { pageFields } from './program/load/http/page-fields.js';
export { type ClientsPlan, OPERATION_PLACEHOLDERS, type OperationPlan, type Transport,
  usesPlaceholder } from './program/load/clients/plan.js';
export type { Reply } from './program/load/clients/answer.js';
export { runClients } from './program/load/clients/clients.js';
export type { ClientRuntime } from './program/load/clients/runtime.js';
export type { LookUp } from './dns/resolver.js';
export { Nesting, TOO_DEEP } from './nesting.js';
export { fromBase64, toBase64 } from './program/bytes/base64.js';
export { passwordKey, sha1, sha256, sha512 } from './program/bytes/hash.js';
export { makeFolders } from './program/files/tree.js';
export { AnswerReader } from './program/http/answer.js';
export { HEAD_MAX, type HttpReply, type HttpRequest, contentType, entityTag, pathOfTarget, readHead,
  written } from './program/http/server.js';
export { type Connection, type ConnectionService, Connections, type Talk } from './program/stream/connections.js';
export { logTime } from './program/stream/log-time.js';
export { substituted } from './program/text/envsubst.js';
export { searching } from './program/text/pattern.js';
export { errorText } from './usage.js';
export { LATE } from './program/load/reasons.js';
