// One step of a scenario: a host's name with a command, or a word that says what else is done.

import { flawOfLine } from '@netreel/host';
import type { ClientsPlan } from '@netreel/load';
import { choices, didYouMean } from '@netreel/text';
import { type CommandStep, type Deployment, type Expectation, type Group, type Step,
  roleOfWritten } from '@netreel/world';
import { EXIT } from '@netreel/errors';
import { type Path, checked, withoutUndefined } from '../source/checked.js';
import { upgradeShape } from '../lab/engine-shape.js';
import { readChecks } from '../checks/read-check.js';
import { ROUTER } from '../source/expand.js';
import { faultStepOf } from '../faults/step.js';
import type { KnownNodes } from '../faults/row.js';
import { faultError } from '../faults/rules.js';
import { faultShape } from '../faults/shape.js';
import { UnknownName } from '../source/mistakes.js';
import type { ScenarioSource } from '../source/position.js';
import { type ScenarioShape, checkList, lines, reachShape, stepOptions } from '../shape.js';
import { ACTIONS_OR_HOSTS, STEP_ACTIONS, type StepAction } from './step-actions.js';
import { COMMANDS_DEFAULTS, type Place, hasCommands } from '../workloads/commands-shape.js';
import { SCRIPT_DEFAULTS, hasScript, scriptStepOf } from '../workloads/script-shape.js';
import { secretsOf, hasOperations, visitShape, visitStep, workloadShape, workloadStep } from '../workloads/shape.js';
import { ownTimingOf, poissonWorkloadsOf } from '../workloads/pace.js';
import { strangeSpaceIn } from '../source/yaml-problem.js';

