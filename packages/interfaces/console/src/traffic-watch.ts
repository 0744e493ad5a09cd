// The traffic, the calls and the loads of links that a report shows. No history holds them, so they are gathered while
// the run is recorded, or else while it is executed again.

import { UserError } from '@netreel/errors';
import { type PacketWatch, Reexecution, followPackets, logLinks, readReplayPlan } from '@netreel/lab';
import { CallWatch, type NodeMaker } from '@netreel/host';
import type { Journal } from '@netreel/runtime';
import type { Commit, SimTime } from '@netreel/sim';
import { CallTable, type LinkLog, Timelines, suspectedStarts, topologyOf } from '@netreel/views';
import type { Growth, RunSnapshot } from './api.js';
import { flowsBetween } from './flows.js';
import { LONGEST_WAY_NS, PACKETS_MAX, STRETCH_NS } from './trace-packets.js';

export type RunTraffic = Pick<RunSnapshot, 'traffic' | 'trafficUntil' | 'linkSamples' | 'calls'>;
type World = Reexecution['world'];

export const NO_TRAFFIC: RunTraffic = { traffic: [], trafficUntil: 0 };

const SPAN_NS = 100_000_000;
/** Packets are followed for so many records. */
const TRACED_RECORDS_MAX = 500_000;
/** A longer run is not re-executed for the loads of its links, which cost less. */
const METERED_RECORDS_MAX = 3_000_000;
const RECORDS_BETWEEN_SAMPLES = 4096;
/** Of each workload. */
const FAILED_TIMELINES_MAX = 20;

/** Watches one run. */
export class TrafficWatch {
  private world: World | undefined = undefined;
  private packets: PacketWatch | undefined = undefined;
  private links: LinkLog | undefined = undefined;
  private readonly traffic: RunSnapshot['traffic'][number][] = [];
  private readonly table = new CallTable();
  private readonly failed = new Timelines([], FAILED_TIMELINES_MAX);
  private calls: CallWatch | undefined = undefined;
  private trafficUntil = 0;
  private packetCount = 0;
  private stretchEnd = STRETCH_NS;
  private sampledRecords = 0;

  constructor(private readonly timelines = new Timelines()) {}

  readonly began = (maker: NodeMaker, world: World): void => {
    this.world = world;
    this.calls = CallWatch.add(maker, world.machines, [this.table, this.timelines, this.failed]);
    this.packets = followPackets(maker, world, 0);
    if (topologyOf(world.lab) !== undefined) this.links = logLinks(maker, world);
  };

  readonly committed = ({ from }: Commit): void => {
    const { recordCount } = this.world!;
    if (recordCount >= this.sampledRecords + RECORDS_BETWEEN_SAMPLES) {
      this.sampledRecords = recordCount;
      this.links?.settle(from);
    }
    if (this.packets === undefined) return;
    if (from >= this.stretchEnd) {
      this.stretchEnd = from - (from % STRETCH_NS) + STRETCH_NS;
      this.countUntil(this.packets, this.stretchEnd - STRETCH_NS - LONGEST_WAY_NS);
    }
    if (this.packetCount < PACKETS_MAX && recordCount <= TRACED_RECORDS_MAX) return;
    this.packets.stop();
    this.packets = undefined;
  };

  /** What was gathered of a run that has ended at this moment; undefined if it did not run in this process. */
  end(at: SimTime): RunTraffic | undefined {
    if (this.world === undefined) return undefined;
    if (this.packets !== undefined) this.countUntil(this.packets, Number.MAX_SAFE_INTEGER);
    this.links?.settle(at);
    this.calls!.end(at);
    const { traffic, trafficUntil, links, table, timelines } = this;
    const failed = this.failed.all().filter(({ reason }) => reason === 'failed');
    const calls = { rows: table.rows(), samples: table.samples(at), timelines: timelines.all(), failed };
    return { traffic, trafficUntil, calls, ...(links && { linkSamples: links.samples }) };
  }

  private countUntil({ teller }: PacketWatch, until: SimTime): void {
    const fates = teller.takeFatesUntil(until);
    for (const at of new Set(fates.map((fate) => Math.ceil(fate.at / SPAN_NS) * SPAN_NS))) {
      this.traffic.push({ at, flows: flowsBetween(fates, at - SPAN_NS + 1, at) });
    }
    this.packetCount += fates.length;
    this.trafficUntil = until;
  }
}

/** For a run that was not watched. Nothing, if it is too long or cannot be re-executed here: the page then says so. */
export async function reexecutedTraffic(
  journal: Journal,
  { run, topology, checks }: RunSnapshot['head'],
  { records, end }: Growth,
): Promise<RunTraffic> {
  if (records > (topology === undefined ? TRACED_RECORDS_MAX : METERED_RECORDS_MAX)) return NO_TRAFFIC;
  const watch = new TrafficWatch(new Timelines(suspectedStarts(checks)));
  let copy: Reexecution | undefined;
  try {
    copy = new Reexecution(await readReplayPlan(journal, run), { sink: watch.committed });
    watch.began(copy.maker, copy.world);
    for (let until = STRETCH_NS; copy.runUntil(until); until += STRETCH_NS);
    if (end > copy.world.until) copy.runBeyond(end - copy.world.until);
    return watch.end(end)!;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return NO_TRAFFIC;
  } finally {
    copy?.maker.close();
  }
}
