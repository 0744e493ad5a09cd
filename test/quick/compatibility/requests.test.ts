// The library has every option of the commands that it stands for, but those that are listed here.

import { type CommandContext, programOf } from '@netreel/cli';
import { EXPLORE_READERS } from '../../../packages/interfaces/library/src/explore/explore.js';
import { RERUN_READERS } from '../../../packages/interfaces/library/src/rerun.js';
import { RUN_READERS } from '../../../packages/interfaces/library/src/run-options.js';

/** By flag: why the library lacks it. */
const LACKING = {
  '--json': 'it only prints; the library returns the result',
  '--in-docker': "it moves the command's whole process into a container, which a test's process cannot do",
  '--no-in-docker': 'the library never moves into a container',
};

const RENAMED: Readonly<Record<string, string>> = { var: 'vars', first: 'stopAtFirst', guidance: 'strategy' };

describe.each([
  ['run', RUN_READERS.runScenarios, []],
  ['explore', EXPLORE_READERS, ['lab', 'explore']],
  ['rerun', RERUN_READERS, []],
])('%s', (name, readers, ofFunctions) => {
  const { options } = programOf({} as CommandContext).commands.find((each) => each.name() === name)!;
  const keyOf = (option: (typeof options)[number]): string => RENAMED[option.attributeName()] ?? option.attributeName();

  it('has no flag that the library lacks without a reason', () => {
    const lacking = options.filter((option) => !(keyOf(option) in readers));
    expect(lacking.map(({ long }) => long).sort()).toEqual(Object.keys(LACKING).sort());
  });

  it("has a flag for each of the library's options, but those for a function", () => {
    expect(Object.keys(readers).filter((key) => !options.map(keyOf).includes(key))).toEqual(ofFunctions);
  });
});
