// A small client of the inspector's protocol.

import { once } from 'node:events';

export interface Notice {
  readonly method: string;
  readonly params: Record<string, unknown>;
}

interface Paused {
  readonly reason: string;
  readonly callFrames: readonly {
    callFrameId: string;
    functionName: string;
    location: { scriptId: string; lineNumber: number };
  }[];
}

interface Answer {
  readonly id: number;
  readonly result?: object;
  readonly error?: { readonly message: string };
}

export class Debugger {
  readonly notices: Notice[] = [];
  private readonly answers = new Map<number, (answer: Answer) => void>();
  private readonly listeners = new Set<(notice: Notice) => void>();
  private asked = 0;

  private constructor(private readonly socket: WebSocket) {
    socket.addEventListener('message', ({ data }) => this.heard(JSON.parse(data as string) as Answer | Notice));
    socket.addEventListener('close', () => {
      for (const each of [...this.listeners]) each({ method: 'closed', params: {} });
    });
  }

  static async connect(url: string): Promise<Debugger> {
    const socket = new WebSocket(url);
    await once(socket, 'open');
    return new Debugger(socket);
  }

  async post<T = object>(method: string, params: object = {}): Promise<T> {
    const id = ++this.asked;
    const answer = new Promise<Answer>((resolve) => {
      this.answers.set(id, resolve);
    });
    this.socket.send(JSON.stringify({ id, method, params }));
    const { result, error } = await answer;
    if (error !== undefined) throw new Error(error.message);
    return result as T;
  }

  /** Does something, and waits until the program stands still: `FUNCTION FILE:LINE` of each frame, or `closed`. */
  async until(method: string, params: object = {}): Promise<readonly string[]> {
    const paused = new Promise<Notice>((resolve) => {
      const listener = (notice: Notice): void => {
        if (notice.method !== 'Debugger.paused' && notice.method !== 'closed') return;
        this.listeners.delete(listener);
        resolve(notice);
      };
      this.listeners.add(listener);
    });
    await this.post(method, params);
    const notice = await paused;
    if (notice.method === 'closed') return ['closed'];
    const { callFrames } = notice.params as unknown as Paused;
    this.frame = callFrames[0]!.callFrameId;
    return callFrames.map(({ functionName, location }) =>
      `${functionName} ${this.urlOf(location.scriptId)}:${location.lineNumber + 1}`.trim(),
    );
  }

  private frame = '';

  /** What an expression is where the program stands. */
  async value(expression: string): Promise<unknown> {
    const { result } = await this.post<{ result: { value: unknown } }>('Debugger.evaluateOnCallFrame', {
      callFrameId: this.frame,
      expression,
      returnByValue: true,
    });
    return result.value;
  }

  scripts(): readonly { scriptId: string; url: string; sourceMapURL: string }[] {
    return this.notices.filter(({ method }) => method === 'Debugger.scriptParsed').map(({ params }) => params as never);
  }

  close(): void {
    this.socket.close();
  }

  private urlOf(scriptId: string): string | undefined {
    return this.scripts().find((script) => script.scriptId === scriptId)?.url;
  }

  private heard(message: Answer | Notice): void {
    if ('id' in message) {
      this.answers.get(message.id)!(message);
      return;
    }
    this.notices.push(message);
    for (const each of [...this.listeners]) each(message);
  }
}
