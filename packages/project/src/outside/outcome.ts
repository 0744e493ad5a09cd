// What the calls to an outside service add to its cell.

import type { Observation } from '@netreel/explore';
import type { Subject } from '../drill/subject.js';
import { type Cell, roughly } from '../drill/table.js';
import { longestWaitsOf, repeatedWritesOf, stuckClientsOf } from './calls.js';

export function withCalls(cell: Cell, subject: Subject, seen: Observation): Cell {
  const { name, kind } = subject.target;
  if (kind !== 'outside') return cell;
  const repeated = repeatedWritesOf(subject, seen).map(({ call: { client, method, path } }) =>
    ({ check: 'writes arrive once', detail: `${client} has repeated ${method} ${path}` }));
  const waits = longestWaitsOf(subject, seen).filter(({ ending }) => ending !== 'open')
    .map(({ client, waitedNs }) => `${client} waited up to ${roughly(waitedNs)} for a call`);
  const judged: Cell = { ...cell, failedChecks: [...cell.failedChecks, ...repeated], notes: [...cell.notes, ...waits],
    ...(repeated.length > 0 && { repeatsWrites: true }) };
  const silent = cell.problems.length > 0 ? [] : stuckClientsOf(subject, seen);
  if (silent.length === 0) return judged;
  const problems = silent.map((client) => `${client} runs, but never calls ${name} again`);
  const stuck = { ...judged, silent, problems };
  delete stuck.recoveryNs;
  return stuck;
}
