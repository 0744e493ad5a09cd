// Collects the commands of one host from its records: the API calls that changed something and succeeded.

import type { ApiRequest } from '@netreel/docker-api';
import { engineEvents } from '@netreel/engine/events';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { CommandResults, type RecordedCommand } from '@netreel/views';
import { type Known, dockerWords } from './docker-words.js';
import { ExecEnds } from './exec-ends.js';
import { CTRL_D, type Input, curlLine, dockerLine, hasControlKeys, inputLine } from './shell-line.js';
import { ShellLog } from './shell-log.js';

export interface LoggedCommand {
  readonly at: SimTime;
  readonly line: string;
  /** NEVER for a command that runs a program, whose end is not waited for. */
  readonly endedAt: SimTime;
  /** The status that it ended with; 0 if it did not end. */
  readonly exit: number;
}

interface Call {
  readonly at: SimTime;
  readonly line: string;
  readonly request: ApiRequest;
  readonly input: Input[];
  readonly result: RecordedCommand;
  isLogged?: true;
}

interface Entry {
  readonly at: SimTime;
  endedAt: SimTime;
  /** The arguments of `docker`, or a shell line. */
  command: readonly string[] | string;
  input?: readonly Input[] | undefined;
  /** The container that it created. */
  readonly container?: string;
  /** Of a line that was typed. */
  readonly result?: RecordedCommand;
  /** The exec that it started, with the name that its container had. */
  readonly exec?: { readonly id: string; readonly container: string };
}

interface Answer {
  readonly Id?: string;
  readonly ID?: string;
  readonly Name?: string;
  readonly Spec?: { readonly Name?: string };
  readonly JoinTokens?: Readonly<Record<string, string>>;
  readonly Description?: { readonly Hostname?: string };
}

const CHANGES_NOTHING = /^(GET|HEAD) |\/(wait|resize|auth|session|grpc)$/;
const UPLOAD_MAX = 1024 * 1024;
/** The status of a process that its container's end has killed. */
const KILLED = 137;

export class CommandLog implements Known {
  /** The join tokens that clients read here: for which role, and when first. */
  readonly tokens = new Map<string, { readonly role: string; readonly at: SimTime }>();
  private readonly entries: Entry[] = [];
  private readonly calls = new Map<number, Call>();
  private readonly names = new Map<string, string>();
  private readonly specs = new Map<string, unknown>();
  private readonly execs = new Map<
    string,
    { readonly words?: readonly string[] | undefined; readonly container: string }
  >();
  private readonly execEnds = new ExecEnds();
  private readonly attached = new Map<string, readonly Input[]>();
  private readonly results: CommandResults;
  private readonly shells: ShellLog;
  private readonly logged = new WeakSet<RecordedCommand>();

  constructor(
    lab: LabSpec,
    private readonly warn: (at: SimTime, what: string) => void,
  ) {
    this.results = new CommandResults(lab);
    this.shells = new ShellLog(warn);
  }

  readonly nameOf = (id: string): string => this.names.get(id) ?? id;
  readonly specOf = (id: string): unknown => this.specs.get(id);

  take(record: HistoryRecord): void {
    const { at, body } = record;
    this.shells.take(record);
    this.execEnds.take(body);
    const result = this.results.take(record)!;
    if (isRecord(engineEvents, body, 'ContainerCreated') || isRecord(engineEvents, body, 'NetworkCreated')) {
      this.names.set(body.id, body.name);
    } else if (isRecord(hostInputs, body, 'HostCommanded')) {
      this.entries.push({ at, command: body.line, endedAt: NEVER, result });
    } else if (isRecord(hostInputs, body, 'ApiCalled')) {
      const request = body.request as unknown as ApiRequest;
      this.calls.set(body.call, { at, line: body.line, request, input: [], result });
    } else if (isRecord(hostInputs, body, 'ApiInputGiven')) {
      this.calls.get(body.call)?.input.push({ at, text: body.text });
    } else if (isRecord(hostEvents, body, 'ApiBegun') || isRecord(hostEvents, body, 'ApiAnswered')) {
      const call = this.calls.get(body.call);
      if (call === undefined) return;
      const answer = body.type === 'ApiAnswered' ? (body.body as Answer | null) : null;
      if (body.status > 0 && body.status < 300 && call.isLogged !== true) this.succeeded(call, at, answer ?? {});
      call.isLogged = true;
      if (body.type === 'ApiAnswered') this.calls.delete(body.call);
    }
  }

  commands(): LoggedCommand[] {
    for (const [name, [first]] of this.attached) if (first !== undefined) this.warn(first.at, `input to ${name}`);
    return [...this.entries.map((entry) => this.commandOf(entry)), ...this.shells.commands()];
  }

