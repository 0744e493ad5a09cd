// The netreel command line: one description of every command, its arguments and options.

import { Command } from 'commander';
import type { CommandContext } from '../command/context.js';
import { netreelLine, storeLiveRuns, versionText } from '@netreel/lab';
import { addCluster } from './cluster.js';
import { addDrill } from './drill.js';
import { addRealEngines } from './real-engines.js';
import { addImageOptions, addImages } from './images.js';
import { addInit } from './init.js';
import { addLive } from './live.js';
import { addReading } from './reading.js';
import { addRuns } from './runs.js';
import { addTransfer } from './transfer.js';
import { addWorkers } from './workers.js';

/** Every command with its arguments and options. `behind`: the words after a `--`, which are another program's. */
export function programOf(context: CommandContext, behind: readonly string[] = []): Command {
  const program = new Command('netreel')
    .description('A Docker network that you can break, rewind and replay.')
    .version(versionText(), '-V, --version', 'print the version, the commit and the name of the build')
    .exitOverride()
    .enablePositionalOptions()
    .configureOutput({
      writeOut: context.out,
      writeErr: context.err,
      outputError: (text, write) => write(text.replace(/^error: /, 'netreel: ')),
    })
    .showHelpAfterError(`(${netreelLine('--help')} lists the commands)`);
  program.hook('preAction', async (_, { registeredArguments }) => {
    if (registeredArguments.some((argument) => argument.name() === 'run')) await storeLiveRuns(context.paths);
  });
  addInit(program, context);
  addDrill(program, context);
  addImages(program, context);
  addRuns(program, context);
  addLive(program, context, behind);
  addReading(program, context, behind);
  addRealEngines(program, context);
  addWorkers(program, context);
  addCluster(program, context);
  addTransfer(program, context);
  addImageOptions(program);
  for (const command of program.commands) command.helpGroup(groupOf(command.name()));
  // Of the command that tells about commands, which commander adds by itself.
  program.commandsGroup(OTHER).helpCommand(true);
  return program;
}

const OTHER = 'Other:';
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Your project:': ['init', 'drill'],
  'A live lab:': ['up', 'status', 'env', 'docker', 'attach', 'join', 'fault', 'step', 'reset', 'down'],
  'Scenarios:': ['run', 'check', 'explore', 'schema', 'tour'],
  'Real images:': ['image', 'doctor'],
  'Real clusters:': ['clone', 'agree', 'record'],
  'Files:': ['export', 'import', 'ca'],
  'Many machines:': ['worker', 'workers', 'cluster'],
  [OTHER]: ['completion'],
};

/** Where `--help` lists a command: what is in no other group is about recorded runs. */
function groupOf(name: string): string {
  return Object.keys(GROUPS).find((heading) => GROUPS[heading]!.includes(name)) ?? 'Recorded runs:';
}
