// Forks that are prepared while a page shows a run. Re-execution only goes forward, so a page has two standbys: the
// near one goes right up to the moment, and the far one stays behind for when the user steps back.

import { readDuration } from '@netreel/text';
import type { CommandResult, ForkProgress, ShownMoment } from './api.js';
import type { RunSource } from './runs.js';
import { StandbyProcess } from './standby-process.js';

/** How far the far standby stays behind. */
const STEP_BACK_NS = 30_000_000_000;
/** Each standby takes as much memory as the lab. */
const PAGES_MAX = 2;

export class Standbys {
  /** The one that moved last stands last. */
  private readonly pages = new Set<PageStandbys>();

  constructor(private readonly source: RunSource) {}

  /** Returns what a page calls with each new moment, and with undefined when it goes away. */
  open(run: string, tell: (progress: ForkProgress) => void): (moment: ShownMoment | undefined) => void {
    if (process.env['NETREEL_STANDBY'] === 'off') return () => undefined;
    const page = new PageStandbys(this.source, run, tell);
    return (moment) => {
      this.pages.delete(page);
      if (moment !== undefined) this.pages.add(page);
      for (const old of [...this.pages].slice(0, -PAGES_MAX)) old.show(undefined);
      page.show(moment);
    };
  }

  /** Carries out `fork RUN --at MOMENT --live --detach`. Undefined for other words, and if no standby can. */
  async fork(words: readonly string[], lab: string): Promise<CommandResult | undefined> {
    const [command, run, option, typed = '', ...rest] = words;
    const at = readDuration(typed);
    if (command !== 'fork' || option !== '--at' || typeof at !== 'number' || rest.join(' ') !== '--live --detach') {
      return undefined;
    }
    const [best] = [...this.pages]
      .filter((page) => page.run === run)
      .flatMap((page) => page.usable(at).map((standby) => ({ page, standby })))
      .sort((one, other) => other.standby.reached - one.standby.reached);
    const text = await best?.page.release(best.standby).fork(typed, lab);
    return text === undefined ? undefined : { isOk: true, text, status: 0, stdout: text, stderr: '' };
  }

  close(): void {
    for (const page of this.pages) page.show(undefined);
    this.pages.clear();
  }
}

class PageStandbys {
  private far: StandbyProcess | undefined;
  private near: StandbyProcess | undefined;
  private moment: ShownMoment | undefined;
  /** After a fork nothing is prepared until the moment moves. */
  private isHeld = false;

  constructor(
    private readonly source: RunSource,
    readonly run: string,
    private readonly tell: (progress: ForkProgress) => void,
  ) {}

  show(moment: ShownMoment | undefined): void {
    this.moment = moment;
    this.isHeld = false;
    this.steer();
  }

  usable(at: number): StandbyProcess[] {
    return [this.far, this.near].flatMap((each) => (each?.hasFailed === false && each.reached <= at ? [each] : []));
  }

  /** The other standby stops where it is, so that this one has the processor. */
  release(standby: StandbyProcess): StandbyProcess {
    if (standby === this.far) this.far = undefined;
    else this.near = undefined;
    for (const other of [this.far, this.near]) other?.approach(0);
    this.isHeld = true;
    return standby;
  }

  private steer(): void {
    const { at, isMoving } = this.moment ?? { at: -1, isMoving: true };
    this.far = kept(this.far, at);
    this.near = kept(this.near, at);
    if (this.moment === undefined) return;
    try {
      if (at > STEP_BACK_NS) (this.far ??= this.start()).approach(at - STEP_BACK_NS);
      // The far one goes first, unless the near one has a head start.
      if (isMoving || (this.far?.isBusy === true && this.near === undefined)) this.near?.approach(0);
      else (this.near ??= this.start()).approach(at);
    } catch {
      // A home folder that cannot be written has no room for a fork either, and `fork` says so.
    }
    const usable = this.usable(at);
    this.tell({
      reached: Math.max(0, ...usable.map(({ reached }) => reached)),
      isBusy: usable.some(({ isBusy }) => isBusy),
    });
  }

  private start(): StandbyProcess {
    return new StandbyProcess(this.source, this.run, () => {
      if (!this.isHeld) this.steer();
    });
  }
}

/** Ends one that has passed the moment. One that has failed keeps its place: the next would fail too. */
function kept(standby: StandbyProcess | undefined, at: number): StandbyProcess | undefined {
  if (standby === undefined || standby.reached <= at) return standby;
  standby.end();
  return undefined;
}
