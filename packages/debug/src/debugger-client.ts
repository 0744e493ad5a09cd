// One debugger that is connected: its words go to V8's inspector of the main thread, and what comes back is cut down to
// the user's program. The frames, scripts and contexts of the simulator stay out of sight.

import { Session } from 'node:inspector';
import { PROGRAM_ORIGIN } from '@netreel/nodejs';
import type { WebSocket } from 'ws';
import { PACKAGES, type ParsedScript, ProgramScripts } from './program-scripts.js';

interface Request {
  readonly id: number;
  readonly method: string;
  readonly params?: Record<string, unknown>;
}

interface Notice {
  readonly method: string;
  readonly params: Record<string, unknown>;
}

interface CallFrame { readonly location: { readonly scriptId: string } }
interface Context { readonly id: number; readonly name: string; readonly origin: string; readonly auxData?: object }

export interface ClientOwner {
  /** URLs of all that is not the user's, as regular expressions. */
  readonly skipped: readonly string[];
  /** The debugger has set what it wants to set: the program may begin. */
  ready(): void;
  /** Whether it is for this one to go on where the user must not see a stop: a second one would do so twice. */
  leads(client: DebuggerClient): boolean;
  /** Of the error that is waited for: others that are thrown before it stop nothing. */
  readonly awaitedError: string | undefined;
}

/** Domains about other threads and processes: there are none that a program could have. */
const ALONE = /^(?:NodeWorker|NodeRuntime|NodeTracing|Target)\./;
const STANDS_STILL = 'the program can be inspected only while it is paused, at a breakpoint or after Pause';

/** Undefined for what no debugger says. */
function requestIn(text: string): Request | undefined {
  try {
    const request = JSON.parse(text) as Partial<Request> | null;
    return typeof request?.id === 'number' && typeof request.method === 'string' ? request as Request : undefined;
  } catch {
    return undefined;
  }
}

export class DebuggerClient {
  private readonly session = new Session();
  /** Of the user's programs, by their number. */
  private readonly contexts = new Map<number, Context>();
  private readonly scripts = new ProgramScripts();
  private wantsContexts = false;
  private isPaused = false;
  /** A stop that the user must not see goes on at once. */
  private passesOver = false;
  /** The program stops at its next line. */
  private seeksLine = false;
  private hasStopped = false;
  /** What the debugger itself wants to skip. */
  private skipped: readonly string[] = [];

  constructor(private readonly connection: WebSocket, private readonly owner: ClientOwner) {
    this.session.connectToMainThread();
    this.session.on('inspectorNotification', (notice) => this.heard(notice as unknown as Notice));
    this.session.post('Runtime.enable');
    connection.on('message', (text) => this.asked(String(text)));
  }

  close(): void {
    this.session.disconnect();
    this.connection.close();
  }

  /** What the program has printed. */
  printed(text: string, isError: boolean): void {
    if (!this.wantsContexts) return;
    const [context] = [...this.contexts.keys()].slice(-1);
    this.tell('Runtime.consoleAPICalled', { type: isError ? 'error' : 'log', timestamp: Date.now(),
      args: [{ type: 'string', value: text.replace(/\n$/, '') }], executionContextId: context ?? 0 });
  }

  private tell(method: string, params: object): void {
    this.connection.send(JSON.stringify({ method, params }));
  }

  // --- from the debugger ---

  private asked(text: string): void {
    const request = requestIn(text);
    if (request === undefined) return this.connection.close();
    const { id, method, params = {} } = request;
    const answer = (result: object): void => this.connection.send(JSON.stringify({ id, result }));
    if (ALONE.test(method)) return answer({});
    switch (method) {
      case 'Runtime.runIfWaitingForDebugger':
        answer({});
        return this.owner.ready();
      case 'Runtime.enable':
        answer({});
        this.wantsContexts = true;
        for (const context of this.contexts.values()) this.tell('Runtime.executionContextCreated', { context });
        return;
      case 'Runtime.disable':
        this.wantsContexts = false;
        return answer({});
      case 'Runtime.evaluate':
      case 'Runtime.compileScript':
      case 'Runtime.runScript':
      case 'Runtime.globalLexicalScopeNames':
        return this.evaluate(request, answer);
      case 'Debugger.enable':
        this.forward(id, method, params);
        return this.skip();
      case 'Debugger.setBlackboxPatterns':
        this.skipped = params['patterns'] as string[];
        this.skip();
        return answer({});
      default:
        this.forward(id, method, params);
    }
  }

