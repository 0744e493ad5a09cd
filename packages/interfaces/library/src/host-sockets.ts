// Docker sockets of a lab's hosts, for clients such as dockerode. Each listens once somebody asks for its path.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CallDesk, DockerSocket } from '@netreel/docker-socket';
import { imageUploads } from '@netreel/guests';
import { withFreePorts } from '@netreel/outside';
import type { LabSpec } from '@netreel/sim';
import type { LabOperator } from './lab-operator.js';
import { nearestPlaces } from './recording.js';

export class HostSockets {
  private readonly desks = new Map<number, CallDesk>();
  private readonly sockets = new Map<number, Promise<DockerSocket>>();
  /** Its name is short: the kernel takes paths of 107 bytes for a socket. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'netreel-'));

  /** `wake`: told of each order; `runs`: whether the process of a host's container does. */
  constructor(
    private readonly lab: LabSpec,
    private readonly operator: LabOperator,
    private readonly wake: () => void,
    private readonly runs: (node: number, container: string) => boolean,
  ) {
    operator.heard = [];
  }

  async pathOf(node: number): Promise<string> {
    const path = join(this.folder, `${this.lab.nodes[node]!.name}.sock`);
    let socket = this.sockets.get(node);
    if (socket === undefined) {
      const desk = new CallDesk(
        () => this.operator.nextClientCall(),
        (body) => {
          this.operator.admit(node, body);
          this.wake();
        },
        (container) => this.runs(node, container),
      );
      this.desks.set(node, desk);
      this.sockets.set(
        node,
        (socket = DockerSocket.listen({ path }, withFreePorts(desk), () => this.operator.engines.profileOf(node))),
      );
    }
    (await socket).storeImages = imageUploads(this.lab.images, nearestPlaces().home);
    return path;
  }

  /** Tells clients what was answered; whether there was anything. */
  deliver(): boolean {
    const heard = this.operator.heard!;
    this.operator.heard = [];
    for (const { node, record } of heard) this.desks.get(node)?.hear(record.body);
    return heard.length > 0;
  }

  /** Whether a client waits for time to pass, and none has a program that waits for its input. */
  waitForTime(): boolean {
    const waiting = [...this.desks.values()].map((desk) => desk.waiting());
    return waiting.includes('time') && !waiting.includes('person');
  }

  /** Hangs up on everybody. */
  async close(): Promise<void> {
    for (const socket of this.sockets.values()) await (await socket).close();
    for (const desk of this.desks.values()) desk.lose();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
