// The command that repeats a cell on a real engine.

import { type Command, InvalidArgumentError } from 'commander';
import type { CommandContext } from '../command/context.js';
import { addCommand } from './traits.js';

export function addConfirm(program: Command, context: CommandContext): void {
  addCommand(program, 'confirm', 'drill', { runs: 'none', finishes: true })
    .argument('<test-file>', "the scenario that a finding names after 'open', in .netreel/drills")
    .description("repeat a finding's fault on a real Docker engine, in a copy of the project")
    .requiredOption('--docker <url>', 'the engine: unix:///PATH, ssh://[USER@]HOST or tcp://HOST:PORT')
    .option('--tls <folder>', 'folder with ca.pem, cert.pem and key.pem for a tcp:// engine')
    .option('--repeats <count>', 'runs with the fault', repeats, 3)
    .option('-y, --yes', 'do not ask before the copy is created')
    .option('--json', 'print the result as one JSON object')
    .action(async (file: string, options) =>
      (await import('../command/drill/confirm.js')).confirmCommand(context, file, options),
    );
}

function repeats(text: string): number {
  if (/^([1-9]\d?|100)$/.test(text)) return Number(text);
  throw new InvalidArgumentError('expected a number from 1 to 100');
}
