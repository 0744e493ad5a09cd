// How the commands on one host ended, as far as its records tell. A history holds the API calls of a docker command,
// not what the client made of them.

import type { ApiRequest, OutputChunk } from '@netreel/docker-api';
import { exitOfRefusedRun } from '@netreel/docker-cli';
import { hostEvents, hostInputs } from '@netreel/host/records';
import {
  type HistoryRecord,
  type Json,
  type LabSpec,
  MICROSECOND,
  type RecordNamed,
  type SimTime,
  Underlay,
  isRecordIn,
} from '@netreel/sim';

export interface RecordedCommand {
  /** As it was typed; `METHOD PATH` for a call of a real client. */
  readonly line: string;
  readonly at: SimTime;
  /** Undefined while it waits for an answer. */
  endedAt: SimTime | undefined;
  exit: number;
  /** What its program printed, and the engine's reason for a refusal. */
  stdout: string;
  stderr: string;
  /** The body of the last answer, unless the client took only an exit status from it. */
  answer: Json;
}

interface Command extends RecordedCommand {
  readonly firstRequest: string;
  unanswered: number;
}

interface Call {
  readonly command: Command;
  /** Undefined for a shell line. */
  readonly request?: ApiRequest;
}

interface AnswerBody {
  readonly Id?: string;
  readonly message?: string;
  readonly ExitCode?: number;
  readonly StatusCode?: number;
}

const OUTPUT_LENGTH_MAX = 65_536;

export class CommandResults {
  private readonly calls = new Map<number, Call>();
  private readonly latest = new Map<string, Command>();
  /** By the id of the container or exec that a command made: equal lines may run at the same time. */
  private readonly makers = new Map<string, Command>();
  /** A client makes its next call within this time after an answer, and the next step begins later. */
  private readonly turnNs: number;

  /** Of each command's output, about `outputLengthMax` characters are kept. */
  constructor(
    lab: LabSpec,
    private readonly outputLengthMax = OUTPUT_LENGTH_MAX,
  ) {
    this.turnNs = Underlay.of(lab).lookaheadNs + MICROSECOND;
  }

  /** Returns the command if the record is one of its calls. Later records update that object. */
  take({ at, body }: HistoryRecord): RecordedCommand | undefined {
    if (!(isRecordIn(hostInputs, body) || isRecordIn(hostEvents, body)) || !('call' in body)) return undefined;
    if (body.type === 'HostCommanded') return this.called(body.call, { command: newCommand(body.line, at, '') });
    if (body.type === 'ApiCalled') {
      const request = body.request as unknown as ApiRequest;
      return this.called(body.call, { command: this.commandOf(body.line, request, at), request });
    }
    const call = this.calls.get(body.call);
    if (call === undefined) return undefined;
    const { command } = call;
    if (body.type === 'ApiStreamed') this.print(command, body);
    if (body.type === 'ApiAnswered') this.answered(call, body);
    else if (body.type !== 'HostCommandEnded') return undefined;
    else Object.assign(command, { exit: body.exitCode, stdout: body.stdout, stderr: body.stderr });
    this.calls.delete(body.call);
    if (--command.unanswered === 0) command.endedAt = at;
    return undefined;
  }

  private called(number: number, call: Call): Command {
    this.calls.set(number, call);
    call.command.unanswered++;
    call.command.endedAt = undefined;
    return call.command;
  }

  /** A line has been typed again when its first request is made again, and not in reply to an answer. */
  private commandOf(line: string, { method, path, query }: ApiRequest, at: SimTime): Command {
    const maker = this.makers.get(path.split('/')[2] ?? '');
    if (maker?.line === line) return maker;
    const request = JSON.stringify([method, path, query['name']]);
    const latest = this.latest.get(line);
    const isTyped = latest !== undefined && line !== `${method} ${path}`;
    if (isTyped && (latest.firstRequest !== request || at - (latest.endedAt ?? -Infinity) < this.turnNs)) return latest;
    const command = newCommand(line, at, request);
    this.latest.set(line, command);
    return command;
  }

  private answered({ command, request }: Call, answer: RecordNamed<typeof hostEvents, 'ApiAnswered'>): void {
    const { status } = answer;
    const body = answer.body as AnswerBody | null;
    const output = answer.output as readonly OutputChunk[] | null;
    const { method, path } = request!;
    for (const chunk of output ?? []) this.print(command, chunk);
    const isOfExec = /^\/exec\/.*\/json$/.test(path);
    command.answer = isOfExec ? null : answer.body;
    if (status >= 400) {
      // Clients look for objects that may be missing.
      if (method === 'GET' || method === 'HEAD') return;
      const message = body?.message ?? '';
      this.print(command, { stream: 'stderr', text: `${message}\n` });
      command.exit = /^docker (container )?run /.test(command.line) ? exitOfRefusedRun(message) : 1;
    } else if (/\/(create|exec)$/.test(path) && typeof body?.Id === 'string') {
      this.makers.set(body.Id, command);
      // A missing image was pulled in between.
      Object.assign(command, { exit: 0, stderr: '' });
    } else if (isOfExec) command.exit = body?.ExitCode ?? 0;
    else if (path.endsWith('/wait') && command.exit === 0 && /^docker (container )?(run|start) /.test(command.line)) {
      command.exit = body?.StatusCode ?? 0;
    }
  }

  private print(command: Command, { stream, text }: Record<keyof OutputChunk, string>): void {
    const name = stream === 'stderr' ? 'stderr' : 'stdout';
    if (command[name].length < this.outputLengthMax) command[name] += text;
  }
}

const newCommand = (line: string, at: SimTime, firstRequest: string): Command => ({
  line,
  at,
  firstRequest,
  endedAt: undefined,
  unanswered: 0,
  exit: 0,
  stdout: '',
  stderr: '',
  answer: null,
});
