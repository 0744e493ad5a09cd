// The runs that pages have opened, each with what was read of it.

import { type JournalChoice, type LabState, type LabStatus, type Paths, askControl, labsUp,
  openRun } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { type LabClock, RunFeed } from './feed.js';
import type { RunList } from './api.js';
import { ExecutedPackets, LivePackets, type PacketList, type PacketSource } from './packets.js';
import { HttpError } from './route.js';

/** Further runs make room: the one that was asked for least recently goes. */
const OPEN_MOST = 4;

export interface RunSource {
  readonly paths: Paths;
  readonly journal: Journal;
  readonly choice: JournalChoice;
  /** How threads find a run that lies in a file of its own; by its name if absent. */
  readonly reference?: string;
}

export class ServedRun {
  private source: PacketSource | undefined;
  private isOfLive = false;

  constructor(readonly feed: RunFeed, private readonly from: RunSource) {}

  get opened(): RunFeed['opened'] {
    return this.feed.opened;
  }

  async packets(): Promise<PacketList> {
    // Once its lab is down, a run can be executed again.
    if (this.isOfLive && !this.feed.isLive) this.close();
    this.source ??= this.open();
    await this.source.update();
    return this.source.list;
  }

  private open(): PacketSource {
    const { paths, choice, reference = this.opened.manifest.run } = this.from;
    const lab = labsUp(paths).find(({ run }) => run === this.opened.manifest.run);
    this.isOfLive = lab !== undefined;
    return lab === undefined ? new ExecutedPackets({ paths, choice, reference }) : new LivePackets(lab);
  }

  close(): void {
    this.source?.close();
    this.source = undefined;
  }
}

export class ServedRuns {
  /** The one that was asked for last stands last. */
  private readonly open = new Map<string, Promise<ServedRun>>();

  constructor(private readonly source: RunSource, private readonly report: (text: string) => void) {}

  async list(): Promise<RunList> {
    const { journal, paths } = this.source;
    const runs = await Promise.all((await journal.runs()).map(async ({ run, createdAt }) => {
      const summary = await journal.summary(run) as { readonly verdict?: string } | undefined;
      return { run, createdAt, verdict: summary?.verdict ?? 'unfinished' };
    }));
    return { runs, live: labsUp(paths).map(({ run, name, hosts }) =>
      ({ run, name: name ?? null, hosts: Object.keys(hosts) })) };
  }

  get(run: string): Promise<ServedRun> {
    const served = this.open.get(run) ?? this.serve(run);
    this.open.delete(run);
    this.open.set(run, served);
    served.catch(() => this.open.delete(run));
    const [oldest] = this.open.keys();
    if (this.open.size > OPEN_MOST) this.close(oldest!);
    return served;
  }

  closeAll(): void {
    for (const run of [...this.open.keys()]) this.close(run);
  }

  private async serve(run: string): Promise<ServedRun> {
    const { paths, journal } = this.source;
    if (run.includes('/')) throw new HttpError(404, `no run ${JSON.stringify(run)}`);
    const lab = labsUp(paths).find((each) => each.run === run);
    const feed = new RunFeed(journal, await openRun(paths, journal, run), lab && clockOf(lab),
      ({ message }) => this.report(`${run}: ${message}`));
    await feed.begun;
    return new ServedRun(feed, this.source);
  }

  private close(run: string): void {
    void this.open.get(run)?.then((served) => served.close(), () => undefined);
    this.open.delete(run);
  }
}

const clockOf = (lab: LabState): LabClock => async () => (await statusOf(lab))?.virtualNs;

/** Undefined once the lab is down. */
export async function statusOf({ control }: LabState): Promise<LabStatus | undefined> {
  const answer = await askControl(control, { do: 'status' });
  return answer?.ok === true ? JSON.parse(answer.text) as LabStatus : undefined;
}
