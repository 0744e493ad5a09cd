// Faults at the links of containers: asked where a frame crosses a veth pair, in either direction.

import type { ContainerRow, EngineTables, NetworkRow } from '@netreel/engine';
import type { Crossing, KernelTables, LinkRow } from '@netreel/kernel';
import type { AnyRecord } from '@netreel/sim';
import type { Frame, FramePool } from '@netreel/wire';
import { resetFor, tooBigFor } from './answer.js';
import type { Faults } from './faults.js';
import type { FaultRule } from './rule.js';
import { isNamed } from './targets.js';
import { Traffic } from './traffic.js';

/** Who is at the inner end of a pair, and whether the frame goes there. */
interface Place {
  readonly container: ContainerRow;
  readonly network: NetworkRow | undefined;
  readonly direction: 'in' | 'out';
}

export class InsideFaults implements Crossing {
  constructor(private readonly faults: Faults, private readonly tables: EngineTables,
    private readonly kernel: KernelTables, private readonly pool: FramePool) {}

  cross(link: LinkRow, frame: Frame, arrive: (frame: Frame, afterNs: number) => void,
    comeBack: (frame: Frame) => void): boolean {
    const traffic = new Traffic({ type: 'FrameCrossed', frame } as AnyRecord, frame);
    const fate = this.faults.inside(String(link.index), (rule) => this.isAt(rule, link), traffic);
    if (fate === undefined) {
      arrive(frame, 0);
      return true;
    }
    if (fate.lostTo === '') {
      for (const afterNs of fate.copies) arrive(this.pool.copy(frame), fate.delayNs + afterNs);
      arrive(frame, fate.delayNs);
      return true;
    }
    const answer = fate.answer === 'reset' ? resetFor(frame)
      : fate.answer === 'too-big' ? tooBigFor(frame, this.gatewayOf(link), fate.mtu) : undefined;
    if (answer !== undefined) comeBack(this.pool.adopt({ buffer: answer, start: 0, end: answer.length }));
    return false;
  }

  private isAt({ inside }: FaultRule, link: LinkRow): boolean {
    const place = this.placeOf(link);
    if (inside === undefined || place === undefined) return false;
    const { container, network, direction } = inside;
    return (direction === 'both' || direction === place.direction)
      && (container === '' || isNamed(place.container, container))
      && (network === '' || network === place.network?.name || network === place.network?.id);
  }

  private placeOf(link: LinkRow): Place | undefined {
    const peer = this.kernel.links.get(link.peer);
    for (const container of this.tables.containers.values()) {
      const { netns, endpoints } = container;
      if (netns === '' || netns === 'host') continue;
      const inner = link.netns === netns ? link : peer?.netns === netns ? peer : undefined;
      if (inner === undefined) continue;
      const endpoint = endpoints.find((each) => each.interface === inner.name);
      return { container, network: this.tables.networks.get(endpoint?.network ?? ''),
        direction: inner === link ? 'out' : 'in' };
    }
    return undefined;
  }

  private gatewayOf(link: LinkRow): number {
    const peer = this.kernel.links.get(link.peer);
    return this.kernel.links.get(peer?.master ?? 0)?.addresses[0]?.address ?? 0;
  }
}
