// Generated scenarios have equal verdicts and figures as files and through the library, whose runs verify.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathsOf, runAndRecord, verifyRun, withRun } from '@netreel/lab';
import { CheckFailed, type HeldFault, type Lab, type Measurement, startLab } from '@netreel/library';
import { hasOperations, readScenario } from '@netreel/scenario';
import { Underlay } from '@netreel/sim';
import { conclusionOf } from '@netreel/views';
import { LACKING } from '../../../packages/interfaces/library/src/lacking-keys.js';
import { temporaryFolder } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { runnableScenario } from './runnable-scenario.js';

// oxlint-disable-next-line typescript/no-explicit-any -- the generator draws any key with any value
type Keys = Record<string, any>;

/** The first seed sends tens of thousands of requests. */
const FIRST_SEED = Number(process.env['NETREEL_FUZZ_SEED'] ?? (IS_EXHAUSTIVE ? 1 : 2));
const COUNT = Number(process.env['NETREEL_FUZZ_INPUTS'] ?? (IS_EXHAUSTIVE ? 300 : 14));
const SEEDS = Array.from({ length: COUNT }, (_, index) => FIRST_SEED + index);
const PAUSE_MS = 100;
const NANOSECOND_MS = 1e-6;

const folder = temporaryFolder();
const home = join(folder, 'home');
const paths = pathsOf(folder, { NETREEL_HOME: home });
const ignore = () => undefined;

beforeEach(() => {
  process.env['NETREEL_HOME'] = home;
  jest.spyOn(process, 'emitWarning').mockImplementation();
});
afterEach(() => rmSync(paths.runs, { recursive: true, force: true }));

const only = (keys: Keys, isKept: (key: string) => boolean): Keys =>
  Object.fromEntries(Object.entries(keys).filter(([key]) => isKept(key)));
const hostOf = (step: Keys) => Object.keys(step).find((key) => /^(host\d|router)$/.test(key));

/**
 * The part of a scenario that a test can say too. A file with measures has two defaults, which are written out. The
 * last wait lets connections close, since a file's run goes on for one more hop. The test's pauses are looks at the
 * lab, so both end with a command that judges the faults.
 */
function commonPart({ steps, measure, ...keys }: Keys): Keys {
  const kept = steps.flatMap((step: Keys) => {
    const action = hostOf(step) ?? ['fault', 'lift', 'wait', 'workload'].find((key) => key in step);
    const { workload, fault, lift } = step;
    if (action === undefined || workload?.script !== undefined) return [];
    // A test cannot have two faults of one name in force.
    if (fault ?? lift) return fault ? { fault: only(fault, (key) => key !== 'id') } : { lift: 'all' };
    if (workload === undefined) return only(step, (key) => key === action || key === 'save' || key === 'resets');
    const hasPace = !hasOperations(workload) && workload.clients === undefined && workload.to !== undefined;
    return { workload: { ...(hasPace && { arrivals: 'even' }), ...workload } };
  });
  const common = {
    'instant-pulls': true,
    ...only(keys, (key) => !(key in LACKING) && key !== 'images'),
    'steps': [...kept, { router: 'true' }, { wait: '5s' }],
  };
  // A measure may name a step that is left out.
  const figure = only(measure?.figure ?? {}, (key) => !(`measure.${key}` in LACKING));
  const measures = [{ ...measure, figure }, only(measure ?? {}, (name) => name === 'answers')];
  return measures.map((each) => ({ ...common, measure: each })).find(isValid) ?? common;
}

function isValid(scenario: Keys): boolean {
  try {
    return readScenario('case.yaml', JSON.stringify(scenario)) !== undefined;
  } catch {
    return false;
  }
}

const valuesOf = (measures: readonly Measurement[] = []) =>
  measures.map(({ name, value, series }) => ({
    name,
    value,
    series: series?.map(([at, each]) => [at.toFixed(3), each]),
  }));

/**
 * A test's checked workloads settle right after their work, and its swarm forms without pauses. That moves the lab's
 * other traffic, so only the requests of workloads are comparable then.
 */
function comparable({ steps, swarm, measure }: Keys, measures: ReturnType<typeof valuesOf>) {
  const isMoved = swarm !== undefined || steps.some(({ workload }: Keys) => workload && hasOperations(workload));
  return measures.filter(({ name }) => !isMoved || measure[name].workload !== undefined);
}

async function asFile(written: Keys) {
  const text = JSON.stringify(written);
  const scenario = readScenario('case.yaml', text);
  const exits: number[] = [];
  const {
    checks,
    measures,
    workloads = [],
  } = await runAndRecord({ paths, notice: ignore }, scenario, text, {
    result: ({ step, index, exit }) => {
      const isOwn = index >= scenario.steps.length - written['steps'].length;
      if (isOwn && step.kind === 'command' && step.workload === undefined) exits.push(exit);
    },
    notice: ignore,
  });
  const plain = written['steps'].flatMap(({ workload }: Keys) =>
    workload && !hasOperations(workload) ? workload.name : [],
  );
  return {
    state: conclusionOf(checks).state,
    exits,
    workloads: Object.fromEntries(workloads.flatMap((each) => (plain.includes(each.name) ? [[each.name, each]] : []))),
    measures: comparable(written, valuesOf(measures)),
    hopMs: Underlay.of(scenario.lab).lookaheadNs * NANOSECOND_MS,
  };
}

