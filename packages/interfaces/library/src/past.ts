// Recorded runs from a test: any moment of one can be asked, and nothing in it moves.

import { dockerWords } from '@netreel/host';
import { measureLater, mustHaveReached, openRun as openRecorded, pastHost, withRun } from '@netreel/lab';
import { measuresShape } from '@netreel/scenario';
import { NEVER } from '@netreel/sim';
import { EXIT, UserError } from '@netreel/errors';
import { type PastHost, askDocker, askShell } from '@netreel/views';
import { type Duration, millisecondsOf, nanosecondsOf } from './duration.js';
import { type Result, failedChecks } from './failures.js';
import type { Measurement, Measures } from './measure.js';
import { asWritten } from './read-options.js';
import { nearestPlaces } from './recording.js';
import type { Tables } from './tables.js';

/** A host at a moment of a recorded run. */
export interface HostThen {
  /**
   * Runs a read-only command, such as `docker ps` or `ip route`, and returns its standard output. Throws when its exit
   * status is not 0, and when it would change something or send a packet.
   */
  run(line: string): Promise<string>;
  /** Like `run`, but returns the result for any exit status. */
  try(line: string): Promise<Result>;
}

/** A moment of a recorded run. */
export interface Moment {
  /** A host by its name; the first by default. Its methods throw if it does not exist. */
  host(name?: string): HostThen;
  /** The tables of all nodes at this moment. */
  tables(): Promise<Tables>;
}

/** A recorded run. */
export interface RecordedRun {
  /** A moment: milliseconds since the start, a string such as `'10s'`, or `'end'`. Throws if it is invalid. */
  at(moment: Duration | 'end'): Moment;
  /** Takes measures, such as `{ p99: { workload: 'puts', take: 'p99' } }`. Throws if one is outside its bounds. */
  measure(measures: Measures): Promise<readonly Measurement[]>;
}

/**
 * Opens a recorded run: by its name, an unambiguous beginning of it, `'last'`, or the path of a `.reel` file. If the
 * run does not exist, the first query throws.
 */
export function openRun(run: string): RecordedRun {
  return {
    at: (moment) => momentIn(run, moment === 'end' ? NEVER : nanosecondsOf('at', moment)),
    measure: (measures) => measureIn(run, measures),
  };
}

async function measureIn(reference: string, wanted: Measures): Promise<readonly Measurement[]> {
  const text = JSON.stringify(asWritten(measuresShape, wanted, 'measure'));
  const { measures = [], checks } = await withRun(
    nearestPlaces(),
    {},
    reference,
    () => undefined,
    (journal, run) => measureLater(journal, run, 'measure', text),
  );
  if (checks.every(({ held }) => held)) return measures;
  throw new UserError(EXIT.failed, failedChecks(checks).join('\n'));
}

function momentIn(reference: string, at: number): Moment {
  const hosts = new Map<string | undefined, Promise<PastHost>>();
  const opened = <T>(work: (run: Awaited<ReturnType<typeof openRecorded>>) => Promise<T>): Promise<T> => {
    const paths = nearestPlaces();
    return withRun(
      paths,
      {},
      reference,
      () => undefined,
      async (journal, run) => {
        const recorded = await openRecorded(paths, journal, run);
        await mustHaveReached(journal, run, recorded.lab, at);
        return work(recorded);
      },
    );
  };
  const hostThen = (name: string | undefined): HostThen => {
    const ask = async (line: string): Promise<Result> => {
      let host = hosts.get(name);
      if (host === undefined) hosts.set(name, (host = opened((recorded) => pastHost(recorded, at, name))));
      const then = await host;
      const words = dockerWords(line);
      const { exit, stdout, stderr } =
        words === undefined
          ? askShell(then, line)
          : askDocker(
              then,
              words.map(({ text }) => text),
            );
      return { exit, stdout, stderr, at: millisecondsOf(then.at) };
    };
    return {
      try: ask,
      run: async (line) => {
        const { exit, stdout, stderr } = await ask(line);
        if (exit !== 0) throw new UserError(EXIT.failed, `${line}: ${stderr.trim() || `exit status ${exit}`}`);
        return stdout;
      },
    };
  };
  return {
    host: hostThen,
    tables: () => opened(async ({ lab, seeker }) => (await seeker.tablesAt(at, [...lab.nodes.keys()])).fold),
  };
}
