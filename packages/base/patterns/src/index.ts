// What people write to match text: globs, regular expressions, and how the tools read them.

export { type Effort, Steps } from './effort.js';
export { Expression, type Match, posixExpression } from './expression/expression.js';
export { Glob } from './glob.js';
export type { PatternFlaw } from './expression/tree.js';
export { goExpression } from './go/expression.js';
export { BAD_PATTERN, FileMatch } from './go/file-match.js';
export { readIgnore } from './go/ignore.js';
export { type JavaScriptExpression, javascriptExpression, unlessGivenUp } from './javascript/expression.js';
export { DOCKER_HUB, isValidReference, splitImageReference, splitRegistry } from './image-reference.js';
