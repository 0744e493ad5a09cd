// Which test is running, as far as its runner tells: what names the recording, and the command that brings it back.

import { basename, relative } from 'node:path';
import { literalPattern, shellWord } from '@netreel/text';

export interface RunningTest {
  /** Of the file and the test, where they are known. */
  readonly name: string;
  /** The command that runs this test again. */
  readonly command: string;
}

interface ExpectState {
  readonly testPath?: string;
  readonly currentTestName?: string;
}

/** Both keep the state of `expect` where other copies of their libraries find it. */
function stateOfExpect(): ExpectState {
  const known = globalThis as { readonly [key: symbol]: unknown; readonly expect?: unknown };
  const expects = [known[Symbol.for('expect-global')], known.expect] as (
    | { getState?: () => ExpectState }
    | undefined
  )[];
  for (const expect of expects) {
    const state = expect?.getState?.();
    if (state?.testPath !== undefined) return state;
  }
  return (known[Symbol.for('$$jest-matchers-object')] as { state?: ExpectState } | undefined)?.state ?? {};
}

/** Between a suite and its tests, Vitest's `-t` looks for ` > ` from version 5 on, and for a blank before. */
const forAnyVitest = (pattern: string): string => pattern.replaceAll(' > ', ' (> )?');

/** The test that runs now. Its name is known inside of it, and not in hooks before the first one. */
export function runningTest(environment: NodeJS.ProcessEnv = process.env): RunningTest {
  const { testPath, currentTestName: test = '' } = stateOfExpect();
  const script = testPath ?? process.argv[1] ?? '';
  const file = script === '' ? '' : relative(process.cwd(), script);
  const literal = literalPattern(test);
  const pattern = environment['VITEST'] === undefined ? literal : forAnyVitest(literal);
  const only = test === '' ? [] : ['-t', shellWord(pattern)];
  const runner =
    environment['VITEST'] !== undefined
      ? ['npx', 'vitest', 'run']
      : environment['JEST_WORKER_ID'] !== undefined
        ? ['npx', 'jest']
        : environment['NODE_TEST_CONTEXT'] !== undefined
          ? ['node', '--test']
          : ['node'];
  return {
    name: test === '' ? basename(file).replace(/\.\w+$/, '') : test,
    command: [...runner, ...(file === '' ? [] : [shellWord(file)]), ...only].join(' '),
  };
}
