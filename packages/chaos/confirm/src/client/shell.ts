// Runs the scenario's commands with the lab's own shell, curl and load.

import { EXIT, UserError } from '@netreel/errors';
import { lineWith } from '@netreel/host';
import { type LoadRecord, loadPrograms } from '@netreel/load';
import type { Program } from '@netreel/process';
import { basePrograms } from '@netreel/programs';
import { SCRIPT_LOG, type VersionName } from '@netreel/scenario';
import { MICROSECOND, SECOND, pausesIn } from '@netreel/sim';
import { type CommandResult, type CommandStep, type Workload, complaintsAbout } from '@netreel/world';
import type { Copy } from '../copy/copy.js';
import { CHECKOUT_PROGRAM, withCheckoutProgram } from '../upgrade.js';
import { dockerInCopy } from './docker.js';
import type { ClientMachine } from './machine.js';

const DONE = { exit: 0, stdout: '', stderr: '' };
/** The client's shell says this of a file that it lacks. */
const NO_FILE = /^(?:\/bin\/)?(?:sh|cat): .*(?:can't open|not found).*/m;
const TOO_LONG = { exit: -1, stdout: '', stderr: 'the step did not end within its limit' };

export class Shell {
  private readonly programs: ReadonlyMap<string, Program>;
  private readonly saved = new Map<string, string>();

  constructor(
    private readonly copy: Copy,
    private readonly machine: ClientMachine,
  ) {
    this.programs = new Map([
      ...basePrograms,
      ...loadPrograms,
      ['docker', machine.programOf((argv) => this.docker(argv.slice(1)))],
      [CHECKOUT_PROGRAM, machine.programOf(([, version]) => copy.checkOut(version as VersionName).then(() => DONE))],
    ]);
  }

  async run(step: CommandStep): Promise<CommandResult> {
    const { machine } = this;
    if (step.workload?.test) return this.repeatTests(step, step.workload);
    const endsAt = machine.now() + (step.withinNs ?? 0);
    let result = await this.once(step);
    while (complaintsAbout(step.expect, result).length > 0 && machine.now() + SECOND <= endsAt) {
      await machine.sleepUntil(machine.now() + SECOND);
      result = await this.once(step);
    }
    const lack = result.exit !== 0 && step.command.includes(SCRIPT_LOG) && NO_FILE.exec(result.stderr)?.[0];
    if (lack) throw new UserError(EXIT.wrong, `confirm runs drill.upgrade without the project's files: ${lack}`);
    if (step.save !== undefined) this.saved.set(step.save, result.stdout.replace(/\n+$/, ''));
    return result;
  }

  private once({ command, workload }: CommandStep): Promise<CommandResult> {
    const { machine } = this;
    const limitNs =
      this.copy.cell.scenario.stepLimitNs
      + (workload?.lastsNs ?? 0)
      + (workload?.readBackNs ?? workload?.finalReadsNs ?? 0);
    const line = lineWith(withCheckoutProgram(command), (name) => this.saved.get(name));
    return Promise.race([
      machine.run(this.programs, ['sh', '-c', line]),
      machine.sleepUntil(machine.now() + limitNs).then(() => TOO_LONG),
    ]);
  }

  /**
   * No real image has `load`. It runs here, and the commands that it starts run in the container.
   */
  private docker(words: readonly string[]): Promise<CommandResult> {
    const { copy, machine } = this;
    const [verb, container = '', ...argv] = words;
    if (verb !== 'exec' || argv[0] !== 'load') return dockerInCopy(copy, words);
    const exec = machine.programOf((line, { env }) =>
      dockerInCopy(copy, ['exec', ...[...env].map(([name, value]) => `--env=${name}=${value}`), container, ...line]),
    );
    return machine.run(new ContainerPrograms(exec), argv);
  }

  private async repeatTests(step: CommandStep, { test, lastsNs }: Workload): Promise<CommandResult> {
    const { machine } = this;
    const { service, intervalNs, timeoutNs } = test!;
    const [pause] = pausesIn(test!.pause);
    const beganAt = machine.now();
    const [sentAt, requests]: [number[], number[]] = [[], []];
    for (let at = beganAt; at < beganAt + lastsNs; at = Math.max(at + intervalNs, machine.now())) {
      if (pause && at >= beganAt + pause.afterNs) at = Math.max(at, beganAt + pause.afterNs + pause.forNs);
      await machine.sleepUntil(at);
      const { exit } = await this.once(step);
      sentAt.push(at);
      requests.push(exit === 0 ? Math.floor((machine.now() - at) / MICROSECOND) : -1);
    }
    const record: LoadRecord = {
      target: service,
      beganAt,
      intervalNs,
      timeoutNs,
      sentAt,
      requests,
      reasons: ['The tests fail'],
    };
    return { exit: 0, stdout: `${JSON.stringify(record)}\n`, stderr: '' };
  }
}

class ContainerPrograms extends Map<string, Program> {
  constructor(private readonly exec: Program) {
    super(loadPrograms);
  }

  override get(name: string): Program | undefined {
    return super.get(name) ?? this.exec;
  }
}
