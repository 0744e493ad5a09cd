// Meters every link of the underlay. The router holds them all.

import type { LinkSpec, Machine, SimTime } from '@netreel/sim';
import type { LinkEvent, NodeMeter } from './meter.js';

export interface LinkSink {
  /** `link` is an index into the underlay's links. `at` may lie in the future. */
  add(link: number, event: LinkEvent, at: SimTime, sizeBytes: number): void;
}

export function allLinksMeter(machine: Machine, sink: LinkSink): Partial<NodeMeter> {
  const indexes = new Map<LinkSpec, number>(machine.lab.underlay.links?.map((link, index) => [link, index]));
  return {
    onLink: (link, event, frame, afterNs) =>
      sink.add(indexes.get(link)!, event, machine.trueNow() + afterNs, frame.wireLength),
  };
}
