// YAML by the library, behind limits: it goes down into nested values by recursion and keeps an object for each of
// them, so what is nested too deeply or has too many is refused while its words are read.

import { Composer, type CST, type Document, Lexer, LineCounter, Parser, type DocumentOptions, type ParseOptions,
  type SchemaOptions } from 'yaml';

export const YAML_DEPTH_MAX = 100;
export const YAML_VALUES_MAX = 500_000;

/** Why a text was not read any further, and where. */
export interface YamlExcess {
  readonly offset: number;
  readonly problem: string;
}

export interface YamlText {
  readonly documents: readonly Document[];
  readonly lines: LineCounter;
}

/** The lexer puts this before each word. */
const WORD = '\u001f';

/** `valuesMax`: fewer where each key is compared with all others of its mapping. */
export function readYaml(text: string, options: ParseOptions & DocumentOptions & SchemaOptions,
  valuesMax = YAML_VALUES_MAX): YamlText | YamlExcess {
  const lines = new LineCounter();
  lines.addNewLine(0);
  const parser = new Parser(lines.addNewLine);
  const tokens: CST.Token[] = [];
  let values = 0;
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    if (lexeme === WORD && ++values > valuesMax) {
      return { offset: parser.offset, problem: `more than ${valuesMax} keys and values` };
    }
    // The document itself is one of them.
    if (parser.stack.length > YAML_DEPTH_MAX + 1) {
      return { offset: parser.offset, problem: `nested deeper than ${YAML_DEPTH_MAX} levels` };
    }
  }
  for (const token of parser.end()) tokens.push(token);
  const documents = [...new Composer(options).compose(tokens, true, text.length)];
  return { documents, lines };
}
