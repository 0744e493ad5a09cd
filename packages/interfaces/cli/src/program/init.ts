// The command line of `netreel init`.

import { type Command, Option } from 'commander';
import type { CommandContext } from '../command/context.js';
import type { InitOptions } from '../command/drill/init.js';
import { seed } from './arguments.js';
import { quickDrillOptions } from './drill.js';
import { addCommand } from './traits.js';

const repeated = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** Declares the command. */
export function addInit(program: Command, context: CommandContext): void {
  addCommand(program, 'init', 'drill', { finishes: true, pinsImages: true, images: 'source', inDocker: true })
    .argument('[file...]', 'compose or stack files, their folder, or a scenario of clone (default: this folder)')
    .description(
      'write netreel.yaml, the scenario that tells a drill how to start and use your Compose project or stack',
    )
    .option('--drill', 'go on to netreel drill --quick, without starting the project again')
    .option('--profile <name>', 'enable a Compose profile; repeatable', repeated)
    .option('--env-file <file>', 'take variables from this file instead of .env; repeatable', repeated)
    .addOption(
      new Option('--images <choice>', 'run your real images, or simulate them with built-in imitations')
        .choices(['real', 'simulated'])
        .default('real'),
    )
    .option('--hosts <number>', 'spread the services over so many hosts (default: 1, or what a stack needs)', seed)
    .option('--swarm', 'deploy the files as a stack on a swarm (default: if their names or keys say so)')
    .option('--no-swarm', 'run the files as a Compose project')
    .addOption(
      new Option(
        '--interactive',
        'open the project in a browser, and learn a write that you show; adds it to an existing netreel.yaml',
      ).conflicts(['har', 'trial', 'visit', 'openapi', 'request', 'login', 'header', 'update']),
    )
    .option(
      '--listen <address>',
      'with --interactive, the [ADDRESS:]PORT for your clients (default: a free port of 127.0.0.1)',
    )
    .option('--har <file>', "repeat the requests that a browser's network tab has saved")
    .option('--test <service>', "run this Compose service's tests during and after each fault")
    .option('--openapi <file>', "the API's description, if the application serves none")
    .option('--request <line>', 'also send this command line of curl; repeatable', repeated)
    .option('--login <user:password>', "an account that the project's environment does not name")
    .option('--header <header>', "send NAME: VALUE, such as an API's token, with all requests; repeatable", repeated)
    .option('--no-visit', 'ask only for front pages and health checks, instead of exploring the application')
    .option('--no-trial', 'guess the requests, instead of starting the project once to try them')
    .addOption(new Option('--ci <service>', 'also write a job that runs netreel drill').choices(['github', 'gitlab']))
    .addOption(
      new Option(
        '--update',
        'find the data of the project, and write it into netreel.yaml or the named scenario',
      ).conflicts([
        'drill',
        'profile',
        'envFile',
        'images',
        'hosts',
        'swarm',
        'har',
        'trial',
        'ci',
        'openapi',
        'request',
        'login',
        'header',
        'visit',
        'test',
      ]),
    )
    .action(async (files: string[], options: InitOptions & { update?: true }) =>
      options.update
        ? (await import('../command/drill/init-update.js')).updateCommand(context, files)
        : (await import('../command/drill/init.js')).initCommand(context, files, options, quickDrillOptions()),
    );
}
