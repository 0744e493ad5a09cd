/** For a regular expression that people read, or that Netreel matches itself. `RegExp.escape` writes `a` as `\x61`. */
export const literalPattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
