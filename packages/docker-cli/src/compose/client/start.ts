// Starts containers in the order of their dependencies, and waits for their conditions.

import { type Json, MILLISECOND, writeDuration } from '@netreel/sim';
import { containerExec } from '../../container/exec.js';
import { containerLogs } from '../../container/watch.js';
import { command } from '../../daemon.js';
import { dig, listOf, numberOf, textOf } from '../../json.js';
import { Output } from '../../output.js';
import { attempted, refuse } from '../../refusal.js';
import type { Conversation } from '../../step.js';
import { type Condition, isJob } from '../project/model.js';
import { startOrder } from '../project/start-order.js';
import { type ComposeSession, type Member, option } from './session.js';

/** Compose asks this often. */
const POLL_NS = 500 * MILLISECOND;
const LOG_LINES = 10;

/** A condition of `depends_on`, or `ready`: running and not unhealthy or starting, or ended with 0. */
export type Awaited = Condition | 'ready';

/** Starts the containers of these services. Other services count as ready. */
export function* startServices(session: ComposeSession, names: readonly string[], limitNs = Infinity):
  Conversation<void> {
  const members = yield* session.membersOf(names);
  for (const action of startOrder(session.project, names)) {
    if (action.kind === 'wait') {
      yield* awaitServices(session, [action.service], action.condition, { limitNs, required: action.required });
      continue;
    }
    for (const name of action.services) {
      const own = members.filter(({ service }) => service === name);
      if (own.length === 0) refuse(`service "${name}" has no container to start`);
      for (const member of own) yield* startMember(session, member);
    }
  }
}

function* startMember(session: ComposeSession, member: Member): Conversation<void> {
  const { status } = yield* command('POST', `/containers/${member.id}/start`);
  if (status !== 304) yield* runHooks(session, member, 'post_start');
  session.progress(`Container ${member.name}`, status === 304 ? 'Running' : 'Started');
}

/** Runs a service's hooks in one of its containers. */
export function* runHooks(session: ComposeSession, member: Member, key: 'post_start' | 'pre_stop'): Conversation<void> {
  for (const hook of session.project.services[member.service]?.[key] ?? []) {
    const exit = yield* session.docker(containerExec, [...option('user', hook.user), ...option('env', hook.environment),
      ...option('privileged', hook.privileged), ...option('workdir', hook.working_dir), member.id,
      ...hook.command ?? refuse(`service ${member.service}: a hook of ${key} needs a command`)]);
    if (exit !== 0) refuse(`${member.service} hook exited with status ${exit}`);
  }
}

/** Waits until all containers of the services meet a condition. A failure shows the end of the container's log. */
export function* awaitServices(session: ComposeSession, names: readonly string[], condition: Awaited,
  { limitNs, required }: { readonly limitNs: number; readonly required: boolean }): Conversation<void> {
  const members = yield* session.membersOf(names);
  const missing = names.find((name) => !members.some(({ service }) => service === name));
  if (missing !== undefined) refuse(`service "${missing}" has no container`);
  // A program that fails at its start runs for a moment, so `ready` must hold at two looks in a row.
  let before = '';
  for (let waitedNs = 0; ; waitedNs += POLL_NS) {
    const states: Json[] = [];
    for (const { id } of members) states.push(dig((yield* command('GET', `/containers/${id}/json`)).body, 'State') ?? {});
    const verdicts = members.map(({ service }, place) => judge(states[place]!,
      condition === 'ready' && isJob(session.project, service) ? 'service_completed_successfully' : condition));
    const seen = JSON.stringify([verdicts, states.map((state) => dig(state, 'StartedAt'))]);
    if (verdicts.every((each) => each === 'met') && (condition !== 'ready' || seen === before)) break;
    before = seen;
    const isOver = waitedNs >= limitNs;
    const place = verdicts.findIndex((each) => each !== 'met' && (each !== 'pending' || isOver));
    if (place >= 0) {
      const why = verdicts[place] === 'pending' ? `is still ${stateText(states[place]!)} after ${writeDuration(limitNs)}`
        : verdicts[place]!;
      const failure = `container ${members[place]!.name} ${why}${yield* evidence(session, members[place]!, states[place]!)}`;
      if (required) refuse(condition === 'ready' ? failure : `dependency failed to start: ${failure}`);
      return session.output.complain(`WARNING: optional dependency failed to start: ${failure}`);
    }
    yield { kind: 'pause', ns: POLL_NS };
  }
  const done = { ready: 'Ready', service_started: 'Started', service_healthy: 'Healthy',
    service_completed_successfully: 'Exited' }[condition];
  for (const { name } of members) session.progress(`Container ${name}`, done);
}

/** `met`, `pending`, or why the condition can no longer be met. */
function judge(state: Json, condition: Awaited): string {
  const [status, health] = [dig(state, 'Status'), dig(state, 'Health', 'Status')].map(textOf);
  const exit = numberOf(dig(state, 'ExitCode'));
  if (status === 'created') return 'was not started';
  if (condition === 'service_started') return 'met';
  if (status === 'exited' || status === 'dead') return exit === 0 && condition !== 'service_healthy' ? 'met' : `exited (${exit})`;
  if (condition === 'service_completed_successfully' || status === 'restarting') return 'pending';
  if (health === '') return condition === 'ready' ? 'met' : 'has no healthcheck configured';
  return health === 'healthy' ? 'met' : health === 'unhealthy' ? 'is unhealthy' : 'pending';
}

function stateText(state: Json): string {
  const status = textOf(dig(state, 'Status'));
  return (status === 'running' && textOf(dig(state, 'Health', 'Status'))) || status;
}

function* evidence(session: ComposeSession, { id }: Member, state: Json): Conversation<string> {
  const output = new Output();
  yield* attempted(session.docker(containerLogs, [`--tail=${LOG_LINES}`, id], output));
  const check = textOf(dig(listOf(dig(state, 'Health', 'Log')).at(-1), 'Output'));
  const quoted = (title: string, text: string): string =>
    (text.trim() === '' ? '' : `\n${title}:\n${text.trimEnd().replace(/^/gm, '  ')}`);
  return quoted('Its last health check', check) + quoted('The end of its log', output.chunks.map(({ text }) => text).join(''));
}
