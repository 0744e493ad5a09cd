// Other machines that join a network of the lab. Each replaces a container, and exchanges frames while that container
// runs.

import { type OutsideNews, type RealInterface, finishChecksum, programInputs } from '@netreel/host';
import { EXIT, UserError } from '@netreel/errors';
import { type AnyRecord, recordOf } from '@netreel/sim';
import type { Borrower, RealProcesses } from './real-processes.js';
import { type TunnelEnds, Tunnels, addressTowards } from './tunnels.js';

type ProgramNews = Extract<OutsideNews, { readonly program: number }>;

/** The settings that a machine needs to join. */
export interface JoinedMachine {
  readonly ends: TunnelEnds;
  readonly interface: RealInterface;
}

interface Machine {
  readonly ends: TunnelEnds;
  /** Resolves when the machine's container has started. */
  readonly joined: Promise<JoinedMachine>;
  readonly settle: (joined: Promise<JoinedMachine>) => void;
}

/** The command of a container that stands for a machine. */
const PROGRAM = 'machine';

export class RemoteMachines {
  private readonly machines = new Map<string, Machine>();
  private readonly running = new Map<number, Machine>();
  private readonly tunnels = new Tunnels();
  private last = 0;

  constructor(
    private readonly processes: RealProcesses,
    private readonly order: (node: number, body: AnyRecord) => void,
  ) {}

  /** Registers a container, which has not started yet, as standing for the machine at `there`. */
  async expect(node: number, container: string, there: string, port: number): Promise<void> {
    const ends = { here: await addressTowards(there), there, port, number: ++this.last };
    let settle: Machine['settle'] = () => undefined;
    const joined = new Promise<JoinedMachine>((resolve) => {
      settle = resolve;
    });
    this.machines.set(`${node}/${container}`, { ends, joined, settle });
  }

  joined(node: number, container: string): Promise<JoinedMachine> {
    return (
      this.machines.get(`${node}/${container}`)?.joined
      ?? Promise.reject(new UserError(EXIT.missing, `container ${container} stands for no machine`))
    );
  }

  /** Handles a message about a machine's program. Returns false for any other program. */
  takes(node: number, news: ProgramNews): boolean {
    if (news.kind === 'program') {
      if (news.argv[0] !== PROGRAM) return false;
      this.start(node, news);
      return true;
    }
    const machine = this.running.get(news.program);
    if (machine === undefined) return false;
    if (news.kind === 'signalled') this.end(node, news.program, 0);
    if (news.kind === 'left') {
      this.running.delete(news.program);
      this.tunnels.close(machine.ends);
    }
    return true;
  }

  close(): void {
    for (const { ends } of this.running.values()) this.tunnels.close(ends);
    this.running.clear();
  }

  private start(node: number, { program, container }: Extract<ProgramNews, { kind: 'program' }>): void {
    const machine = this.machines.get(`${node}/${container}`);
    if (machine === undefined) {
      return this.refuse(node, program, 'stands for another machine, which joins by `netreel join`');
    }
    if (this.running.has(program)) return;
    this.running.set(program, machine);
    const joined = this.connect(node, container, machine.ends);
    machine.settle(joined);
    joined.catch((error: Error) => this.refuse(node, program, error.message));
  }

  private async connect(node: number, container: string, ends: TunnelEnds): Promise<JoinedMachine> {
    const { tunnels } = this;
    let first: RealInterface | undefined;
    await this.processes.lend<Borrower>(node, container, async ({ interfaces }, { frame }) => {
      [first] = interfaces;
      await tunnels.open(ends, (bytes) => frame(0, finishChecksum(bytes), 0));
      return {
        end: () => undefined,
        answer: () => undefined,
        // On an overlay, a container's second interface leads out of the lab. The machine has its own route for that.
        send: (place, bytes) => {
          if (place === 0) tunnels.send(ends, bytes);
        },
      };
    }).made;
    if (first === undefined) throw new UserError(EXIT.wrong, 'its container is in no network');
    return { ends, interface: first };
  }

  private end(node: number, program: number, status: number): void {
    this.order(node, recordOf(programInputs, { type: 'ProgramEnded', program, status }));
  }

  private refuse(node: number, program: number, why: string): void {
    const text = `netreel/machine: ${why}\n`;
    this.order(node, recordOf(programInputs, { type: 'ProgramWrote', program, stream: 'stderr', text }));
    this.end(node, program, 1);
  }
}