  private commandOf({ at, endedAt, command, input = [], result, exec }: Entry): LoggedCommand {
    const exit = result?.endedAt === undefined ? 0 : result.exit;
    if (typeof command === 'string') return { at, endedAt, exit, line: command };
    if (exec !== undefined) return { at, endedAt, ...this.execLine(at, command, input, exec) };
    if (input.length > 0) return { at, endedAt: NEVER, exit, line: this.piped(at, command, input) };
    return { at, endedAt, exit, line: dockerLine(command[0] === 'run' ? ['run', '-d', ...command.slice(1)] : command) };
  }

  private execLine(
    at: SimTime,
    command: readonly string[],
    input: readonly Input[],
    { id, container }: NonNullable<Entry['exec']>,
  ): Pick<LoggedCommand, 'line' | 'exit'> {
    const end = this.execEnds.of(id);
    const isTerminal = command[1] === '-t';
    const isKilled = typeof end !== 'number' || end === KILLED;
    // The key that has ended a terminal is the end of its pipe.
    const last = input.at(-1);
    const keys =
      isTerminal && !isKilled && last?.text.endsWith(CTRL_D)
        ? input.with(-1, { ...last, text: last.text.slice(0, -1) })
        : input;
    const isChecked = end !== 'lost' && !(isTerminal && hasControlKeys(keys));
    // A terminal outlasts its window, so the pipe of one that has not ended by itself lasts as long as the container.
    const wait = isTerminal && isKilled && isChecked ? `${dockerLine(['wait', container])} >/dev/null` : undefined;
    const line =
      keys.length > 0 ? this.piped(at, ['exec', '-i', ...command.slice(1)], keys, wait) : dockerLine(command);
    return isChecked ? { line, exit: end === 'none' ? 0 : end } : { line: `${line} || true`, exit: 0 };
  }

  /** `last` runs after the input, before the pipe is closed. */
  private piped(at: SimTime, command: readonly string[], input: readonly Input[], last?: string): string {
    // A pipe is not a terminal: the -t that follows -i has to go.
    const place = command.indexOf('-i') + 1;
    const isTerminal = command[place] === '-t';
    if (isTerminal && hasControlKeys(input)) this.warn(at, 'the effect of control keys in a terminal');
    const words = isTerminal ? command.toSpliced(place, 1) : command;
    return `${inputLine(at, input, isTerminal, last)} | ${dockerLine(words)}`;
  }

  private succeeded(call: Call, endedAt: SimTime, answer: Answer): void {
    const { at, line, request, input } = call;
    const route = `${request.method} ${request.path}`;
    const [, noun, id = '', verb] = request.path.split('/');
    const last = this.entries.at(-1);
    this.learn(call, answer);
    if (CHANGES_NOTHING.test(route)) return;
    if (line !== route) return this.typed(call);
    if (verb === 'attach') this.attached.set(this.nameOf(id), input);
    else if (verb === 'exec')
      this.execs.set(answer.Id!, { words: dockerWords(request, this), container: this.nameOf(id) });
    else if (noun === 'exec') {
      const { words: command, container = '' } = this.execs.get(id) ?? {};
      if (command === undefined) this.warn(at, route);
      else this.entries.push({ at, command, input, endedAt: NEVER, exec: { id, container } });
    } else if (verb === 'start' && last?.container === this.nameOf(id) && last.command[0] === 'create') {
      Object.assign(last, {
        endedAt,
        command: ['run', ...last.command.slice(1)],
        input: this.attached.get(last.container),
      });
      this.attached.delete(last.container);
    } else if (route === 'POST /containers/create') {
      const container = this.nameOf(answer.Id!);
      this.entries.push({
        at,
        endedAt,
        container,
        command: this.commandFor({ ...request, query: { ...request.query, name: container } }),
      });
    } else if ((request.content?.length ?? 0) > UPLOAD_MAX) this.warn(at, `the large upload ${route}`);
    else this.entries.push({ at, endedAt, command: this.commandFor(request) });
    if (verb === 'rename') this.rename(this.nameOf(id), request.query['name']!);
  }

  private commandFor(request: ApiRequest): Entry['command'] {
    return dockerWords(request, this) ?? curlLine(request, this.nameOf);
  }

  /** Steps of scenarios record their line with each of their calls. */
  private typed({ line, result }: Call): void {
    if (this.logged.has(result)) return;
    this.logged.add(result);
    this.entries.push({ at: result.at, command: line, endedAt: NEVER, result });
  }

  private learn({ at, request: { path, body } }: Call, answer: Answer): void {
    const { Id, ID: id = Id, Name, Spec, Description, JoinTokens = {} } = answer;
    for (const [role, token] of Object.entries(JoinTokens)) {
      if (token !== '' && !this.tokens.has(token)) this.tokens.set(token, { role: role.toLowerCase(), at });
    }
    if (id === undefined || !/^\/(networks|services|nodes)\//.test(path)) return;
    const name = Description?.Hostname ?? Spec?.Name ?? Name ?? (body as Answer | null)?.Name;
    if (name) this.names.set(id, name);
    if (Spec !== undefined) this.specs.set(id, Spec);
  }

  private rename(before: string, after: string): void {
    for (const [id, name] of this.names) if (name === before) this.names.set(id, after);
  }
}
