import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommanderError } from 'commander';
import type { CommandContext } from '../command/context.js';
import { programOf } from './program.js';

const { commands } = programOf({} as CommandContext);

async function call(...words: string[]): Promise<{ text: string; isError: boolean }> {
  let text = '';
  const write = (more: string): void => {
    text += more;
  };
  const isError = await programOf({ out: write, err: write } as CommandContext)
    .parseAsync(words, { from: 'user' })
    .then(
      () => false,
      ({ exitCode }: CommanderError) => exitCode !== 0,
    );
  return { text, isError };
}

const listedIn = (text: string): string[] => [...(text.match(/(?<=^ {2})[a-z][a-z-]*/gm) ?? [])].sort();

it.each(['--help', 'help'])('%s lists the main commands, and leads to the others', async (word) => {
  const { text, isError } = await call(word);
  expect(isError).toBe(false);
  expect(listedIn(text).join(' ')).toBe(
    'at console docker doctor down drill env explore fault init log reach record run trace up verify',
  );
  expect(text).toContain('help --all');
});

it('both lists, the README and the manual have the same four groups', async () => {
  const groupsIn = async (...words: string[]) => (await call(...words)).text.match(/^(?!Options)\w.*(?=:$)/gm)!;
  const groups = await groupsIn('--help');
  expect(groups).toHaveLength(4);
  expect(await groupsIn('help', '--all')).toEqual([...groups, 'Other']);
  for (const page of ['README.md', 'docs/README.md']) {
    const headings = readFileSync(join(__dirname, '../../../../..', page), 'utf8').match(/(?<=^## ).*/gm)!;
    expect(headings.slice(0, 4)).toEqual(groups);
  }
});

it('drill --help has every option under a heading', async () => {
  const { text } = await call('drill', '--help');
  expect(text).toMatch(/\nChoose the tests:\n {2}--quick/);
  expect(text).toMatch(/\nOptions:\n {2}-h, --help.*\n$/);
});

it('help --all lists every command', async () => {
  const { text } = await call('help', '--all');
  expect(listedIn(text)).toEqual(commands.map((command) => command.name()).sort());
});

it.each([
  ['export', '--pcapng'],
  ['image', 'pull'],
  ['fault add', '--loss'],
  ['docker host1 ps', 'Usage: netreel docker'],
  ['help', '--all'],
])('help %s describes that command', async (line, part) => {
  expect(await call('help', ...line.split(' '))).toEqual({ isError: false, text: expect.stringContaining(part) });
});

it('help refuses an unknown command', async () => {
  expect(await call('help', 'nosuch')).toEqual({ isError: true, text: expect.stringContaining("'nosuch'") });
});

it('suggests a command that the short list leaves out', async () => {
  expect((await call('exprot')).text).toContain('Did you mean export?');
});

it('every command that takes a run takes --store', () => {
  const readers = commands.filter((command) => command.registeredArguments.some((each) => each.name() === 'run'));
  const lacking = readers.filter(({ options }) => !options.some(({ long }) => long === '--store'));
  expect(readers.map((command) => command.name())).toContain('export');
  expect(lacking.map((command) => command.name())).toEqual([]);
});
