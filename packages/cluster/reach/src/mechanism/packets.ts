// The calls and losses around one failure. Under heavy traffic, only the latest are kept.

import type { SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import { FlowWatcher } from '../lost/flow-watcher.js';
import { Calls } from './calls.js';
import type { Ends } from './ends.js';

/** A watcher keeps each packet and its way, so it begins anew after this many sightings. */
const SIGHTINGS_MAX = 400_000;

export class Packets {
  watcher!: FlowWatcher;
  calls!: Calls;
  private sightings = 0;

  /** `from`: since when nothing is missing. */
  constructor(
    private readonly fold: () => LabFold,
    private readonly ends: Ends,
    public from: SimTime,
  ) {
    this.begin(from);
  }

  /** Forgets the past if it leaves little room for what is to come. */
  makeRoom(now: SimTime): void {
    if (this.sightings > SIGHTINGS_MAX / 2) this.begin(now);
  }

  private begin(at: SimTime): void {
    this.from = at;
    this.sightings = 0;
    this.calls = new Calls(this.ends);
    this.watcher = new FlowWatcher(this.fold, (sighting) => {
      this.calls.see(sighting);
      if (++this.sightings > SIGHTINGS_MAX) this.begin(sighting.at);
    });
  }
}
