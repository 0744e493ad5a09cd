// Commands that spread one run over several machines.

import { type Command, Option } from 'commander';
import type { AccountsOptions, PrepareOptions } from '../command/cluster.js';
import type { CommandContext } from '../command/context.js';
import { seed } from './arguments.js';

const SERVICES = {
  'conductor': 'drive the prepared run NETREEL_RUN to its verdict; exits 1 if a check failed',
  'host-agent': 'execute the hosts NETREEL_NODES of the run NETREEL_RUN',
  'overlay': 'execute the overlay coordinator and the router of the run NETREEL_RUN',
};

export function addCluster(program: Command, context: CommandContext): void {
  const commands = () => import('../command/cluster.js');
  const cluster = program.command('cluster').description('spread one run over machines that share Redis and NATS');
  cluster
    .command('prepare')
    .argument('<run>', 'a name for the run')
    .argument('<file>', 'a scenario file')
    .description('store a scenario and its shared folders in Redis, where conductor and agents find them')
    .addOption(new Option('--redis <url>', 'the Redis server').env('NETREEL_REDIS').makeOptionMandatory())
    .option('--seed <n>', 'override the seed of the scenario', seed)
    .action(async (run: string, file: string, options: PrepareOptions) =>
      (await commands()).prepareCommand(context, run, file, options),
    );
  for (const [service, description] of Object.entries(SERVICES)) {
    cluster
      .command(service)
      .description(description)
      .action(async () => (await import('../command/cluster-service.js')).serviceCommand(context, service));
  }
  cluster
    .command('accounts')
    .argument('[nodes...]', 'the nodes of each agent, such as host1 host2 overlay,router')
    .description('write Redis and NATS users with least privilege, and an environment file for each')
    .requiredOption('--redis <url>', 'the address of Redis, without credentials')
    .option('--nats <url>', 'the address of NATS, without credentials; workers do not need it')
    .requiredOption('-o, --out <folder>', 'where to write; accounts that are already there keep their passwords')
    .action(async (agents: string[], options: AccountsOptions) =>
      (await commands()).accountsCommand(context, agents, options),
    );
}
