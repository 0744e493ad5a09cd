// netreel init --update: moves a scenario to the newest defaults, and says what that changes.

import { EXIT, UserError } from '@netreel/errors';
import { updateScenario } from '@netreel/init';
import { SCENARIO_FILE } from '@netreel/project';
import type { CommandContext } from './context.js';

export function updateCommand(context: CommandContext, files: readonly string[]): void {
  if (files.length > 1) throw new UserError(EXIT.wrong, 'init --update takes one scenario');
  const [file = SCENARIO_FILE] = files;
  const { isWritten, generation, changes, notes } = updateScenario(file);
  if (!isWritten) return context.out(`${file} already has the newest defaults, ${generation}.\n`);
  const wrote = `Wrote defaults: ${generation} into ${file}.`;
  const lines =
    changes.length === 0
      ? [`${wrote} It behaves as before.`]
      : [
          `${wrote} From now on:`,
          ...changes.flatMap(({ effect, undo }) => [`- ${effect}`, `  To undo it, write ${undo}`]),
          'If your drill has a baseline, save a new one.',
        ];
  context.out(`${[...lines, ...notes.map((note) => `! ${note}`)].join('\n')}\n`);
}
