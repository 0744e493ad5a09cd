// A recording's own checks are native code. Each check here leaves a file when it is loaded.

import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { type Outcome, UntrustedError, runAndRecord } from '@netreel/lab';
import { readScenarioFile } from '@netreel/scenario';
import { TestHome } from '../testing.js';
import { atCommand } from './replay/at.js';
import { type ForkOptions, forkCommand } from './replay/fork.js';
import { handToPath } from './replay/hand-over.js';
import { likelyCommand } from './drill/likely.js';
import { rerunCommand } from './replay/rerun.js';
import { exportCommand, importCommand } from './replay/transfer.js';
import { askAfter, isTrusted } from './trust.js';
import { verifyCommand } from './replay/verify.js';

const sender = new TestHome('sender');
const trace = join(sender.folder, 'loaded');
const reel = join(sender.folder, 'bug.reel');
const OWN_CHECKS = ['checks.js#fine', 'step 1: checks.js#fine', 'eventually checks.js#fine'];
const LEFT_OUT = ['unique-addresses', 'the checks in checks.js'];
let run: string;
let receiver: TestHome;

beforeAll(async () => {
  writeFileSync(
    join(sender.folder, 'checks.js'),
    `require('node:fs').writeFileSync(${JSON.stringify(trace)}, ''); exports.fine = () => undefined;`,
  );
  const file = join(sender.folder, 'own.yaml');
  writeFileSync(
    file,
    `hosts: 1
steps: [{ check: checks.js#fine }, { wait: 2s }]
always: [checks.js#fine, unique-addresses]
eventually: [checks.js#fine]`,
  );
  const { scenario, text } = readScenarioFile(file);
  const quiet = { result: () => undefined, notice: () => undefined };
  ({ run } = await runAndRecord({ paths: sender.paths, ...quiet }, scenario, text, quiet));
  await sender.run((context) => exportCommand(context, run, { reel }));
});
beforeEach(() => {
  receiver = new TestHome('receiver');
  rmSync(trace, { force: true });
});
afterEach(() => receiver.close());
afterAll(() => sender.close());

async function fork(home: TestHome, reference: string, options: Partial<ForkOptions> = {}) {
  const notices: string[] = [];
  const { text } = await home.run((context) =>
    forkCommand({ ...context, notice: (notice) => notices.push(notice) }, reference, {
      at: '1s',
      seed: 2,
      json: true,
      ...options,
    }),
  );
  const outcome = JSON.parse(text) as Outcome;
  return { ...outcome, names: outcome.checks.map(({ name }) => name), notices };
}

it("a fork of the user's own run has its checks", async () => {
  const { names, notices } = await fork(sender, run);
  expect([names, notices]).toEqual([expect.arrayContaining(OWN_CHECKS), []]);
});

it('a fork of a received file goes on without them, and is undecided', async () => {
  const { names, notices, checks, verdict } = await fork(receiver, reel, { add: ['check: checks.js#fine'] });
  expect([verdict, checks[1]!.undecided!.remedy]).toEqual(['failed', expect.stringContaining('--trust')]);
  expect([names, existsSync(trace)]).toEqual([LEFT_OUT, false]);
  expect(notices).toEqual([expect.stringMatching(/"checks.js".* are left out; --trust runs them/)]);
});

it('--trust runs them, for that command only', async () => {
  const trusted = await fork(receiver, reel, { trust: true });
  expect(trusted.names).toEqual(expect.arrayContaining(OWN_CHECKS));
  expect((await fork(receiver, trusted.run)).names).toEqual(LEFT_OUT);
});

it('a run stays untrusted when it is imported, forked or run again', async () => {
  await receiver.run((context) => importCommand(context, reel));
  const forked = await fork(receiver, run);
  await receiver.run((context) => rerunCommand(context, forked.run, {}));
  await fork(receiver, 'last');
  expect(existsSync(trace)).toBe(false);
});

it("a run stays untrusted when its file is copied among the user's own", async () => {
  mkdirSync(receiver.paths.runs, { recursive: true });
  copyFileSync(join(sender.paths.runs, `${run}.reel`), join(receiver.paths.runs, `${run}.reel`));
  await fork(receiver, run);
  expect(existsSync(trace)).toBe(false);
});

it('likely refuses, and so does --with for a release that would not ask', async () => {
  const refusal = { exit: 2, message: expect.stringContaining('add --trust') };
  const options = { moments: 1, futures: 1, check: 'checks.js#fine' };
  await expect(receiver.run((context) => likelyCommand(context, reel, options))).rejects.toMatchObject(refusal);
  const old = join(receiver.folder, 'old');
  mkdirSync(old);
  writeFileSync(join(old, 'package.json'), '{ "name": "netreel", "version": "0.1.0" }');
  writeFileSync(join(old, 'netreel'), '');
  const line = { name: 'console', reference: reel, rest: [], options: { trust: true } };
  await expect(
    receiver.run(async (context) => {
      await handToPath(context, line, old);
    }),
  ).rejects.toMatchObject({ exit: 2, message: expect.stringContaining('gets no commands') });
  expect(existsSync(trace)).toBe(false);
});

it('viewing and verifying run no check and need no trust', async () => {
  expect((await receiver.run((context) => verifyCommand(context, reel, {}))).status).toBe(0);
  expect((await receiver.run((context) => atCommand(context, reel, 'end', ['docker', 'ps'], {}))).status).toBe(0);
  expect(existsSync(trace)).toBe(false);
});

it.each([
  ['y\n', true],
  ['Yes\n', true],
  ['\n', false],
  ['no\n', false],
  ['', false],
])('the answer %j at a terminal gives %s', async (answer, isGiven) => {
  const terminal = () => Object.assign(new PassThrough(), { isTTY: true });
  const [stdin, stderr] = [terminal(), terminal()];
  const asked = isTrusted('the code', {}, { stdin, stderr });
  stdin.end(answer);
  expect([await asked, String(stderr.read())]).toEqual([isGiven, expect.stringMatching(/the code would run .*y\/N/)]);
});

it('a command that was refused goes on only after a yes at a terminal', async () => {
  const refusal = new UntrustedError('the programs');
  const answered = (answer: string) => {
    const [stdin, stderr] = [0, 1].map(() => Object.assign(new PassThrough(), { isTTY: true }));
    const asked = askAfter(refusal, { stdin: stdin!, stderr: stderr! });
    stdin!.end(answer);
    return asked;
  };
  await expect(answered('y\n')).resolves.toBeUndefined();
  await expect(answered('n\n')).rejects.toBe(refusal);
});
