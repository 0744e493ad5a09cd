export { NO_BASE64_DIGIT, bytesOfDigits } from './base64.js';
export { DAY_SECONDS, civilTime, dayNumber, daysOfMonth } from './calendar.js';
export { counted } from './counted.js';
export { csvFields, csvRecord, networkValue } from './docker-fields.js';
export { goDuration } from './go-duration.js';
export { isPlainObject, parseJson } from './json.js';
export { literalPattern } from './literal-pattern.js';
export { isBelow } from './path.js';
export { type Site, cannotBeRebound, isSameOrigin } from './same-origin.js';
export { type ShellLine, joinShell, operands, sh } from './shell-line.js';
export { posixWord, shellWord, singleQuoted } from './shell-word.js';
export { choices, shortList } from './short-list.js';
export { didYouMean, similar } from './similar.js';
export {
  type Spelled,
  isRamp,
  plainSpelling,
  quantitiesIn,
  rangeEnds,
  readBandwidth,
  readDuration,
  readRate,
  readShare,
  readSize,
  readWhole,
} from './spelling.js';
export { isPasswordParameter, splitUrl } from './url-parts.js';
export { URL_PASSWORDS, maskUrlPasswords } from './url-passwords.js';
export { visible } from './visible.js';
export { wrapWords } from './wrap-words.js';
export { type FlowValue, composeValue, yamlFlow } from './yaml-flow.js';
