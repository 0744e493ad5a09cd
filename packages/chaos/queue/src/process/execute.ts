// Executes one task in this process.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  LiveService,
  type Paths,
  type RunObserver,
  conductAndRecord,
  runAndRecord,
  testBed,
  withJournal,
  orderControl,
  bareCopy,
  manifestOf,
  redactionOf,
} from '@netreel/lab';
import { isKept, keepBundle } from '@netreel/protocol';
import type { CopyChanges } from '@netreel/runtime';
import { ScenarioData, readStoredScenario, scenarioOf } from '@netreel/scenario';
import { type PackedRun, packRun } from '@netreel/run-store';
import { HeldStart, type TrialBatch, type WorkerPool, executeBatch, fastPool } from '@netreel/trials';
import { type LabTask, type RunTask, sharesStart } from '../task.js';
import type { ProcessMessage, ProcessRequest, ProcessResults } from './request.js';

type Send = (message: ProcessMessage) => void;

/** Keeps a set-up between tasks, and ends with this process. */
let copyingPool: WorkerPool | undefined;
export const heldStart = new HeldStart();

export async function execute(request: ProcessRequest, send: Send): Promise<ProcessResults[keyof ProcessResults]> {
  const { task, files, filesFolder, paths, imagesHome = paths.home } = request;
  const store = join(imagesHome, 'images');
  if (paths.isScratch === true && process.env['NETREEL_IMAGE_STORE'] !== store) {
    process.env['NETREEL_IMAGE_STORE'] = store;
    await heldStart.release();
  }
  for (const digest of files) if (!isKept(digest)) keepBundle(digest, readFileSync(join(filesFolder, digest)));
  switch (task.kind) {
    case 'run':
      return executeRun(task, request, send);
    case 'trials':
      return sharesStart(task) ? executeInCopies(task.batch, send) : executeBatch(task.batch);
    case 'lab':
      return executeLab(task, request, send);
  }
}

function executeInCopies({ jobs }: TrialBatch, send: Send): Promise<ProcessResults['trials']> {
  const { scenario, files } = jobs[0]!;
  const pool = (copyingPool ??= fastPool(
    scenarioOf(new ScenarioData(scenario, files)).lab,
    (text) => send({ type: 'notice', text }),
    1,
  ));
  return Promise.all(jobs.map(async (job) => (await pool.run(job))!)).catch((error: Error) => {
    // The pool's worker has died. The code lets another attempt take the task.
    throw Object.assign(error, { code: 'ECHILD' });
  });
}

async function executeRun(
  { name, lab, text, mode, steps, start: hint, historyBytesMax }: RunTask,
  { paths, forStore, masksSecrets }: ProcessRequest,
  send: Send,
): Promise<ProcessResults['run']> {
  const notice = (line: string): void => send({ type: 'notice', text: line });
  const scenario = { ...readStoredScenario(name, text, lab), lab };
  let windows = 0;
  const observer: RunObserver = {
    notice,
    result: (result) => {
      if (steps) send({ type: 'step', result });
    },
    simulated: (count) => {
      windows = count;
    },
  };
  const record = mode === 'embedded' ? runAndRecord : conductAndRecord;
  const context = { paths, notice, historyBytesMax, ...(forStore ? { suffix: uniqueSuffix() } : {}) };
  const ran =
    hint !== undefined && mode === 'embedded'
      ? await heldStart.record(context, { scenario, text, hint }, observer)
      : { outcome: await heldStart.release().then(() => record(context, scenario, text, observer)) };
  if (!forStore) return { ...ran, windows };
  const { run } = ran.outcome;
  const changes = masksSecrets === true ? await maskingOf(paths, run, notice) : undefined;
  return { ...ran, windows, packed: await pack(paths, run, changes) };
}

/** Undefined for a run without secrets, which stays whole. */
function maskingOf(paths: Paths, run: string, notice: (text: string) => void): Promise<CopyChanges | undefined> {
  return withJournal(paths, {}, notice, async (journal) => {
    const redaction = await redactionOf(journal, run);
    const secrets = redaction.describe();
    if (secrets === undefined) return undefined;
    notice(`the stored copy has masked ${secrets}, and cannot be re-executed`);
    return bareCopy(await manifestOf(journal, run), redaction);
  });
}

/** Resolves when the lab is down: by a client's order, or by SIGTERM. */
async function executeLab(
  { name, lab, text, playsSteps, options }: LabTask,
  { paths, listen }: ProcessRequest,
  send: Send,
): Promise<ProcessResults['lab']> {
  const notice = (line: string): void => send({ type: 'notice', text: line });
  const scenario = {
    ...(playsSteps ? readStoredScenario(name, text, lab) : testBed(1, lab.seed)),
    lab,
    name: `${name.slice(0, 30)}${uniqueSuffix()}`,
  };
  const service = await LiveService.start(paths, scenario, text, { ...options, ...listen, console: true }, notice);
  process.on('SIGTERM', () => {
    void service.down();
  });
  for (const failure of service.state.steps?.failures ?? []) notice(`a step failed: ${failure}`);
  const status = await orderControl(service.state.control, { do: 'status' });
  send({ type: 'ready', run: service.state.run, console: status.console! });
  await service.end;
  await service.consoleDrained();
  const runs = await withJournal(paths, {}, notice, (journal) => journal.runs());
  return Promise.all(runs.map(({ run }) => pack(paths, run)));
}

const uniqueSuffix = (): string => `-${randomBytes(4).toString('hex')}`;

const pack = ({ home, runs }: Paths, run: string, changes?: CopyChanges): Promise<PackedRun> =>
  packRun(runs, run, join(home, `${run}.reel`), changes);
