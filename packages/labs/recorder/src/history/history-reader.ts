// A process that reads a recording or a run as a history, since the reader of a scenario cannot wait for a promise.
//
//   history-reader PATHS FOLDER|REEL|RUN
//
// It prints the history as a run carries it, or nothing for an unknown run. With status 2 it prints a refusal.

import { statSync } from 'node:fs';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { type Paths, withJournal, withRun } from '@netreel/lab';
import { TableError, carriedText } from '@netreel/network-history';
import { recordingHistory } from './recording.js';
import { runHistory } from './run.js';

async function read(paths: Paths, reference: string): Promise<string> {
  const isPath = reference.includes('/');
  if (isPath && statSync(reference).isDirectory()) return carriedText(recordingHistory(reference));
  const redis = process.env['NETREEL_JOURNAL'];
  const choice = redis ? { redis } : {};
  const ignore = (): void => undefined;
  const isNamed = ({ run }: { readonly run: string }): boolean => reference === 'last' || run.startsWith(reference);
  if (!isPath && !(await withJournal(paths, choice, ignore, (journal) => journal.runs())).some(isNamed)) return '';
  return carriedText(await withRun(paths, choice, reference, ignore, runHistory));
}

const print = (text: string, status: number): boolean => process.stdout.write(text, () => process.exit(status));

read(JSON.parse(process.argv[2]!) as Paths, process.argv[3]!).then(
  (text) => print(text, 0),
  (error: unknown) => {
    const isKnown = error instanceof UserError || error instanceof TableError;
    const known = isKnown ? error : pathError(error);
    if (known === undefined) throw error;
    return print(known.message, EXIT.wrong);
  },
);