  private skip(): void {
    this.session.post('Debugger.setBlackboxPatterns',
      { patterns: [...this.owner.skipped, ...this.skipped, ...this.hasStopped ? [] : [PACKAGES]] });
  }

  /** Between two steps of the program the simulator works: nothing of the program may run there. */
  private evaluate({ id, method, params = {} }: Request, answer: (result: object) => void): void {
    const own = method === 'Runtime.evaluate' ? 'contextId' : 'executionContextId';
    const asked = params[own] as number | undefined;
    const context = asked !== undefined && this.contexts.has(asked) ? asked : [...this.contexts.keys()].at(-1);
    if (this.isPaused && context !== undefined) {
      return this.forward(id, method, { ...params, uniqueContextId: undefined, [own]: context });
    }
    // Debuggers ask for this and that as they connect, and give up if that fails.
    if (this.contexts.size === 0) return answer({ result: { type: 'undefined' } });
    this.connection.send(JSON.stringify({ id, error: { code: -32000, message: STANDS_STILL } }));
  }

  private forward(id: number, method: string, params: object): void {
    this.session.post(method, params, (error: Error | null, result?: object) => {
      if (error === null) return this.connection.send(JSON.stringify({ id, result: result ?? {} }));
      const [, code = -32000, message = error.message] = /^Inspector error (-?\d+): ([^]*)$/.exec(error.message) ?? [];
      this.connection.send(JSON.stringify({ id, error: { code: Number(code), message } }));
    });
  }

  // --- from V8 ---

  private heard({ method, params }: Notice): void {
    switch (method) {
      case 'Runtime.executionContextCreated':
        return this.contextCreated(params['context'] as Context);
      case 'Runtime.executionContextDestroyed':
        if (!this.contexts.delete(params['executionContextId'] as number) || !this.wantsContexts) return;
        break;
      case 'Runtime.executionContextsCleared':
      case 'Runtime.consoleAPICalled':
      case 'Runtime.exceptionThrown':
      case 'Runtime.exceptionRevoked':
        // The simulator's own: a program's console writes to its container.
        return;
      case 'Debugger.scriptParsed':
      case 'Debugger.scriptFailedToParse':
        if (!this.scripts.note(params as never as ParsedScript, (context) => this.contexts.has(context))) return;
        break;
      case 'Debugger.paused':
        return this.paused(params);
      case 'Debugger.resumed':
        if (this.passesOver) return;
        this.isPaused = false;
        break;
      default:
    }
    this.tell(method, params);
  }

  private contextCreated(context: Context): void {
    if (context.origin !== PROGRAM_ORIGIN) return;
    const shown = { ...context, origin: '', auxData: { isDefault: true } };
    this.contexts.set(context.id, shown);
    if (this.wantsContexts) this.tell('Runtime.executionContextCreated', { context: shown });
  }

  private paused(params: Record<string, unknown>): void {
    const [top, ...below] = params['callFrames'] as [CallFrame, ...CallFrame[]];
    const onwards = this.onwards(top.location.scriptId, params);
    this.passesOver = onwards !== undefined;
    if (onwards === undefined) {
      this.isPaused = true;
      this.seeksLine = false;
      if (!this.hasStopped) {
        this.hasStopped = true;
        this.skip();
      }
      this.tell('Debugger.paused', { ...params,
        callFrames: [top, ...below.filter(({ location }) => this.scripts.isProgram(location.scriptId))] });
    } else if (this.owner.leads(this)) {
      this.session.post(onwards);
    }
  }

  /** How a stop that the user must not see goes on; undefined for one that is his. */
  private onwards(script: string, { reason, data }: { reason?: unknown; data?: unknown }): string | undefined {
    const mark = this.scripts.markOf(script);
    if (mark !== undefined) this.seeksLine = mark === 'begins';
    if (this.seeksLine && !this.scripts.isProgram(script)) return 'Debugger.stepInto';
    if (/^(?:exception|promiseRejection)$/.test(String(reason))) {
      const { awaitedError } = this.owner;
      const { description, value } = data as { description?: string; value?: unknown };
      return awaitedError === undefined || (description ?? String(value)).includes(awaitedError) ? undefined
        : 'Debugger.resume';
    }
    return this.scripts.isProgram(script) ? undefined : 'Debugger.resume';
  }
}
