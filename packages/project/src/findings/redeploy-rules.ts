// Rules for what a redeploy loses: data, and requests in flight.

import { posix } from 'node:path';
import type { ContainerState, Observation } from '@netreel/explore';
import { SECOND } from '@netreel/sim';
import { hasClients } from '../drill/conversations.js';
import { lostDataOf } from '../drill/lost-data.js';
import { requestsOf } from '../drill/requests.js';
import { roughly } from '../drill/table.js';
import { settingsOf } from './evidence.js';
import type { Match, Rule, RunFacts } from './finding.js';
import { lostByTask } from './update-rules.js';

type Stop = Observation['stops'][number];

const SHELLS = ['sh', 'ash', 'bash', 'dash', 'zsh'];
/** The last command of a script, if it is a simple one without assignments. */
const LAST_COMMAND = /(?<=^|;|&&|\n)(\s*)(?!done\b|fi\b|esac\b|wait\b)([\w./-]+(?: [^;&|\n]*)?\s*)$/;
const LONGER_GRACE_FACTOR = 6;

export const dataOutsideVolume: Rule = (facts) => {
  const { cell: { service }, target, seen } = facts;
  const { folder = '', isCertain } = lostDataOf(facts, seen) ?? {};
  if (!isCertain) return [];
  const volumes = target.containers[0]!.mounts.filter(({ type }) => type === 'volume').map((each) => each.target);
  const source = `${service}-saved`;
  const override = { service: { volumes: [{ type: 'volume', source, target: folder }] }, volumes: { [source]: {} } };
  return [{
    service, key: 'volumes',
    title: `${service} loses its data at every redeploy`,
    evidence: [`it syncs files in ${folder}, which is removed with its container`,
      volumes.length === 0 ? 'it has no volume' : `its volume is at ${volumes.join(', ')}`],
    ...(folder === '/' ? { remedy: 'let it write into a volume' }
      : { remedy: `mount a volume at ${folder}`, override }),
  }];
};

function stopsOf({ fault, seen, target, variant }: RunFacts): Stop[] {
  if (fault !== 'redeploy' || variant.release === 'broken') return [];
  return seen.stops.filter(({ service }) => service === target.name).slice(0, variant.release ? undefined : 1);
}

/** The requests that were sent before `at`, and failed. */
function lostBefore({ seen, cell }: RunFacts, at: number): number {
  return seen.workloads.flatMap(({ load }) => (load === undefined ? [] : requestsOf(load, cell.faultAt - SECOND)))
    .filter(({ dueAt, failure }) => failure !== undefined && dueAt < at).length;
}

const isBehindShell = ({ commands: [first, child] }: ContainerState): boolean =>
  child !== undefined && SHELLS.includes(posix.basename(first![0] ?? ''));

const killedAfter = ({ signalledAt, endedAt }: Stop): string => `it was killed after ${roughly(endedAt - signalledAt)}`;

/** A first process that serves nobody and has no child to pass the signal to, such as `sleep`, gets only a note. */
export const ignoredStop: Rule = (facts) => stopsOf(facts).flatMap((stop): Match[] => {
  const { service } = stop;
  const [container] = facts.target.containers as [ContainerState];
  const isServing = hasClients(facts.control.seen, service) || (settingsOf(facts, service)?.ports ?? []).length > 0
    || lostBefore(facts, Infinity) > 0;
  if (!stop.wasKilled || stop.reaction !== undefined) return [];
  const lost = facts.variant.release ? lostByTask(facts, stop) : lostBefore(facts, stop.endedAt);
  const harm = lost === 0 ? [] : [`requests in flight were lost: ${lost}`];
  const title = `${service} does not end on its stop signal, ${container.stopSignal}`;
  if (isBehindShell(container) && container.commands[1]![0] !== 'sleep') {
    const program = posix.basename(container.commands[1]![0] ?? '');
    return [{ service, title, key: 'command', remedy: 'start the program with `exec`', ...withExec(facts, container),
      evidence: [`${killedAfter(stop)}; its first process is a shell, which passes no signal on to ${program}`,
        ...harm] }];
  }
  return !isServing ? [] : [{ service, title, evidence: [`${killedAfter(stop)}, and had shown no reaction`, ...harm],
    remedy: 'handle the signal, or give it `init: true`: Linux drops signals that a first process does not handle',
    override: { service: { init: true } } }];
});

/** The Compose file's own `sh -c` line, with `exec` before its last command. */
function withExec(facts: RunFacts, { service, commands }: ContainerState): Pick<Match, 'override'> {
  const command = settingsOf(facts, service)?.command ?? [];
  const script = command.at(-1) ?? '';
  const program = LAST_COMMAND.exec(script)?.[2]!.split(/\s/)[0];
  const isRunning = program !== undefined && commands[1]!.join(' ').includes(posix.basename(program));
  if (!/^-\w*c$/.test(command.at(-2) ?? '') || !isRunning) return {};
  return { override: { service: { command: [...command.slice(0, -1), script.replace(LAST_COMMAND, '$1exec $2')] } } };
}

export const slowStop: Rule = (facts) => stopsOf(facts)
  .filter(({ wasKilled, reaction }) => wasKilled && reaction !== undefined)
  .map((stop) => {
    const grace = `${LONGER_GRACE_FACTOR * Math.max(facts.target.containers[0]!.graceNs / SECOND, 1)}s`;
    return { service: stop.service, key: 'stop_grace_period',
      title: `${stop.service} is killed while it shuts down`,
      evidence: [`it logs: ${stop.reaction!}`, killedAfter(stop)],
      remedy: `give it \`stop_grace_period: ${grace}\`, or a stop_signal on which it does not wait for its clients`,
      override: { service: { stop_grace_period: grace } } };
  });

export const cutRequests: Rule = (facts) => stopsOf(facts).flatMap((stop) => {
  const { service, wasKilled, signalledAt } = stop;
  const lost = facts.variant.release ? lostByTask(facts, stop) : lostBefore(facts, facts.cell.faultAt);
  // Behind other services, a request in flight may reach this one only after an orderly end.
  const mayBeOrderly = stop.exitCode === 0 && hasClients(facts.control.seen, service);
  return wasKilled || lost === 0 || mayBeOrderly ? [] : [{
    service,
    title: `${service} drops the requests in flight when it is stopped`,
    evidence: [`it exited with status ${stop.exitCode}, ${roughly(stop.endedAt - signalledAt)} after its stop signal`,
      `requests that had begun before were lost: ${lost}`],
    remedy: 'let it stop accepting and finish its requests on that signal, or name its graceful one as stop_signal',
  }];
});
