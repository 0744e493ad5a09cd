// netreel export --elle: the history of a workload's clients, for the checkers of Elle and Jepsen.

import { EXIT, UserError, writeUserFile } from '@netreel/errors';
import { recordsInOrder } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import type { Redaction } from '@netreel/share';
import { type LabSpec, NEVER } from '@netreel/sim';
import { type ClientHistory, elleHistoryOf } from '@netreel/checkers';
import { CommandResults, type RecordedCommand, readClientHistory } from '@netreel/views';

/** Writes the history of the workload `name`, or of the only one. Returns the options with which elle-cli checks it. */
export async function exportElle(
  journal: Journal,
  run: string,
  lab: LabSpec,
  file: string,
  name: string | undefined,
  redaction: Redaction | undefined,
): Promise<string> {
  const histories = await recordedHistories(journal, run, lab);
  const names = histories.map((history) => history.name).join(', ');
  const chosen = histories.filter((history) => name === undefined || history.name === name);
  if (histories.length === 0) throw new UserError(EXIT.missing, `${run} has no history of a workload with operations`);
  if (chosen.length === 0) {
    throw new UserError(EXIT.missing, `no workload ${JSON.stringify(name)} in ${run}; there are ${names}`);
  }
  if (name === undefined && chosen.length > 1) throw new UserError(EXIT.wrong, `choose by --workload among ${names}`);
  const elle = elleHistoryOf(chosen.at(-1)!);
  if (typeof elle === 'string') throw new UserError(EXIT.wrong, elle);
  const lines = elle.entries.map((entry) => JSON.stringify(redaction?.mask(entry) ?? entry));
  writeUserFile(file, `[\n${lines.join(',\n')}\n]\n`, { mode: 0o600 });
  return elle.options;
}

async function recordedHistories(journal: Journal, run: string, lab: LabSpec): Promise<ClientHistory[]> {
  const results = lab.nodes.map(() => new CommandResults(lab, Infinity));
  const commands = new Set<RecordedCommand>();
  for await (const batch of recordsInOrder(journal, run, lab, { upTo: NEVER })) {
    for (const { node, record } of batch) {
      const command = results[node]!.take(record);
      if (command?.line.includes('load --clients ') === true) commands.add(command);
    }
  }
  return [...commands].flatMap(({ stdout }) => readClientHistory(stdout) ?? []);
}
