// Runs a command line in a container of the user's engine.

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { type AddressInfo, type Server, createServer } from 'node:net';
import { constants } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import { EXIT, UserError, writeUserFile, makeFolder } from '@netreel/errors';
import { type ListenAddress, listenAddress } from '@netreel/lab';
import { SCENARIO_FILE } from '@netreel/project';
import type { CommandContext } from '../command/context.js';
import { browseWhenReady, clientAddressOf } from '../command/drill/init-interaction.js';
import { type InitOptions, initCommand } from '../command/drill/init.js';
import { ensureBaseImage } from './base-image.js';
import { type ContainerPlan, type RunningContainer, withContainer } from './container.js';
import { type Engine, findEngine } from './engine.js';
import { loaderCommand, packInstallation } from './installation.js';
import { jobOf } from './job.js';
import { bindsFor } from './mounts.js';
import { LOADER } from './protocol.js';
import { Session } from './session.js';
import { gitFactsFor, usedPaths } from './used-paths.js';

const FORWARDED_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const KILLED = 128 + constants.signals.SIGKILL;

export async function inDockerCommand(
  context: CommandContext,
  command: Command,
  words: readonly string[],
): Promise<void> {
  const options = command.opts<InitOptions>();
  if (options.ci === undefined) return context.exit(await runInside(context, command, words));
  if (options.drill) throw new UserError(EXIT.wrong, 'in a container, run init --drill first, and then init --ci');
  // The workflow of `init --ci` follows from this machine's Git and its installation of Netreel.
  if (existsSync(SCENARIO_FILE)) return initCommand(context, command.args, options);
  const others = words.filter((word, place) => !/^--ci(=|$)/.test(word) && words[place - 1] !== '--ci');
  const status = await runInside(context, command, others);
  if (status !== EXIT.held) return context.exit(status);
  await initCommand(context, [], { ci: options.ci, images: options.images, trial: false });
}

async function runInside(context: CommandContext, command: Command, words: readonly string[]): Promise<number> {
  const { home } = context.paths;
  const { engine, info } = await findEngine();
  makeFolder(home, 0o700);
  const binds = bindsFor(usedPaths(context, command), engine.endpoint.address);
  const plan = { info, binds, command: loaderCommand(), image: await ensureBaseImage(engine, context.notice) };
  const options = command.opts<InitOptions & { port?: number }>();
  const isConsole = command.name() === 'console';
  const address = isConsole ? listenAddress('--port', String(options.port ?? 0), undefined) : clientAddressOf(options);
  const server = address && (await listen(address));
  const port = (server?.address() as AddressInfo | undefined)?.port;
  const closeBrowser = address && !isConsole ? browseWhenReady(context, { ...address, port: port! }) : undefined;
  // An engine on another machine may have a copy of the project at the same path.
  const marker = `mounted-${randomUUID()}`;
  try {
    const job = jobOf(
      port === undefined ? words : withOption(words, `${isConsole ? '--port' : '--listen'}=${port}`),
      home,
      binds,
    );
    const gitFacts = gitFactsFor(context, command);
    writeUserFile(join(home, marker), gitFacts ? JSON.stringify(gitFacts) : '');
    const environment = { ...job.environment, NETREEL_OUTER_GIT: gitFacts && join(home, marker) };
    const session = new Session(context, { ...job, environment, samples: { ...job.samples, [home]: [marker] } });
    server?.on('connection', (socket) => session.forward(socket));
    return await runSession(context, engine, plan, session);
  } finally {
    server?.close();
    await closeBrowser?.();
    rmSync(join(home, marker), { force: true });
  }
}

async function runSession(
  context: CommandContext,
  engine: Engine,
  plan: ContainerPlan,
  session: Session,
): Promise<number> {
  let interrupt: (status: number) => void;
  const interrupted = new Promise<number>((resolve) => {
    interrupt = resolve;
  });
  let lastSignal: NodeJS.Signals | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    // A second signal must end this process even if the engine hangs.
    if (lastSignal !== undefined) process.exit(128 + constants.signals[signal]);
    lastSignal = signal;
    if (session.hasStarted) session.send({ signal });
    else interrupt(128 + constants.signals[signal]);
  };
  for (const signal of FORWARDED_SIGNALS) process.on(signal, onSignal);
  try {
    return await withContainer(engine, plan, (container) =>
      Promise.race([interrupted, serve(context, container, session), statusOf(context, container, session, plan)]),
    );
  } finally {
    for (const signal of FORWARDED_SIGNALS) process.off(signal, onSignal);
    session.close();
    // The download of an image may still be under way.
    if (lastSignal !== undefined) setTimeout(() => process.stdout.write('', () => process.exit()), 100).unref();
  }
}

async function serve(
  { paths, notice }: CommandContext,
  { channel }: RunningContainer,
  session: Session,
): Promise<never> {
  await once(channel, 'readable');
  if (String(channel.read(1)) === LOADER.needsBuild) channel.write(await packInstallation(paths.root, notice));
  return session.serve(channel);
}

/** The status of a container whose command never started must not pass for a verdict. */
async function statusOf(
  { notice }: CommandContext,
  container: RunningContainer,
  session: Session,
  { image }: ContainerPlan,
): Promise<number> {
  const status = await container.status;
  if (!session.hasStarted) throw new UserError(EXIT.unreachable, `Netreel could not start in a container of ${image}`);
  if (status === KILLED) notice('the container was killed; your engine may have too little memory');
  return status;
}

async function listen({ host, port }: ListenAddress): Promise<Server> {
  const server = createServer({ allowHalfOpen: true, noDelay: true }).listen(port, host);
  await once(server, 'listening').catch(({ code, message }: NodeJS.ErrnoException) => {
    const isTaken = code === 'EADDRINUSE';
    throw new UserError(EXIT.unreachable, isTaken ? `port ${port} is taken; port 0 picks a free one` : message);
  });
  return server;
}

/** The command takes the same port in the container, so the address that it prints holds here. */
function withOption(words: readonly string[], option: string): string[] {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  return [...words.slice(0, end), option, ...words.slice(end)];
}
