// The terminal that a program was started on.

import type { StreamSocket } from '@netreel/kernel';
import { StandardStream } from '../process/standard.js';
import type { NodeProcess } from '../process/node-process.js';
import type { BindingMaker } from './maker.js';
import { StreamHandle } from './stream.js';

const NORMAL_MODE = 0;

class TerminalStream extends StreamHandle {
  readonly #node: NodeProcess;
  readonly #stream: StreamSocket;

  constructor(node: NodeProcess, readonly fd: number) {
    super(node, () => this.#stream);
    this.#node = node;
    this.#stream = StreamHandle.hold(this, new StandardStream(node, fd));
    this.watch();
    // It lives as long as somebody reads.
    this.#node.loop.handles.delete(this);
  }

  override readStart(): number {
    this.#node.loop.handles.add(this);
    return super.readStart();
  }

  override readStop(): number {
    this.#node.loop.handles.delete(this);
    return super.readStop();
  }

  getWindowSize(size: number[]): number {
    const { terminal } = this.#node.sys;
    if (terminal === undefined) return this.codeOf('ENOTTY');
    [size[0], size[1]] = [terminal.columns, terminal.rows];
    return 0;
  }

  setRawMode(mode: boolean | number): number {
    const { terminal } = this.#node.sys;
    if (terminal === undefined) return this.codeOf('ENOTTY');
    const isRaw = mode !== false && mode !== NORMAL_MODE;
    terminal.echo = terminal.lineEditing = terminal.keySignals = !isRaw;
    return 0;
  }

  poll(): void { this.transfer(); }
}

export const ttyWrap: BindingMaker = (node) => ({
  ...node.native('tty_wrap'),
  isTTY: (descriptor: number) => descriptor >= 0 && descriptor <= 2 && node.sys.isTerminal(descriptor as 0 | 1 | 2),
  TTY: class TTY extends TerminalStream {
    constructor(descriptor: number) { super(node, descriptor); }
  },
});
