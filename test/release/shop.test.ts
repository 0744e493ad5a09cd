// The shop as its own page and docs/replay/debugging.md walk through it: a partition makes a customer pay twice,
// the debugger shows why, and the idempotent program does not. Each test continues where the one before it ended.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { freePort } from '../../packages/io/runtime/src/servers.js';
import { blocksOf } from '../support/markdown.js';
import { terminal } from '../support/terminal.js';
import { ROOT } from '../support/command.js';

const PAGE = 'examples/shop/README.md';
const DEBUGGING = 'docs/replay/debugging.md';
const TWICE = '50 orders at 100 cents, 5100 cents charged';
const ONCE = '50 orders at 100 cents, 5000 cents charged';

const { folder, type } = terminal();
const shop = join(folder, 'examples/shop');

beforeAll(() => {
  cpSync(join(ROOT, 'examples/shop'), shop, { recursive: true, filter: (path) => !path.includes('node_modules') });
});

const linesOf = (block: string): string[] =>
  block
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(/ +#.*/, ''));
const typed = new Set<string>();

/** Types the lines that no earlier page had, and prints `exit N` after each. */
function typeNew(blocks: readonly string[], replaced: Readonly<Record<string, string>> = {}): Promise<string> {
  const lines = [...new Set(blocks.flatMap(linesOf))].filter((line) => !typed.has(line));
  for (const line of lines) typed.add(line);
  // Optimising compilers cost more than so short a run gains.
  return type(
    [
      'set +e',
      'export npm_config_prefer_offline=true npm_config_audit=false',
      ...lines.map((line) => `${line.replace(/^netreel/, 'node --liftoff-only --no-opt netreel')}; echo "exit $?"`),
    ].join('\n'),
    replaced,
  );
}

const statusesOf = (output: string): number[] => [...output.matchAll(/^exit (\d+)$/gm)].map(([, n]) => Number(n));

const [RUN, SEARCH, ...EXPLAIN] = blocksOf(PAGE, 'sh');

it('its page: the shop passes without faults', async () => {
  const output = await typeNew([RUN!]);
  expect([statusesOf(output), output]).toEqual([[0, 0], expect.stringContaining(ONCE)]);
});

it('its page: the search finds the second payment', async () => {
  expect(await typeNew([SEARCH!])).toMatch(new RegExp(`${TWICE}[^]*partition:[^]*exit 1`));
});

// why-lost re-executes the run without the flow cache, and fails if the history differs.
it('its page: the answer to a COMMIT is lost', async () => {
  const output = await typeNew(EXPLAIN);
  expect(statusesOf(output)).toEqual([1, 0]);
  expect(output).toMatch(new RegExp(`${TWICE}[^]*\\.5432 > .* length 18[^]*lost, on the wire to host2`));
});

/** Types the commands of a transcript into `node inspect`, each once the output that precedes it has come. */
async function inspect(port: number, transcript: string): Promise<void> {
  const client = spawn(process.execPath, ['inspect', `127.0.0.1:${port}`], { cwd: folder });
  const closed = once(client, 'close');
  let output = '';
  for (const pipe of [client.stdout, client.stderr])
    pipe.on('data', (bytes: Buffer) => {
      // Only the place counts, whether a step or a breakpoint led there.
      output = `${output}${String(bytes)}`.replace('step in ', 'break in ');
    });
  try {
    for (const line of transcript.trimEnd().split('\n').slice(1)) {
      if (line.startsWith('debug> ')) {
        await until(() => output.includes('debug> '));
        output = '';
        client.stdin.write(`${line.slice('debug> '.length)}\n`);
      } else await until(() => output.includes(line)).catch(() => expect(output).toContain(line));
    }
  } finally {
    client.kill();
    await closed;
  }
}

async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await isDone()); tries++) {
    if (tries === 3_000) throw new Error('it did not happen');
    await setTimeout(50);
  }
}

it('docs/replay/debugging.md: the debugger stops between the two payments', async () => {
  const port = await freePort();
  const blocks = blocksOf(DEBUGGING, 'sh').filter((block) => block.includes('netreel debug'));
  const session = typeNew(blocks, { '--at 25s': `--at 25s --port ${port}` });
  await until(() =>
    fetch(`http://127.0.0.1:${port}/json`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  await inspect(
    port,
    blocksOf(DEBUGGING, 'text').find((block) => block.startsWith('$ node inspect'))!,
  );
  const output = await session;
  expect(statusesOf(output)).toEqual([0, 0]);
  expect(output).toMatch(/order 4, attempt 1: Query read timeout[^]*Debugger listening on ws:/);
});

it('docs/replay/debugging.md: a live lab accepts a debugger', async () => {
  const block = blocksOf(DEBUGGING, 'sh').find((each) => each.includes('netreel up'))!;
  expect(await type(`${block}./netreel down`, { '--inspect': '--inspect 0' })).toContain('Debugger listening on ws:');
});

it('charges once with the idempotent program', async () => {
  const file = join(shop, 'once.yaml');
  const scenario = readFileSync(join(shop, 'paid-twice.yaml'), 'utf8');
  writeFileSync(file, scenario.replace('payments: payments.js', 'payments: payments-once.js'));
  expect(await typeNew([`netreel run ${file}`])).toContain(ONCE);
});