/** Takes the steps with the pauses that a scenario has between them. */
class Test {
  readonly exits: number[] = [];
  readonly errors: Error[] = [];
  readonly workloads: Keys = {};
  readonly background: Promise<unknown>[] = [];
  private readonly saved = new Map<string, string>();
  private readonly faults: Promise<HeldFault>[] = [];
  private hasCommands = false;
  private mayCalibrate = false;
  private freeAt = 0;

  constructor(
    private readonly lab: Lab,
    private readonly hopMs: number,
    private readonly measures: Keys,
  ) {}

  readonly note = (error: unknown): undefined => {
    if (!(error instanceof CheckFailed)) throw error;
    this.errors.push(error);
  };

  async take(step: Keys): Promise<void> {
    const { lab } = this;
    // Unlike `wait`, a check is no step, and does not wait for calibrations.
    if (this.freeAt > lab.now) await lab.check(ignore, { within: this.freeAt - lab.now });
    this.freeAt = (await this.act(step)) + PAUSE_MS;
  }

  /** Returns the moment from which the pause counts. */
  private async act(step: Keys): Promise<number> {
    const { lab } = this;
    const host = hostOf(step);
    if (host !== undefined) {
      const line = step[host].replace(/\$\{(\w+)\}/g, (_: string, name: string) => this.saved.get(name));
      const result = await lab
        .host(host)
        .try(line, { resets: step['resets'] && [step['resets']].flat() })
        .catch(this.note);
      this.saved.set(step['save'], result?.stdout.trim() ?? '');
      this.exits.push(result?.exit ?? 0);
      return (result?.at ?? lab.now) - NANOSECOND_MS;
    }
    if (step['workload'] !== undefined) this.start(step['workload']);
    else if (step['wait'] !== undefined) await lab.wait(step['wait']);
    else {
      const ordered = step['fault'] ? lab.fault(step['fault']) : this.liftAll();
      if (step['fault']) this.faults.push(ordered as Promise<HeldFault>);
      this.background.push(ordered);
      // A scenario goes on while a test command holds its fault back, but not while clients calibrate.
      const before = lab.now;
      if (!this.hasCommands) await ordered;
      else if (this.mayCalibrate && step['fault']) await lab.wait(0);
      if (lab.now > before) return lab.now - this.hopMs - NANOSECOND_MS;
    }
    return lab.now;
  }

  private start(workload: Keys): void {
    const { name } = workload;
    this.hasCommands ||= 'commands' in workload || 'timeline' in workload;
    this.mayCalibrate ||= hasOperations(workload);
    const isMeasured = JSON.stringify(this.measures).includes(`"${name}"`) && !this.hasCommands;
    const options = { ...workload, ...(isMeasured && { availability: { atLeast: '0%' } }) };
    this.background.push(
      this.lab.workload(options as never).then((figures) => {
        if (!Array.isArray(figures)) this.workloads[name] = figures;
      }, this.note),
    );
  }

  private async liftAll(): Promise<void> {
    await Promise.all((await Promise.all(this.faults)).map((each) => each.lift()));
  }
}

async function asTest(written: Keys, hopMs: number) {
  const { steps, measure = {}, ...options } = written;
  const lab = await startLab(options);
  const test = new Test(lab, hopMs, measure);
  await lab.check(ignore, { within: Math.max(0, PAUSE_MS - hopMs) });
  const firstWorkload = steps.findIndex((step: Keys) => 'workload' in step);
  for (const [place, step] of steps.entries()) {
    await test.take(step);
    if (place >= firstWorkload || test.exits.at(-1) === 0) continue;
    // A failed set-up ends a file's run.
    await lab.end();
    return { state: 'failed', exits: test.exits, workloads: {}, measures: [], errors: [] };
  }
  await Promise.all(test.background);
  const unbounded = Object.entries<Keys>(measure).map(([name, keys]) => [
    name,
    only(keys, (key) => !key.startsWith('at-')),
  ]);
  const measures = await lab.measure(Object.fromEntries(unbounded));
  await lab.measure(measure).catch(test.note);
  await lab.end().catch(test.note);
  const { difference } = await withRun(paths, {}, lab.run, ignore, (journal) => verifyRun(journal, lab.run));
  expect(difference).toBeUndefined();
  const { exits, errors, workloads } = test;
  const hasFailed =
    exits.some((exit) => exit !== 0) || errors.some(({ message }) => !message.includes('undecided, since'));
  return {
    state: hasFailed ? 'failed' : errors.length > 0 ? 'undecided' : 'passed',
    exits,
    workloads,
    measures: comparable(written, valuesOf(measures)),
    errors,
  };
}

it.each(SEEDS)('seed %i', async (seed) => {
  const written = commonPart(runnableScenario(seed));
  const { hopMs, workloads, ...ofFile } = await asFile(written);
  const { errors, ...ofTest } = await asTest(written, hopMs);
  // A workload that has thrown has returned no figures.
  const returned = only(workloads, (name) => !errors.some(({ message }) => message.split('\n')[0]!.includes(name)));
  try {
    expect(ofTest).toEqual({ ...ofFile, workloads: returned });
  } catch (error) {
    throw new Error([(error as Error).message, JSON.stringify(written), ...errors.map(String)].join('\n'), {
      cause: error,
    });
  }
});
