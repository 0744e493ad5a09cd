// RUN: a command in a container of the image so far.

import type { Operation } from '@netreel/sim';
import { createContainer } from '../container/create.js';
import { shortId } from '../container/lookup.js';
import { removeContainer } from '../container/remove.js';
import { STAND_IN_LABEL } from '../container/stand-in.js';
import { startContainer } from '../container/start.js';
import { waitContainer } from '../container/wait.js';
import { containerTree } from '../file/spaces.js';
import type { ImageRow } from '../image/row.js';
import { isRefusal } from '../refusal.js';
import type { Build, Failed, StageState } from './build.js';
import { shellOf } from './config-step.js';
import type { Flaw, Instruction } from './parse.js';
import { RUNTIMES, becomeStandIn, isTolerant } from './stand-in.js';

export function* runStep(build: Build, state: StageState, { rest, json, text }: Instruction):
  Operation<Flaw | undefined> {
  const { core, request } = build;
  const { config, image } = state;
  if (image === undefined) return { flaw: 'No image was generated. Is your Dockerfile empty?' };
  const command = json ?? [...shellOf(config), ...(rest === '' ? [] : [rest])];
  const args = argsOf(state);
  const line = [...(args.length === 0 ? [] : [`|${args.length}`, ...args]), ...command].join(' ');
  const found = build.known(state, config, line);
  if (found !== undefined) {
    build.goOn(state, found);
    const { comment = '' } = found;
    if (comment.startsWith(INCOMPLETE)) becomeStandIn(build, state, runtimesIn(`${rest} ${comment}`));
    return undefined;
  }
  const created = createContainer(core, containerFor(build, state, image, command, args));
  if (isRefusal(created)) return { flaw: created.message };
  const { id } = created;
  build.say(` ---> Running in ${shortId(id)}\n`);
  const failed = yield* execute(build, id, command);
  if (failed !== undefined && !isTolerant(build, state)) {
    if (request.forceRemove) yield* removeContainer(core, id, true, true);
    return failed;
  }
  if (failed !== undefined) build.say('netreel: this step failed in the simulation; the build goes on\n');
  const output = core.tables.containers.get(id)?.output.map((piece) => piece.text) ?? [];
  // Also where a script of the project has called the installer.
  const refused = output.flatMap((piece) => REFUSAL.exec(piece)?.[1] ?? []).slice(0, 1);
  const isIncomplete = isTolerant(build, state) && (failed !== undefined || /--mount=\S*(?:bind|source=)/.test(text)
    || refused.length > 0 || output.some((piece) => piece.startsWith('netreel: ')));
  if (request.remove) build.say(`Removing intermediate container ${shortId(id)}\n`);
  build.store(state, config, line, [...(args.length === 0 ? [] : [`|${args.length}`, ...args]), ...command], id,
    containerTree(id), isIncomplete ? [INCOMPLETE, ...refused].join(': ') : '');
  if (request.remove) yield* removeContainer(core, id, true, true);
  if (isIncomplete) becomeStandIn(build, state, runtimesIn([rest, ...refused].join(' ')));
  return undefined;
}

/** The comment of a step's image, by which a later build finds in its cache that the step was not carried out. */
const INCOMPLETE = 'not fully simulated';
/** What an installer says when it is asked to download. */
const REFUSAL = /\b(npm|pip)\b.* in a simulated container/;

const runtimesIn = (text: string): typeof RUNTIMES => RUNTIMES.filter(({ tools }) => tools.test(text));

function* execute(build: Build, id: string, command: readonly string[]): Operation<Flaw | Failed | undefined> {
  const { core } = build;
  const started = yield* startContainer(core, id);
  if (isRefusal(started)) return { flaw: started.message };
  const ended = yield* waitContainer(core, id, 'not-running');
  for (const { stream, text } of core.tables.containers.get(id)?.output ?? []) {
    build.say(stream === 'stderr' ? `\u001b[91m${text}\u001b[0m` : text);
  }
  const code = isRefusal(ended) ? 1 : ended.exitCode;
  return code === 0 ? undefined
    : { code, flaw: `The command '${command.join(' ')}' returned a non-zero code: ${code}` };
}

const NO_CHECK = { intervalNs: 0, timeoutNs: 0, startPeriodNs: 0, retries: 0 } as const;

/** `NAME=value` of ARGs that no ENV hides, by name. */
function argsOf({ args, config }: StageState): readonly string[] {
  const hidden = new Set((config.Env ?? []).map((entry) => entry.slice(0, entry.indexOf('='))));
  return [...args].filter(([name]) => !hidden.has(name)).map(([name, value]) => `${name}=${value}`).sort();
}

function containerFor({ request }: Build, { config }: StageState, image: ImageRow, command: readonly string[],
  args: readonly string[]): Parameters<typeof createContainer>[1] {
  return {
    name: '', image: image.id, hostname: '', domainname: '', user: config.User, attachStdin: false, attachStdout: true,
    attachStderr: true, tty: false, openStdin: false, stdinOnce: false, env: args, cmd: command, entrypoint: [''],
    workingDir: config.WorkingDir, labels: { [STAND_IN_LABEL]: 'job' }, volumes: [], exposedPorts: [],
    stopSignal: '', stopTimeout: -1,
    macAddress: '', networks: new Map(), healthcheck: { ...NO_CHECK, test: ['NONE'] },
    host: { networkMode: request.networkMode === '' ? 'default' : request.networkMode, autoRemove: false,
      restartPolicy: { name: '', maximumRetryCount: 0 }, dns: [], dnsSearch: [], dnsOptions: [],
      extraHosts: request.extraHosts, links: [], portBindings: {}, publishAllPorts: false, privileged: false,
      sent: request.hostConfig },
  };
}
