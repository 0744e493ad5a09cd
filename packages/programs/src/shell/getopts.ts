// The builtin getopts, POSIX XCU 4.

import type { BuiltinCall } from './builtins.js';

export function getopts({ state, argv, streams }: BuiltinCall): number {
  const [, letters = '', name = '', ...given] = argv;
  const words = given.length > 0 ? given : state.positional;
  const { variables } = state;
  const index = Number(variables.get('OPTIND')) || 1;
  const word = words[index - 1] ?? '';
  const answer = (option: string, wordsTaken: number, value?: string): number => {
    variables.set(name, option).set('OPTIND', String(index + wordsTaken));
    if (value === undefined) variables.delete('OPTARG');
    else variables.set('OPTARG', value);
    state.optionLetter = wordsTaken === 0 ? state.optionLetter + 1 : 1;
    return 0;
  };
  if (word === '--' || !/^-./.test(word)) {
    answer('?', Number(word === '--'));
    state.optionLetter = 1;
    return 1;
  }
  const letter = word.charAt(state.optionLetter);
  const rest = word.slice(state.optionLetter + 1);
  const wrong = (silent: string, complaint: string): number => {
    if (letters.startsWith(':')) return answer(silent, Number(rest === ''), letter);
    streams.stderr(`${complaint}\n`);
    return answer('?', Number(rest === ''));
  };
  if (letter === ':' || !letters.includes(letter)) return wrong('?', `Illegal option -${letter}`);
  if (!letters.includes(`${letter}:`)) return answer(letter, Number(rest === ''));
  if (rest !== '') return answer(letter, 1, rest);
  return words[index] === undefined ? wrong(':', `No arg for -${letter} option`) : answer(letter, 2, words[index]);
}
