// The option --in-docker: which command lines run in a container, and why the others cannot.

import { type Command, Option } from 'commander';
import { EXIT, UserError } from '@netreel/errors';
import { labsUp } from '@netreel/lab';
import type { CommandContext } from '../command/context.js';
import { chooseContainerPlatform, inDockerSetting, isInContainer } from '../in-docker/setting.js';

/** These execute programs, and end when their work is done. */
const SUPPORTED = new Set(['init', 'drill', 'explore', 'run', 'doctor', 'console', 'verify', 'fork', 'rerun', 'likely',
  'why-lost', 'strace', 'reach', 'export']);

const LIVE = 'the sockets and processes of a live lab must be on this machine';
const NO_NETWORK = 'the container has no network';
const LOOPBACK = 'the console is served only on 127.0.0.1, at --port';

/** Commands that execute programs too. */
const COMMAND_OBSTACLES: Readonly<Record<string, string>> = { up: LIVE, debug: NO_NETWORK, worker: NO_NETWORK };
const OPTION_OBSTACLES: Readonly<Record<string, string>> = { live: LIVE, on: NO_NETWORK, redis: NO_NETWORK,
  store: 'the container reaches no store', listen: LOOPBACK, tls: LOOPBACK, with: 'the container has only this build' };

/** All commands must have been added. */
export function addInDocker(program: Command, context: CommandContext): void {
  const options = containerOptions();
  for (const command of program.commands) {
    if (SUPPORTED.has(command.name())) for (const option of options) command.addOption(option);
  }
  // Any other command takes them only to say why they do not apply.
  program.hook('preSubcommand', (_, command) => {
    if (command.options.some(({ long }) => long === '--in-docker')) return;
    for (const each of [command, ...command.commands]) {
      for (const option of containerOptions()) each.addOption(option.hideHelp());
    }
  });
  program.hook('preAction', async (_, command) => {
    if (!await wantsContainer(context, command)) return;
    chooseContainerPlatform();
    const { inDockerCommand } = await import('../in-docker/command.js');
    command.action(() => inDockerCommand(context, command, program.args));
  });
}

const containerOptions = (): Option[] => [
  new Option('--in-docker', 'run in a container of your Docker engine (default: NETREEL_IN_DOCKER)'),
  new Option('--no-in-docker', 'run on this machine'),
];

async function wantsContainer(context: CommandContext, command: Command): Promise<boolean> {
  const name = command.name();
  const { inDocker, images } = command.optsWithGlobals<{ inDocker?: boolean; images?: unknown }>();
  if (command.parent?.name() === 'image') {
    // These change the store that the container copies.
    if (inDocker ?? inDockerSetting()) chooseContainerPlatform();
    return false;
  }
  if (!SUPPORTED.has(name) && !(name in COMMAND_OBSTACLES)) {
    if (inDocker === true) context.notice(`--in-docker has no effect on ${name}, which runs on this machine`);
    return false;
  }
  const setting = inDocker ?? inDockerSetting();
  if (setting === undefined) {
    return name === 'init' && images === 'real' && (await import('../in-docker/offer.js')).offerContainer(context);
  }
  // The choice also holds for the commands that this one starts, and for a build that it hands over to.
  process.env['NETREEL_IN_DOCKER'] = 'off';
  if (!setting && !isInContainer()) return false;
  const obstacle = obstacleOf(context, command);
  if (obstacle === undefined) return !isInContainer();
  if (inDocker === true || isInContainer()) throw new UserError(EXIT.wrong, obstacle);
  context.notice(`${obstacle}; it runs without a container`);
  return false;
}

function obstacleOf({ paths }: CommandContext, command: Command): string | undefined {
  const name = command.name();
  const options = command.opts();
  const refusal = (what: string, reason: string): string => `${what} does not work with --in-docker: ${reason}`;
  if (name in COMMAND_OBSTACLES) return refusal(name, COMMAND_OBSTACLES[name]!);
  for (const [option, reason] of Object.entries(OPTION_OBSTACLES)) {
    if (options[option] !== undefined) return refusal(`${name} --${option}`, reason);
  }
  if (options['mode'] === 'processes') return refusal('--mode processes', 'the container has no Redis and no NATS');
  const readsLiveLab = ['console', 'reach'].includes(name) && command.args.length === 0 && labsUp(paths).length > 0;
  return readsLiveLab ? refusal(`${name} of a live lab`, LIVE) : undefined;
}
