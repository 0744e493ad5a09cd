// Commands that live a lab: scenarios, forks, searches, and recorded runs once more.

import { quirkNames } from '@netreel/sim';
import { Command, Option } from 'commander';
import type { CommandContext } from '../command/context.js';
import type { ExploreOptions } from '../command/drill/explore.js';
import type { ForkOptions } from '../command/replay/fork.js';
import type { LikelyOptions } from '../command/drill/likely.js';
import type { RerunOptions } from '../command/replay/rerun.js';
import type { RunOptions } from '../command/experiment/run.js';
import type { VerifyOptions } from '../command/replay/verify.js';
import { bytes, engine, mode, redis, seconds, seed, variable } from './arguments.js';
import { output } from './outputs.js';
import { onRecordingBuild, trust, withBuild, askingForTrust } from './recording-build.js';
import { addCommand } from './traits.js';

export function addRuns(program: Command, context: CommandContext): void {
  addCommand(program, 'run', 'experiment',
    { runs: 'writes', finishes: true, pinsImages: true, images: 'choice', inDocker: true, onWorkers: true })
    .argument('<file...>', 'a scenario; several files, a folder or a pattern make a batch')
    .description('run a scenario and evaluate its checks')
    .addOption(mode().default('embedded'))
    .option('--max-history <size>', 'with --mode processes: fail a run when its history has this size, such as 500MB ' +
      '(default: half of the memory)', bytes)
    .option('--seed <number>', 'override the seed of the file', seed)
    .addOption(engine()).addOption(variable())
    .option('--sweep <name=values>', 'run for each value of a variable or of seed, as in A,B or 1..5; repeatable',
      (text, before: string[] = []) => [...before, text])
    .option('--json', 'print the result as one JSON object on the last line')
    .addOption(output('--html <file>',
      'write an HTML report with plots; for several files, one per run into this folder', 'page'))
    .addOption(output('--csv <file>', 'write a row for each run, with its variables and measures', 'runsCsv'))
    .addOption(output('--series-csv <file>',
      'write a row for each value of each series, with its variables, seed and time', 'seriesCsv'))
    .addOption(output('--requests-csv <file>',
      'write a row for each request of each workload, with its time, latency and result', 'requestsCsv'))
    .option('--svg <folder>', 'write each plot as an SVG file; for several files, into a subfolder for each run')
    .addOption(output('--junit <file>', 'write the checks as JUnit XML', 'junit'))
    .option('--strict', 'also fail for what the verdict does not cover, such as a stand-in')
    .addOption(new Option('--cause <when>', 'repeat a failed run to prove its cause; auto does so within 10 s of ' +
      'CPU time (default: NETREEL_CAUSE, else auto)').choices(['auto', 'always', 'never']))
    .action(async (files: string[], options: RunOptions) =>
      (await import('../command/experiment/run.js')).runCommand(context, files, options));
  addCommand(program, 'check', 'experiment', { runs: 'none' })
    .argument('<files...>', 'scenarios')
    .description('validate scenario files without running them')
    .option('--seed <number>', 'override the seed of the file', seed)
    .option('--values <kind>', 'of a history: what its series without a telling name measure, such as rtt-ms')
    .action(async (files: string[], options: { seed?: number; values?: string }) =>
      (await import('../command/experiment/check.js')).checkCommand(context, files, options));
  addCommand(program, 'schema', 'experiment', { runs: 'none', secrets: 'none' })
    .description('print the JSON Schema of scenario files, for editors')
    .action(async () => (await import('../command/experiment/check.js')).schemaCommand(context));
  addCommand(program, 'tour', 'experiment', { runs: 'writes', finishes: true })
    .description('run the tour over processes, then in one process, and compare the history hashes')
    .addOption(mode())
    .action(async (options: { mode?: 'embedded' | 'processes' }) =>
      (await import('../command/experiment/tour.js')).tourCommand(context, options.mode));
  addFork(program, context);
  addRerun(program, context);
  addExplore(program, context);
  addCommand(program, 'likely', 'drill', { runs: 'writes', finishes: true, pinsImages: true, inDocker: true })
    .argument('<run>')
    .description('estimate when a failure became likely, by running other futures from moments of a run')
    .addOption(redis())
    .option('--moments <number>', 'number of moments to branch from', seed, 12)
    .option('--futures <number>', 'futures per moment', seed, 20)
    .option('--check <name>', 'check to examine (default: the first that failed)')
    .option('--parallel <number>', 'concurrent futures (default: the number of cores)', seed)
    .addOption(output('--svg <file>', 'write the result as a chart', 'plot'))
    .option('--json', 'print the result as one JSON object on the last line')
    .addOption(trust())
    .action(askingForTrust(async (run: string, options: LikelyOptions) =>
      (await import('../command/drill/likely.js')).likelyCommand(context, run, options)));
  addCommand(program, 'verify', 'replay', { finishes: true, inDocker: true })
    .argument('<run>')
    .description('re-execute a recorded run and compare every record')
    .addOption(redis())
    .option('--anyway', 're-execute even if another build recorded the run, and show the first difference')
    .option('--json', 'print JSON')
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, options: VerifyOptions) =>
      (await import('../command/replay/verify.js')).verifyCommand(context, run, options)));
}

