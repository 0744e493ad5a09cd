// A check's detail is one line, so it quotes a step's output with escapes. A page has room for the output's own lines.

const QUOTATION = /(\bstd(?:out|err) should match .*?), was ("(?:[ !#-[\]-\u{10ffff}]|\\["\\bfnrt]|\\u[\da-f]{4})*")/gu;

/** The outputs that a detail quotes, and the detail without them. */
export function quotedOutputs(detail: string): { readonly rest: string; readonly outputs: readonly string[] } {
  const outputs: string[] = [];
  const rest = detail.replace(QUOTATION, (_, expected: string, quotation: string) => {
    outputs.push((JSON.parse(quotation) as string).replace(/\n$/, ''));
    return expected;
  });
  return { rest, outputs };
}
