// netreel init --update: names the data of a scenario's project.

import { EXIT, UserError } from '@netreel/errors';
import { updateData } from '@netreel/init';
import { SCENARIO_FILE } from '@netreel/project';
import type { CommandContext } from '../context.js';

export async function updateCommand(context: CommandContext, files: readonly string[]): Promise<void> {
  if (files.length > 1) throw new UserError(EXIT.wrong, 'init --update takes one scenario');
  const [file = SCENARIO_FILE] = files;
  const { isWritten, notes } = await updateData(context, file);
  if (isWritten) context.out(`Wrote data into ${file}. To undo it, write data: []\n`);
  else if (notes.length === 0) context.out(`${file} needs no change.\n`);
  for (const note of notes) context.out(`! ${note.replaceAll('\n', '\n  ')}\n`);
}
