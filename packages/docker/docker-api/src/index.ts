export type { ApiRequest, ApiAnswer, OutputChunk } from './http.js';
export { PatientCall } from './call.js';
export { NOTHING_MORE } from './answer.js';
export type { CallListener, EngineDoor, OpenedCall } from './door.js';
export { FRAME_HEAD_BYTES, answerBody, documentOf, encodeFrame, isBare, outputBytes,
  statusOfFlaw } from './message/body.js';
export { bodyLimit, isArchive, isHijack } from './message/transport.js';
export type { BodyFlaw } from './message/body.js';
export { type HijackOpening, HijackReader } from './message/hijack.js';
export { readTarget } from './message/target.js';
export type { Target } from './message/target.js';
export { PING_HEADERS, engineHeaders } from './message/versions.js';
export type { AnswerHead, ApiCall, CallInput } from './call.js';
export { DockerApi } from './docker-api.js';
export { readAnswer } from './read.js';
export { unixSeconds } from './time.js';
export { LogCutter, chosenLines, linesSoFar } from './container/log-lines.js';
export type { LogLine, LogWish } from './container/log-lines.js';
export { containerRequest } from './container/request.js';
// Archives are bodies of requests and answers; clients write and read them too.
export { archiveBytes, bytesOf, fromBase64, readArchive, textOf, writeArchive,
  type ArchiveEntry } from '@netreel/engine';
export { STAND_IN_LABEL } from '@netreel/engine';
