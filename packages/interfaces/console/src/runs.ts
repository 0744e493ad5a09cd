// The runs that pages have opened, each with what was read of it.

import { once } from 'node:events';
import {
  type EventLine,
  type JournalChoice,
  type LabState,
  type LabStatus,
  LineSearch,
  type OpenedRun,
  type Outcome,
  type Paths,
  RunIndex,
  isOutcome,
  labsUp,
  learnSecretsOfRun,
  openRun,
  queryControl,
  replayedOf,
  restoredFramesOf,
} from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { outputMask } from '@netreel/share';
import { type WatchedTimeline, conclusionOf, linkMaps, sitePlaceOf, topologyOf } from '@netreel/views';
import { type LabClock, RunFeed } from './feed.js';
import type { Calls, Links, ReachMatrix, RunHead, RunList } from './api.js';
import { Crossings } from './crossings.js';
import { LinkSource } from './link-source.js';
import { LivePackets, PACKET_LAG_NS } from './live-packets.js';
import type { RunPlace } from './packet-thread.js';
import { ExecutedPackets, type PacketList, type PacketSource, packetThread } from './packets.js';
import { changeLines, replayHead } from './replay.js';
import { HttpError } from './route.js';
import { Standbys } from './standbys.js';
import { Terminals } from './terminals.js';
import { Tracer } from './tracer.js';

/** Beyond so many, the least recently used runs that no client follows are closed. */
const OPEN_MOST = 4;

export interface RunSource {
  readonly paths: Paths;
  readonly journal: Journal;
  readonly choice: JournalChoice;
  /** How threads find a run that lies in a file of its own; by its name if absent. */
  readonly reference?: string;
  /** The console was started with `--trust`. */
  readonly trust?: boolean | undefined;
}

export class ServedRun {
  readonly lines: LineSearch;
  readonly tracer: Tracer;
  readonly crossings = new Crossings();
  private source: PacketSource | undefined;
  private linkSource: LinkSource | undefined;
  private isOfLive = false;

  private constructor(
    readonly opened: OpenedRun,
    readonly head: RunHead,
    readonly feed: RunFeed,
    private readonly from: RunSource,
    changes: readonly EventLine[] = [],
  ) {
    this.lines = new LineSearch(feed.index, changes, restoredFramesOf(opened.seeker));
    this.tracer = new Tracer(this.place);
    feed.index.onRecord = (placed, kind) => {
      if (feed.isLive) outputMask.learn(placed.record);
      this.crossings.take(placed, kind, head.nodes[placed.node]!.kind === 'router');
    };
  }

  static async open(source: RunSource, run: string): Promise<ServedRun> {
    const { paths, journal } = source;
    if (run.includes('/')) throw new HttpError(404, `no run ${JSON.stringify(run)}`);
    const opened = await openRun(paths, journal, run);
    await learnSecretsOfRun(paths, journal, run);
    const lab = labsUp(paths).find((each) => each.run === run);
    const outcome = lab === undefined ? ((await journal.summary(run)) as Partial<Outcome> | undefined) : undefined;
    const links = linkMaps(opened.lab);
    const nodes = opened.lab.nodes.map(({ name, kind }, node) => {
      const { site } = sitePlaceOf(opened.lab, node);
      return { name, kind, ...(site && { site: site.name }), ...(links.has(name) && { links: links.get(name)! }) };
    });
    const replayed = lab === undefined ? await replayedOf(opened.seeker) : undefined;
    return new ServedRun(
      opened,
      {
        run,
        nodes,
        topology: topologyOf(opened.lab),
        checks: outcome?.checks ?? [],
        measures: outcome?.measures,
        workloadFigures: outcome?.workloads,
        ...(replayed && { replay: replayHead(replayed) }),
      },
      new RunFeed(await RunIndex.open(opened.seeker), opened.lab, outcome?.virtualNs ?? 0, lab && clockOf(lab)),
      source,
      replayed && changeLines(replayed),
    );
  }

  /** The list that has the packets of a span, or will have them. */
  packets(from: number, to: number): Promise<PacketList> {
    // Once its lab is down, a run is like any other.
    if (this.isOfLive && !this.feed.isLive) {
      this.source?.close();
      this.source = undefined;
    }
    this.source ??= this.packetSource();
    return this.source.listFor(from, to);
  }

  /** What the links carried in a span. */
  async links(from: number, to: number): Promise<Links> {
    if (this.head.topology === undefined) return { loads: { from, to, links: [] }, trouble: '' };
    const { loads, trouble } = await this.metered(from, to, false);
    return { loads, trouble };
  }

  /** The calls between services that have ended in a span. */
  async calls(from: number, to: number): Promise<Calls> {
    const { edges, trouble } = await this.metered(from, to, true);
    return { edges, trouble };
  }