const OPTION_KEYS: ReadonlySet<string> = new Set(Object.keys(stepOptions.shape));
const PINGS_MAX = 10_000;
const PROBE_SENDERS = ['outside', 'neighbour'];
const MADE_BY_NAME = /\bdocker (?:container )?(?:run|create)\s[^|;&]*?--name[ =]["']?([\w.-]+)/g;
const SERVICE_BY_NAME = /\bdocker service create\s[^|;&]*?--name[ =]["']?([\w.-]+)/g;
/** Only the file knows the names of these containers. */
const DEPLOYS_FILE = /\bdocker(?:[ -]compose| stack)\s/;

/** How long a lab may take until the checks of a step hold, if the scenario does not say. */
const CONVERGENCE_NS = 30_000_000_000;

/** The same for a set-up that a step awaits. */
const SETUP_NS = 300_000_000_000;

type Options = ReturnType<typeof stepOptions.parse>;

interface Head {
  readonly line: number;
  readonly title: string;
  readonly at?: number;
  readonly isDrawn?: true;
}

interface ReadWorkload {
  readonly step: CommandStep;
  /** Of a workload with operations. */
  readonly plan: ClientsPlan | undefined;
}

type Act = (path: Path, head: Head, value: unknown, options: Options) => Step[];

/** Options that not every step has. */
const COMMAND_OPTIONS = ['background', 'expect', 'within', 'save', 'resets'] as const;
const OPTIONS_OF: Readonly<Record<string, readonly string[]>> = { check: ['within'], reachable: ['within'],
  unreachable: ['within'], visit: ['within'], await: ['within'] };

/** What to write where YAML cut a command off. */
const COMMENT_BEGINS =
  '; for YAML a comment begins at " #": put the whole command in single quotes, or on a line of its own after |';

export class StepReader {
  /** The secrets of the workloads so far. */
  readonly secrets: Record<string, string> = {};
  /** Names of the faults so far. */
  private readonly faults = new Set<string>();
  /** Of the workloads so far. */
  private readonly groups: Group[];
  /** Hosts of the containers that were made by name so far. */
  readonly containers = new Map<string, string>();
  private readonly services = new Set<string>();
  private hasUnknownContainers = false;

  /** Names of the workloads so far. */
  readonly workloads = new Set<string>();
  private readonly checkedWorkloads: string[] = [];

  constructor(private readonly source: ScenarioSource, private readonly known: KnownNodes,
    private readonly deployment?: Deployment, private readonly measures?: ScenarioShape['measure']) {
    this.groups = [...known.groups ?? []];
    for (const { name } of deployment?.services ?? []) this.services.add(name);
    for (const { name, host } of deployment?.services.flatMap((each) => each.containers) ?? []) {
      this.containers.set(name, host);
    }
  }

  read(path: Path, written: Record<string, unknown>): Step[] {
    const steps = this.stepsOf(path, written);
    const role = roleOfWritten(written);
    return steps.map((step, place) => (role !== undefined && place === 0 ? { ...step, role } : step));
  }

  private stepsOf(path: Path, step: Record<string, unknown>): Step[] {
    const { source } = this;
    const action = this.actionOf(path, step);
    // An option with nothing behind it is as good as left out.
    const given = Object.fromEntries(Object.entries(step).filter(([key, each]) => OPTION_KEYS.has(key)
      && each !== null));
    const options = checked(source, path, stepOptions, given);
    if (options.drawn && path[0] !== 'meanwhile' && path.length > 0)
      throw source.error([...path, 'drawn'], 'drawn belongs to a step under meanwhile; a fault takes optional: true');
    const head = { line: source.lineOf(path), title: options.title ?? '',
      ...(options.at === undefined ? {} : { at: options.at }), ...(options.drawn && { isDrawn: true as const }) };
    const at = [...path, action];
    const act = ACTIONS_OR_HOSTS.includes(action) && this.known.hosts.includes(action) ? undefined : this.acts[action];
    if (act === undefined) return [this.command(at, head, options, action, step[action])];
    const strange = COMMAND_OPTIONS.find((key) => options[key] !== undefined && !OPTIONS_OF[action]?.includes(key));
    if (strange !== undefined) {
      throw source.error([...path, strange], `${strange} belongs to a command, not to ${action}`);
    }
    return act(at, head, step[action], options);
  }

  /** The one key of a step that says what is done. */
  private actionOf(path: Path, step: Record<string, unknown>): string {
    const { source, known } = this;
    const actions = Object.keys(step).filter((key) => !OPTION_KEYS.has(key));
    if (actions.length === 1) return actions[0]!;
    const isKnown = (key: string): boolean => known.hosts.includes(key) || key === ROUTER || Object.hasOwn(this.acts,
      key);
    const strange = actions.filter((key) => !isKnown(key));
    if (actions.length - strange.length === 1) {
      // `{ host1: echo a, b }`: a comma parts keys there.
      const [key] = strange as [string];
      const isPart = step[key] === null;
      throw source.error([...path, key], isPart
        ? `a comma within { } begins another key, here ${JSON.stringify(key)}; put a command that has one in quotes`
        : `unrecognized key: "${key}"${didYouMean(key, [...OPTION_KEYS])}`);
    }
    throw source.error(path, `a step does one thing: a host's name with a command, or one of ${WORDS}; ` +
      `this one has ${actions.join(', ') || 'none'}`);
  }

  /** A step with a moment of its own: it waits for no other, and none waits for it. */
  readMeanwhile(path: Path, written: Record<string, unknown>): Step[] {
    return this.read(path, written).map((step) => {
      if (step.at === undefined) throw this.source.error(path,
        'a step under meanwhile needs a time, for example at: 12s');
      if (step.kind === 'command' && step.resets?.length) throw this.source.error([...path, 'resets'],
        'a command under meanwhile must keep the data; put one with resets under steps');
      if (step.kind === 'command') return { ...step, background: true };
      if (step.kind === 'fault' || step.kind === 'lift' || step.kind === 'seed') return step;
      throw this.source.error(path,
        `meanwhile takes commands, faults, lifts and seeds; put ${step.kind} under steps`);
    });
  }

  private readonly acts: Readonly<Record<string, Act>> = {
    wait: (path, head, value) => [{ ...head, kind: 'wait', ns: checked(this.source, path, lines.duration, value) }],
    await: (path, head, value, { within = SETUP_NS }) => [{ ...head, kind: 'command', host: this.known.hosts[0]!,
      command: '', label: `await: ${checked(this.source, path, lines.awaited, value)}`, background: false,
      expect: { exit: 0 }, awaitsSetupNs: within }],
    phase: (path, head, value) => {
      const name = checked(this.source, path, lines.word, value);
      return [{ ...head, kind: 'phase', name, title: head.title === '' ? name : head.title }];
    },
    lift: (path, head, value) => [{ ...head, kind: 'lift', ids: this.lifted(path, value) }],
    fault: (path, head, value) => [this.fault(path, head, value)],
    seed: (path, head, value) => [{ ...head, kind: 'seed', seed: checked(this.source, path, lines.seed, value) }],
    check: (path, head, value, { within = CONVERGENCE_NS }) => [{ ...head, kind: 'check', withinNs: within,
      checks: readChecks(this.source, path, checked(this.source, path, checkList, value)) }],
    together: (path, head, value) => this.together(path, head, value),
    upgrade: (path, head, value) => this.upgrades(path, head, value),
    workload: (path, head, value) => [this.workload(path, head, value).step],
    visit: (path, head, value, { within }) =>
      [{ ...this.visit(path, head, value), ...(within && { withinNs: within }) }],
    reachable: (path, head, value, options) => this.reached(path, head, value, options, true),
    unreachable: (path, head, value, options) => this.reached(path, head, value, options, false),
  } satisfies Record<StepAction, Act>;

  private command(path: Path, head: Head, options: Options, host: string, value: unknown): CommandStep {
    const { source } = this;
    const { hosts } = this.known;
    if (host !== ROUTER && host !== this.known.outsideHost && !hosts.includes(host)) throw source.error(path,
      `no host ${JSON.stringify(host)} in this scenario; there are ${choices(hosts)}${
        didYouMean(host, [...hosts, ROUTER, ...Object.keys(this.acts)])}`);
    const command = this.commandLine(path, value);
    if (host === ROUTER && /^docker(\s|$)/.test(command)) {
      throw source.error(path, 'the router is a machine without Docker; type docker on a host');
    }
    this.checkLine(path, command, options);
    for (const [, name] of command.matchAll(MADE_BY_NAME)) this.containers.set(name!, host);
    for (const [, name] of command.matchAll(SERVICE_BY_NAME)) this.services.add(name!);
    this.hasUnknownContainers ||= DEPLOYS_FILE.test(command);
    return { ...head, kind: 'command', host, command, background: options.background ?? false,
      ...(options.save === undefined ? {} : { save: options.save }),
      ...(options.resets && { resets: this.resetWorkloads([...path.slice(0, -1), 'resets'], options.resets) }),
      ...(options.expect === undefined ? {} : { expect: withoutUndefined(options.expect) }),
      ...(options.within === undefined ? {} : { withinNs: options.within }) };
  }

  private resetWorkloads(path: Path, names: readonly string[]): readonly string[] {
    const known = this.checkedWorkloads;
    const unknown = names.find((name) => !known.includes(name));
    if (unknown === undefined) return names;
    throw new UnknownName(EXIT.wrong, this.source.error(path, `no checked workload ${JSON.stringify(unknown)} before `
      + `this step; there are ${known.join(', ') || 'none'}${didYouMean(unknown, known)}`).message);
  }

  /** A line that no shell takes is a slip, unless the step expects it to fail. */
  private checkLine(path: Path, command: string, { expect }: Options): void {
    const flaw = (expect?.exit ?? 0) === 0 ? flawOfLine(command) : undefined;
    if (flaw === undefined) return;
    const lines = command.slice(0, flaw.at).split('\n');
    const column = `column ${lines.at(-1)!.length + 1} of the command`;
    const place = lines.length === 1 ? column : `line ${lines.length}, ${column}`;
    const comment = this.source.isCutByComment(path, command) ? COMMENT_BEGINS : '';
    throw this.source.error(path, `${place}: ${flaw.problem}${comment}`);
  }

  private commandLine(path: Path, value: unknown): string {
    const { source } = this;
    // `host1: true` is a command, too.
    const command = typeof value === 'string' || typeof value === 'boolean' ? String(value).trim() : '';
    if (command === '') {
      throw source.error(path, `expected a command line${typeof value !== 'object' || value === null ? ''
        : Array.isArray(value) ? '; each step has one, and one that begins with [ goes in quotes'
          : '; one that begins with { or has a colon goes in quotes'}`);
    }
    const [, name] = strangeSpaceIn(command.replace(/'[^']*'|"(?:\\.|[^"\\])*"|\\./g, '')) ?? [];
    if (name !== undefined) {
      throw source.error(path,
        `this command contains ${name}, which does not separate shell words; type a plain one, or put ` +
        'the word in quotes');
    }
    return command;
  }

  private lifted(path: Path, value: unknown): readonly string[] {
    const named = checked(this.source, path, lines.names, value);
    if (named.length === 1 && named[0] === 'all') return [...this.faults];
    const unknown = named.find((id) => !this.faults.has(id));
    if (unknown === undefined) return named;
    throw new UnknownName(EXIT.wrong, this.source.error(path, `no fault ${JSON.stringify(unknown)} before this step; ` +
      `there are ${[...this.faults].join(', ') || 'none'}${didYouMean(unknown, [...this.faults])}`).message);
  }

  private fault(path: Path, head: Head, value: unknown): Step {
    const { source, faults, groups } = this;
    const known = { ...this.known, groups, mayBeContainer: (name: string) => this.mayBeContainer(name) };
    const fault = checked(source, path, faultShape, value);
    const flaw = faultError(fault, known);
    if (flaw !== undefined) throw source.error([...path, ...flaw.path], flaw.problem);
    const id = fault.id ?? `fault-${faults.size + 1}`;
    faults.add(id);
    return { ...head, ...faultStepOf(fault, id, known) };
  }

  private mayBeContainer(name: string): boolean {
    return this.known.mayBeContainer?.(name) === true || this.hasUnknownContainers || this.containers.has(name)
      || this.services.has(name.replace(/\.\d+$/, ''));
  }

  /** All at once; the next step begins when the last has ended. */
  private together(path: Path, head: Head, value: unknown): Step[] {
    const steps = checked(this.source, path, lines.steps, value);
    // The pings of `reachable` end with a gather, which would hold back the steps after them.
    const begun = steps.flatMap((step, place) => this.read([...path, place], step))
      .filter((step) => step.kind !== 'gather')
      .map((step) => (step.kind === 'command' ? { ...step, background: true, abreast: true, expect: step.expect ?? {} }
        : step));
    if (begun[0] !== undefined && head.title !== '') begun[0] = { ...begun[0], title: head.title };
    if (begun[0] !== undefined && head.at !== undefined) {
      begun[0] = { ...begun[0], at: Math.max(head.at, begun[0].at ?? 0) };
    }
    return [...this.measures ? racing(begun) : begun, { ...head, title: '', kind: 'gather' }];
  }

  /** One host after the other; each step ends when the new engine answers. */
  private upgrades(path: Path, head: Head, value: unknown): Step[] {
    return Object.entries(checked(this.source, path, upgradeShape, value)).map(([host, version], place) => {
      if (host === ROUTER) throw this.source.error([...path, host], 'the router is a machine without Docker');
      return this.command([...path, host], place === 0 ? head : { ...head, title: '' }, { expect: { exit: 0 } }, host,
        `apt-get install -y docker-ce=${version}`);
    });
  }

  /** The workload of a test. If it has operations, its clients stay to the end of the lab, under `recordName`. */
  readWorkload(value: unknown, recordName?: string): ReadWorkload {
    return this.workload(['workload'], { line: 0, title: '' }, value, recordName);
  }

  private workload(path: Path, head: Head, value: unknown, recordName?: string): ReadWorkload {
    const { source } = this;
    const defaults = hasScript(value) ? SCRIPT_DEFAULTS : hasCommands(value) && COMMANDS_DEFAULTS;
    const workload = checked(source, path, workloadShape, defaults ? { ...defaults, ...value as object } : value);
    if (this.workloads.has(workload.name)) {
      throw this.source.error([...path, 'name'], `an earlier workload is already named ${workload.name}`);
    }
    this.workloads.add(workload.name);
    const place: Place = (under, name) => this.placed([...path, ...under], name);
    if (hasScript(value)) {
      const step = scriptStepOf({ ...workload, readFile: (file) => source.textOf(file) }, Object.keys(value as object),
        place, (under, problem) => source.error([...path, ...under], problem));
      return { step: { ...head, ...step }, plan: undefined };
    }
    Object.assign(this.secrets, secretsOf(this.source, path, workload));
    const isPoisson = poissonWorkloadsOf(this.measures).includes(workload.name)
      && ownTimingOf(workload) === undefined;
    const usual = hasOperations(workload) ? { calibrate: true, recordName }
      : isPoisson && { arrivals: 'poisson' as const };
    const { plan, ...step } = { ...head, ...workloadStep(this.source, path, { ...usual, ...workload }, place) };
    if (hasOperations(workload)) this.checkedWorkloads.push(workload.name);
    if (workload.group === undefined) return { step, plan };
    const group = { name: workload.group.name, members: workload.group.members };
    this.groups.push(group);
    return { step: { ...step, workload: { ...step.workload!, group } }, plan };
  }

  private visit(path: Path, head: Head, value: unknown): CommandStep {
    const visit = checked(this.source, path, visitShape, value);
    Object.assign(this.secrets, secretsOf(this.source, path, visit));
    return { ...head, ...visitStep(this.source, path, visit, ...this.placed([...path, 'from'], visit.from)) };
  }

  /** A ping from each to each. Ports are probed instead if one is named, or a sender that cannot ping. */
  private reached(path: Path, head: Head, value: unknown, options: Options, wanted: boolean): Step[] {
    const { from, to: named, port } = checked(this.source, path, reachShape, value);
    const isProbed = port !== undefined || from.some((name) => PROBE_SENDERS.includes(name)
      && !this.containers.has(name) && !this.known.hosts.includes(name));
    // A lone name has nobody to ping, and the probes' check then fails with that reason.
    const to = named ?? (new Set(from).size === 1 ? from : undefined);
    if (to !== undefined && (isProbed || new Set([...from, ...to]).size === 1)) {
      if (!isProbed) this.placed([...path, 'from', 0], from[0]!);
      const where = port?.port === undefined ? '' : ` at ${[port.port, port.protocol].filter(Boolean).join('/')}`;
      const name = `${to.join(', ')} ${wanted ? 'reachable' : 'unreachable'} from ${from.join(', ')}${where}`;
      return [{ ...head, kind: 'check', withinNs: options.within ?? 0,
        checks: [{ name, reach: { isReachable: wanted, from, to, ...port } }] }];
    }
    const expect: Expectation = { exit: wanted ? 0 : 1 };
    if (from.length * (to ?? from).length > PINGS_MAX) {
      throw this.source.error(path,
        `${from.length} containers that ping ${(to ?? from).length} are more than ${PINGS_MAX
      } pings`);
    }
    const pings = from.flatMap((sender, place) => {
      const [host, container] = this.placed([...path, 'from', place], sender);
      return (to ?? from).filter((target) => target !== sender).map((target): CommandStep => ({
        line: head.line, title: '', kind: 'command', host, background: true, expect, brief: true,
        ...(wanted ? {} : { unanswered: { from: sender, to: target } }),
        command: `${container === '' ? '' : `docker exec ${container} `}ping -c 1 -W 1 ${nameOf(target)}`,
        ...(options.within === undefined ? {} : { withinNs: options.within }) }));
    });
    const title = head.title === '' ? `${wanted ? 'Reachable' : 'Unreachable'} from each other` : head.title;
    if (pings[0] !== undefined) pings[0] = { ...pings[0], ...head, title };
    return [...pings, { line: head.line, title: '', kind: 'gather' }];
  }

  /** `web`, `host1/web`, a service of the Compose project, or `host1` for the host itself. */
  private placed(path: Path, name: string): readonly [host: string, container: string] {
    const { hosts, outsideHost } = this.known;
    const isHost = (each: string): boolean => hosts.includes(each) || each === outsideHost;
    if (isHost(name) || name === ROUTER) return [name, ''];
    const [host, container] = name.split('/');
    if (container !== undefined && isHost(host!)) return [host!, container];
    const found = this.containers.get(name);
    if (found !== undefined) return [found, name];
    const [, service, number = '1'] = /^(.*?)(?:\.(\d+))?$/s.exec(name)!;
    const replica = this.deployment?.services.find((each) => each.name === service)?.containers[Number(number) - 1];
    if (replica !== undefined) return [replica.host, replica.name];
    throw new UnknownName(EXIT.wrong, this.source.error(path, `no container ${JSON.stringify(name)} was named ` +
      `before this step; write HOST/CONTAINER${didYouMean(name, [...this.containers.keys()])}`).message);
  }
}

const nameOf = (target: string): string => target.slice(target.indexOf('/') + 1);

const WORDS = Object.keys(STEP_ACTIONS).join(', ');

/** Real hosts never begin at one instant. If they did, the same one would win a race with every seed. */
function racing(steps: readonly Step[]): readonly Step[] {
  const commands = steps.filter((step): step is CommandStep => step.kind === 'command' && step.workload === undefined
    && step.awaitsSetupNs === undefined && (step.at ?? 0) <= (steps[0]!.at ?? 0));
  const racers = [...new Set(commands.map(({ host }) => host))];
  return commands.length < steps.length || racers.length < 2 ? steps : commands.map((step) => ({ ...step, racers }));
}
