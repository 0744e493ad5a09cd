export { csvFields, csvRecord, networkValue } from './docker-fields.js';
export { goDuration } from './go-duration.js';
export { isBelow } from './path.js';
export { type Site, cannotBeRebound, isSameOrigin } from './same-origin.js';
export { type ShellLine, joinShell, operands, sh } from './shell-line.js';
export { posixWord, shellWord, singleQuoted } from './shell-word.js';
export { shortList } from './short-list.js';
export { didYouMean, similar } from './similar.js';
export { type FlowValue, composeValue, yamlFlow } from './yaml-flow.js';
