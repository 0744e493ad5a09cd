// Types docs/start/networks.md. Each command continues in the lab of the one before it.

import { blocksOf, transcriptOf } from '../../support/markdown.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { expectShown } from './shown.js';

const PAGE = 'docs/start/networks.md';
const { type } = warmTerminal();
const [up, down, ...untyped] = blocksOf(PAGE, 'sh');

beforeAll(() => type(up!));

it.each(transcriptOf(PAGE))('%s prints what the page shows', async (command, shown) => {
  const output = await type(`${command} || echo "exit status $?"`);
  const isMeantToFail = /✗|bad address|100% packet loss/.test(shown);
  expectShown(output, isMeantToFail ? `${shown}\nexit status 1` : shown);
  expect(output.includes('exit status')).toBe(isMeantToFail);
});

it('ends the lab, and has no further commands', async () => {
  await type(down!);
  expect(untyped).toEqual([]);
});