function addExplore(program: Command, context: CommandContext): void {
  addCommand(program, 'explore', 'drill',
    { runs: 'writes', finishes: true, pinsImages: true, images: 'choice', inDocker: true, onWorkers: true })
    .argument('<file>', 'a scenario, or the folder of a Compose project with test commands for Antithesis')
    .description('run a scenario under many fault schedules and shrink each failure to a minimal one')
    .option('--runs <number>', 'number of schedules to try', seed, 1000)
    .option('--time <duration>', 'wall-clock limit, shrinking included, such as 60s', seconds)
    .option('--run-time <duration>', 'wall-clock limit of one schedule (default: 20 times the run without faults, ' +
      'and at least 60s)', seconds)
    .option('--strict', 'also fail for what the verdicts do not cover, such as a stand-in')
    .option('--parallel <number>', 'concurrent runs (default: the number of cores)', seed)
    .option('--seed <number>', 'seed of the first run; later runs count up from it', seed, 1)
    .addOption(engine()).addOption(variable())
    .addOption(new Option('--fixed <name...>', 'known Docker bugs to switch off in every run').choices(quirkNames))
    .option('--first', 'stop at the first finding')
    .option('--no-shrink', 'report failures without shrinking them')
    .addOption(new Option('--strategy <name...>', 'use only these strategies, such as crash-points or chase')
      .conflicts('guidance'))
    .option('--no-guidance', 'draw every schedule at random, as --strategy random does')
    .option('--coverage', "report which functions of the real images' programs ran, and list the others")
    .option('--no-record', 'do not record a run of each finding')
    .option('--out <folder>', 'write the failing scenarios here')
    .addOption(output('--html <file>', 'write the findings and their runs as one HTML file', 'page'))
    .option('--json', 'print the result as one JSON object on the last line')
    .action(async (file: string, options: ExploreOptions) =>
      (await import('../command/drill/explore.js')).exploreCommand(context, file, options));
}

function addFork(program: Command, context: CommandContext): void {
  addCommand(program, 'fork', 'replay', { runs: 'writes', finishes: true, inDocker: true })
    .argument('<run>')
    .description('branch a new run from a moment of a recorded one')
    .requiredOption('--at <moment>', 'virtual time at which the runs diverge')
    .addOption(redis())
    .option('--seed <number>', 'use another seed from that moment on', seed)
    .option('--add <step...>', 'add scenario steps, such as "host1: docker rm -f a" or "fault: { loss: 10% }"')
    .option('--alone', 'run only the added steps, not the rest of the scenario')
    .option('--live', 'continue as a live lab, with a Docker socket for each host')
    .addOption(new Option('--pace <pace>', 'with --live: the pace, as for up').choices(['1x', 'max']))
    .addOption(new Option('--standby <folder>').hideHelp())
    .option('-d, --detach', 'with --live: run in the background; return when every host answers')
    .option('--json', 'print the result as one JSON object on the last line')
    .addOption(trust())
    .action(askingForTrust(async (run: string, options: ForkOptions) =>
      (await import('../command/replay/fork.js')).forkCommand(context, run, options)));
}

function addRerun(program: Command, context: CommandContext): void {
  addCommand(program, 'rerun', 'replay',
    { runs: 'writes', finishes: true, pinsImages: true, images: 'choice', inDocker: true })
    .argument('<run>')
    .description('play the scenario or the inputs of a recorded run on this build, as a new run, and compare both')
    .addOption(engine()).addOption(variable())
    .addOption(redis())
    .addOption(trust())
    .option('--json', 'print the result as one JSON object on the last line')
    .action(askingForTrust(async (run: string, options: RerunOptions) =>
      (await import('../command/replay/rerun.js')).rerunCommand(context, run, options)));
}
