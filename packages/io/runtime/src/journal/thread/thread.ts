// The thread that writes a long run down: links commits, brings them to the store, and waits for it.

import { parentPort, workerData } from 'node:worker_threads';
import { saveCodeCache } from '@netreel/errors';
import { JournalFault, type NodeWriter } from '../journal.js';
import { journalAt } from '../place.js';
import type { Call, Calls, Failure, Reply, ThreadStart } from './calls.js';

const port = parentPort!;
const reply = (message: Reply): void => port.postMessage(message);

const journal = journalAt((workerData as ThreadStart).place, {
  report: (notice) => reply({ kind: 'report', notice }),
  waits: (reason) => reply({ kind: 'waits', reason }),
});
const writers: NodeWriter[] = [];

const works: { readonly [K in keyof Calls]: (what: Calls[K][0]) => Promise<Calls[K][1]> } = {
  open: async ({ run, node }) => {
    const writer = await journal.writer(run, node);
    return { writer: writers.push(writer) - 1, epoch: writer.epoch, last: writer.last };
  },
  append: async ({ writer, commits }) => {
    const opened = writers[writer]!;
    const result = await opened.appendPacked(commits);
    return { result, last: opened.last };
  },
  finish: async ({ run, summary }) => { await journal.finish(run, summary); return undefined; },
  remove: async ({ run }) => { await journal.remove(run); return undefined; },
  close: async () => { await journal.close(); saveCodeCache(); return undefined; },
};

function failureOf(error: unknown): Failure {
  if (!(error instanceof Error)) return { message: String(error) };
  const { message, stack } = error;
  return { message, ...(stack !== undefined && { stack }), ...(error instanceof JournalFault && { code: error.code }) };
}

port.on('message', ({ id, name, what }: Call) => {
  (works[name] as (what: unknown) => Promise<unknown>)(what).then(
    (answer) => reply({ kind: 'answer', id, answer }),
    (error: unknown) => reply({ kind: 'failure', id, failure: failureOf(error) }));
});
reply({ kind: 'ready' });
