// Collects the commands of one host from its records: the API calls that changed something and succeeded.

import type { ApiRequest } from '@netreel/docker-api';
import { engineEvents } from '@netreel/engine/events';
import { hostEvents, hostInputs } from '@netreel/host/records';
import { type HistoryRecord, type LabSpec, NEVER, type SimTime, isRecord } from '@netreel/sim';
import { CommandResults, type RecordedCommand } from '@netreel/views';
import { type Known, dockerWords } from './docker-words.js';
import { type Input, curlLine, dockerLine, inputLine } from './shell-line.js';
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
  /** The id of the exec that it started. */
  readonly exec?: string;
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

export class CommandLog implements Known {
  /** The join tokens that clients read here: for which role, and when first. */
  readonly tokens = new Map<string, { readonly role: string; readonly at: SimTime }>();
  private readonly entries: Entry[] = [];
  private readonly calls = new Map<number, Call>();
  private readonly names = new Map<string, string>();
  private readonly specs = new Map<string, unknown>();
  private readonly execs = new Map<string, readonly string[] | undefined>();
  private readonly execExits = new Map<string | undefined, number>();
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
    const result = this.results.take(record)!;
    if (isRecord(engineEvents, body, 'ContainerCreated') || isRecord(engineEvents, body, 'NetworkCreated')) {
      this.names.set(body.id, body.name);
    } else if (isRecord(engineEvents, body, 'ExecEnded')) {
      this.execExits.set(body.id, body.exitCode);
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
    const commands = this.entries.map(({ at, endedAt, command, input = [], result, exec }) => {
      const exit = this.execExits.get(exec) ?? (result?.endedAt === undefined ? 0 : result.exit);
      if (typeof command === 'string') return { at, endedAt, exit, line: command };
      const words = command[0] === 'run' ? ['run', '-d', ...command.slice(1)] : command;
      const line = input.length > 0 ? this.piped(at, command, input) : dockerLine(words);
      // A terminal ends with its window or its container, and a step's with its input.
      if (exec !== undefined && command[1] === '-t') return { at, endedAt, exit: 0, line: `${line} || true` };
      return { at, endedAt: input.length > 0 ? NEVER : endedAt, exit, line };
    });
    return [...commands, ...this.shells.commands()];
  }

  private piped(at: SimTime, command: readonly string[], input: readonly Input[]): string {
    const words = command[0] === 'exec' ? ['exec', '-i', ...command.slice(1)] : [...command];
    // A pipe is not a terminal: the -t that follows -i has to go.
    const place = words.indexOf('-i') + 1;
    const isTerminal = words[place] === '-t';
    if (isTerminal) words.splice(place, 1);
    if (isTerminal && input.some(({ text }) => [...text].some((key) => key < ' ' && !'\r\n'.includes(key)))) {
      this.warn(at, 'the effect of control keys in a terminal');
    }
    return `${inputLine(at, input, isTerminal)} | ${dockerLine(words)}`;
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
    else if (verb === 'exec') this.execs.set(answer.Id!, dockerWords(request, this));
    else if (noun === 'exec') {
      const command = this.execs.get(id);
      if (command === undefined) this.warn(at, route);
      else this.entries.push({ at, command, input, endedAt: NEVER, exec: id });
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
