// A recorded run, executed again with a debugger on one of its programs. While that stands still, so does the whole
// lab: nothing times out, and nothing is written.

import { EXIT, UserError } from '@netreel/errors';
import { NEVER, type SimTime, formatTime } from '@netreel/sim';
import { DebuggedPrograms, type Stop } from './debugged-programs.js';
import { type UncaughtError, firstUncaught } from './first-uncaught.js';
import { Inspector } from './inspector.js';
import { lastLineAt } from './last-line.js';
import { RealFiles } from './real-files.js';
import { type Choice, RecordedPrograms } from './recorded-programs.js';
import type { OpenReplay, Replay } from './replay.js';

export interface DebugWish {
  /** A container; the only one with a program of Node.js if not said. */
  readonly program?: string | undefined;
  /** Where the program stops first: at the first line that it runs from then on (NEVER: in its last moment), */
  readonly at: SimTime;
  /** or at the first error behind that which no code of it catches. */
  readonly untilError: boolean;
  /** Where its files are, if not where they came from. */
  readonly folder?: string | undefined;
  readonly port?: number | undefined;
}

export interface DebugObserver {
  /** Debuggers can connect. */
  listening(url: string): void;
  attached(): void;
  printed(text: string, isError: boolean): void;
  /** `place`: a file and a line. */
  paused(at: SimTime, place: string): void;
  /** A file has another text than the run had: breakpoints in it find nothing. */
  changed(file: string): void;
  /** What was done in the debugger has led the run elsewhere. */
  differs(at: SimTime): void;
}

export async function debugRun(open: OpenReplay, wish: DebugWish, observer: DebugObserver): Promise<void> {
  const recorded = new RecordedPrograms();
  const replay = await open((commit) => recorded.learn(commit));
  const choice = recorded.choose(wish.program, wish.at === NEVER ? 0 : wish.at);
  const at = wish.at === NEVER ? lastLineAt(replay, choice) : wish.at;
  const error = wish.untilError ? mustFail(replay, choice, at) : undefined;
  const inspector = await Inspector.open(`${replay.run}: ${choice.name}`, wish.port);
  try {
    observer.listening(inspector.url);
    if (error !== undefined) inspector.awaitError(error.text);
    await inspector.ready();
    observer.attached();
    execute(replay, choice, error ?? { at }, wish.folder, inspector, observer);
  } finally {
    await inspector.close();
  }
}

function mustFail(replay: Replay, choice: Choice, from: SimTime): UncaughtError {
  const error = firstUncaught(replay, choice, from);
  if (error !== undefined) return error;
  throw new UserError(EXIT.missing, `${choice.name} caught all of its errors${
    from === 0 ? '' : ` from ${formatTime(from)} on`}`);
}

function execute(replay: Replay, choice: Choice, stop: Stop, folder: string | undefined, inspector: Inspector,
  observer: DebugObserver): void {
  const files = new RealFiles(replay.lab.sharedFolders ?? [], folder, (file) => observer.changed(file));
  const programs = new DebuggedPrograms(replay.lab.nodes.map(({ name }) => name), choice, stop, files, {
    printed: (text, isError) => {
      observer.printed(text, isError);
      inspector.printed(text, isError);
    },
    paused: (at, place) => observer.paused(at, place),
  });
  const execution = replay.start(programs, (at) => observer.differs(at));
  programs.hosts = execution.hosts;
  execution.runUntil(Infinity);
  if (programs.count === 0) throw new UserError(EXIT.missing, `${choice.name} ran no Node.js program`);
}