  private metered(from: number, to: number, wantsCalls: boolean): Promise<Links & Calls> {
    const { end, isLive } = this.feed;
    if (this.linkSource?.lab !== undefined && !isLive) {
      this.linkSource.close();
      this.linkSource = undefined;
    }
    this.linkSource ??= new LinkSource(this.place, this.liveLab());
    const lagMaxNs = isLive && to > end - PACKET_LAG_NS ? PACKET_LAG_NS : 0;
    return this.linkSource.ask({ from, to: Math.min(to, end), lagMaxNs, wantsCalls });
  }

  /** Who reaches whom at a moment. */
  reach(at: number, signal: AbortSignal): Promise<ReachMatrix> {
    return this.askThread({ reachAt: at }, signal);
  }

  /** Of the failed requests that were due at a moment. */
  timelines(at: number, signal: AbortSignal): Promise<WatchedTimeline[]> {
    return this.askThread({ failedAt: at }, signal);
  }

  /** The work ends when `signal` is aborted. */
  private async askThread<T>(question: { reachAt: number } | { failedAt: number }, signal: AbortSignal): Promise<T> {
    const thread = packetThread({ ...this.place, ...question });
    try {
      return (await once(thread, 'message', { signal }))[0] as T;
    } catch (error) {
      throw new HttpError(409, (error as Error).message);
    } finally {
      void thread.terminate();
    }
  }

  private get place(): RunPlace {
    const { paths, choice, trust, reference = this.opened.manifest.run } = this.from;
    return { paths, choice, trust, reference };
  }

  private liveLab(): LabState | undefined {
    return this.feed.isLive ? labsUp(this.from.paths).find(({ run }) => run === this.opened.manifest.run) : undefined;
  }

  private packetSource(): PacketSource {
    const order = this.place;
    const lab = this.liveLab();
    this.isOfLive = lab !== undefined;
    return lab === undefined ? new ExecutedPackets(order) : new LivePackets(lab, order, () => this.feed.end);
  }

  close(): void {
    this.source?.close();
    this.linkSource?.close();
    this.tracer.close();
    this.feed.close();
  }
}

export class ServedRuns {
  /** The one that was asked for last stands last. */
  private readonly open = new Map<string, Promise<ServedRun>>();
  readonly standbys: Standbys;
  readonly terminals = new Terminals();

  constructor(private readonly source: RunSource) {
    this.standbys = new Standbys(source);
  }

  async list(): Promise<RunList> {
    const { journal, paths } = this.source;
    const labs = [...labsUp(paths)].sort((a, b) => Number(b.name === paths.lab) - Number(a.name === paths.lab));
    const runs = await Promise.all(
      (await journal.runs()).map(async ({ run, createdAt, seed, variables, forks }) => {
        const fork = forks?.at(-1);
        const summary = labs.some((lab) => lab.run === run)
          ? undefined
          : ((await journal.summary(run)) as Partial<Outcome> | undefined);
        const undecided = isOutcome(summary) ? conclusionOf(summary.checks).undecided.length : 0;
        return {
          run,
          createdAt,
          verdict: summary?.verdict ?? 'unfinished',
          ...(undecided > 0 && { undecided }),
          seed,
          ...(variables && { variables }),
          ...(fork && { forkOf: { run: fork.from, at: fork.at } }),
        };
      }),
    );
    return { runs, live: labs.map(({ run, name, hosts }) => ({ run, name: name ?? null, hosts: Object.keys(hosts) })) };
  }

  get(run: string): Promise<ServedRun> {
    const served = this.open.get(run) ?? ServedRun.open(this.source, run);
    this.open.delete(run);
    this.open.set(run, served);
    served.catch(() => this.open.delete(run));
    for (const [name, old] of [...this.open].slice(0, -OPEN_MOST)) {
      old.then(
        ({ feed }) => {
          if (!feed.isFollowed) this.close(name);
        },
        () => undefined,
      );
    }
    return served;
  }

  closeAll(): void {
    this.standbys.close();
    this.terminals.close();
    for (const run of [...this.open.keys()]) this.close(run);
  }

  private close(run: string): void {
    void this.open.get(run)?.then(
      (served) => served.close(),
      () => undefined,
    );
    this.open.delete(run);
  }
}

/** After `reset` the same lab records another run. */
const clockOf =
  (lab: LabState): LabClock =>
  async () =>
    (await queryControl(lab.control, { do: 'state' })) === lab.run ? (await statusOf(lab))?.virtualNs : undefined;

/** Undefined once the lab is down. */
export function statusOf({ control }: LabState): Promise<LabStatus | undefined> {
  return queryControl(control, { do: 'status' });
}
