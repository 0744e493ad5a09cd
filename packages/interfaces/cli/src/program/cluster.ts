// Commands that spread one run over several machines.

import { type Command, Option } from 'commander';
import type { PrepareOptions } from '../command/experiment/cluster-prepare.js';
import type { AccountsOptions } from '../command/experiment/cluster.js';
import type { CommandContext } from '../command/context.js';
import { EXIT, UserError } from '@netreel/errors';
import { bytes, seed } from './arguments.js';
import { imagesOption } from './images.js';
import { LAB_OPTIONS } from './live.js';
import { addCommand } from './traits.js';

const SERVICES = {
  'conductor':
    'drive the prepared run NETREEL_RUN to its verdict, or a live lab until it is down; exits 1 if a check failed',
  'host-agent': 'execute the hosts NETREEL_NODES of the run NETREEL_RUN',
  'overlay': 'execute the overlay service and the router of the run NETREEL_RUN',
};

export function addCluster(program: Command, context: CommandContext): void {
  const cluster = addCommand(program, 'cluster', 'experiment').description(
    'spread a live lab or one run over machines that share Redis and NATS',
  );
  addPrepare(cluster, context);
  for (const [service, description] of Object.entries(SERVICES)) {
    cluster
      .command(service)
      .description(description)
      .action(async () => (await import('../command/experiment/cluster-service.js')).serviceCommand(context, service));
  }
  cluster
    .command('accounts')
    .argument('[nodes...]', 'the nodes of each agent, such as host1 host2 overlay,router')
    .description('write Redis and NATS users with least privilege, and an environment file for each')
    .requiredOption('--redis <url>', 'the address of Redis, without credentials')
    .option('--nats <url>', 'the address of NATS, without credentials; workers do not need it')
    .requiredOption('-o, --out <folder>', 'where to write; accounts that are already there keep their passwords')
    .action(async (agents: string[], options: AccountsOptions) =>
      (await import('../command/experiment/cluster.js')).accountsCommand(context, agents, options),
    );
}

function addPrepare(cluster: Command, context: CommandContext): void {
  const continueOption = new Option(
    '--continue <old>',
    'go on from the end of this stopped lab, as after an upgrade; the file and all options of the lab but '
      + '--max-history are taken from it',
  );
  const { maxHistory: _maxHistory, ...labOptions } = LAB_OPTIONS;
  const liveOptions = [...Object.values(labOptions).map((make) => make()), imagesOption(), continueOption];
  const prepare = cluster
    .command('prepare')
    .argument('<run>', 'a name for the run')
    .argument('[file]', 'a scenario file; a live lab needs none')
    .description('store a scenario and its shared folders in Redis, where conductor and agents find them')
    .addOption(new Option('--redis <url>', 'the Redis server').env('NETREEL_REDIS').makeOptionMandatory())
    .option('--seed <n>', 'override the seed of the scenario', seed)
    .option(
      '--max-history <size>',
      'end the run when its history has this size, such as 500MB (default: half of the memory that Redis may '
        + 'still use, and at most 2GB with --live)',
      bytes,
    )
    .option('--live', 'make a live lab, which goes on after its steps; the options below need this one')
    .action(async (run: string, file: string | undefined, options: PrepareOptions) => {
      const given = liveOptions.find((option) => prepare.getOptionValueSource(option.attributeName()) === 'cli');
      if (given !== undefined && options.live !== true) throw new UserError(EXIT.wrong, `${given.long} needs --live`);
      if (options.continue !== undefined) {
        return (await import('../command/experiment/cluster-continue.js')).continueCommand(
          context,
          run,
          options.continue,
          options,
        );
      }
      await (await import('../command/experiment/cluster-prepare.js')).prepareCommand(context, run, file, options);
    });
  for (const option of liveOptions) prepare.addOption(option);
}
