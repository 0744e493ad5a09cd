// A debugger as small as one can be: it speaks the inspector's protocol over a WebSocket, which Node.js 20 has no class
// for yet.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:http';
import type { Socket } from 'node:net';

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
  private received = Buffer.alloc(0);
  private asked = 0;

  private constructor(private readonly socket: Socket) {
    socket.on('data', (bytes: Buffer) => this.take(bytes));
    socket.on('close', () => {
      for (const each of [...this.listeners]) each({ method: 'closed', params: {} });
    });
  }

  static async connect(url: string): Promise<Debugger> {
    const request = get(url.replace('ws:', 'http:'), {
      headers: {
        'Connection': 'Upgrade',
        'Upgrade': 'websocket',
        'Sec-WebSocket-Version': '13',
        'Sec-WebSocket-Key': randomBytes(16).toString('base64'),
      },
    });
    const [, socket] = (await once(request, 'upgrade')) as [unknown, Socket];
    return new Debugger(socket);
  }

  async post<T = object>(method: string, params: object = {}): Promise<T> {
    const id = ++this.asked;
    const answer = new Promise<Answer>((resolve) => {
      this.answers.set(id, resolve);
    });
    this.send(JSON.stringify({ id, method, params }));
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
    this.socket.destroy();
  }

  private urlOf(scriptId: string): string | undefined {
    return this.scripts().find((script) => script.scriptId === scriptId)?.url;
  }

  private send(text: string): void {
    const payload = Buffer.from(text);
    // A mask of zeros changes nothing.
    const head = Buffer.alloc(8);
    head.writeUInt16BE(0x81fe);
    head.writeUInt16BE(payload.length, 2);
    this.socket.write(Buffer.concat([head, payload]));
  }

  private take(bytes: Buffer): void {
    this.received = Buffer.concat([this.received, bytes]);
    while (this.received.length > 1) {
      const short = this.received[1]!;
      const start = short < 126 ? 2 : short === 126 ? 4 : 10;
      if (this.received.length < start) return;
      const length =
        short < 126 ? short : short === 126 ? this.received.readUInt16BE(2) : Number(this.received.readBigUInt64BE(2));
      if (this.received.length < start + length) return;
      const text = this.received.toString('utf8', start, start + length);
      const isText = (this.received[0]! & 15) === 1;
      this.received = this.received.subarray(start + length);
      if (isText) this.heard(JSON.parse(text) as Answer | Notice);
    }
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
