// How the execs of one host have ended.

import { engineEvents } from '@netreel/engine/events';
import { hostEvents } from '@netreel/host/records';
import { type AnyRecord, isRecord } from '@netreel/sim';

/** An exec is lost with its container's removal, its engine or its host, and then has no exit status. */
export type ExecEnd = number | 'lost' | 'none';

export class ExecEnds {
  private readonly ends = new Map<string, ExecEnd>();
  /** The container of each exec that has not ended. */
  private readonly running = new Map<string, string>();

  take(body: AnyRecord): void {
    if (isRecord(engineEvents, body, 'ExecCreated')) this.running.set(body.id, body.container);
    else if (isRecord(engineEvents, body, 'ExecEnded')) this.end(body.id, body.exitCode);
    else if (isRecord(engineEvents, body, 'ContainerRemoved')) {
      for (const [id, container] of this.running) if (container === body.id) this.end(id, 'lost');
    } else if (isRecord(engineEvents, body, 'EngineRestarted') || isRecord(hostEvents, body, 'PowerLost')) {
      for (const id of this.running.keys()) this.end(id, 'lost');
    }
  }

  of(id: string): ExecEnd {
    return this.ends.get(id) ?? 'none';
  }

  private end(id: string, end: ExecEnd): void {
    this.running.delete(id);
    this.ends.set(id, end);
  }
}
