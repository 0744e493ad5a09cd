// The option --try of trace and reach: runs steps in a fork, and finds what they open and close.

import { EXIT, UserError } from '@netreel/errors';
import {
  copiedTables,
  forkMoment,
  openRun,
  reachAt,
  readReplayPlan,
  skipText,
  unreproducedCaveats,
  withRun,
} from '@netreel/lab';
import { listOf, reachChanges, residentsOf, sshWarnings, swarmWarnings } from '@netreel/reach';
import { type LabSpec, NEVER } from '@netreel/sim';
import { describeCaveat } from '@netreel/views';
import { stringify } from 'yaml';
import { recordBranch } from '@netreel/requests';
import { ageCaveats } from '../../report/clone-notes.js';
import type { Tried } from '../../report/tried.js';
import type { AskOptions } from './asked-lab.js';
import type { CommandContext } from '../context.js';
import { namesServers } from '../experiment/servers.js';
import { askingAtTerminal } from '../trust.js';

/** For containers that the steps have restarted. */
const SETTLE = 'wait: 5s';
/** ufw and docker end with status 0 when they get no answer. */
const QUESTION = /[[(]y[|/]n[\])]\??\s*(Aborted)?$/i;
/** A fix for a live lab, whose command no host has. */
const END_OF_FAULT = /^\s*netreel fault rm (?:-- )?(.+)$/;
const NOT_FOUND = 127;
const LINES_SHOWN = 3;
/** Each probes every port, twice. */
const CONTAINER_SENDERS_MAX = 100;

export function trySteps(
  context: CommandContext,
  reference: string,
  options: AskOptions,
): Promise<Tried & { unseen: readonly string[] }> {
  const { paths, notice } = context;
  return withRun(paths, options, reference, notice, async (journal, before) => {
    const plan = await readReplayPlan(journal, before);
    const at = await forkMoment(journal, plan, options.at ?? 'end');
    const steps = options.try!.map((step) => withHostName(step, plan.lab));
    const failures: string[] = [];
    const printed: string[] = [];
    const { run: after } = await recordBranch(
      context,
      plan,
      {},
      {
        ...askingAtTerminal,
        result: ({ startedAt, step, complaints, stdout, stderr, ...result }) => {
          if (startedAt < at) return;
          const output = `${stdout}${stderr}`.trim();
          const head = step.title === '' ? '' : `${step.title}: `;
          const lack = result.exit === NOT_FOUND ? '; the lab lacks that program' : '';
          if (complaints.length > 0) failures.push(`${head}${output || complaints.join('; ')}${lack}`);
          else if (result.skipped) failures.push(`${head}${skipText(result)}`);
          else if (QUESTION.test(output)) failures.push(`${head}nobody answers its question; add --force`);
          else if (output !== '') printed.push(...output.split('\n').slice(-LINES_SHOWN));
        },
      },
      { from: before, at, add: [...steps, SETTLE], alone: true },
    ).catch(blameTry);
    if (failures.length > 0) throw new UserError(EXIT.wrong, `--try failed in the trial: ${failures[0]}`);
    const old = (await copiedTables((await openRun(paths, journal, before)).seeker, at)).tables();
    const residents = residentsOf(old);
    const machines = residents.filter(({ kind }) => kind !== 'container').map(({ name }) => name);
    const isLarge = residents.length - machines.length > CONTAINER_SENDERS_MAX;
    const filter = isLarge ? { from: machines } : {};
    const first = reachAt(plan, at - 1, filter);
    return withRun(paths, { trust: options.trust }, after, notice, async (files) => {
      const second = reachAt(await readReplayPlan(files, after), NEVER, filter);
      const fresh = await copiedTables((await openRun(paths, files, after)).seeker, NEVER);
      const unknown = second.cells.filter(({ state }) => state === 'unknown');
      return {
        before,
        after,
        steps,
        printed,
        unseen: [...(second.caveats ?? []), ...ageCaveats(plan.lab, 'docker' in options || namesServers(options))],
        changes: reachChanges(first, second),
        warnings: [
          ...sshWarnings(first, second, plan.lab.clone?.sshPorts),
          ...swarmWarnings(old, fresh.tables(), fresh.at),
        ],
        caveats: [
          ...(await unreproducedCaveats(journal, plan.manifest, at)).map((each) => describeCaveat(each)),
          ...(isLarge ? [`containers were not compared as senders, as there are over ${CONTAINER_SENDERS_MAX}`] : []),
          ...(unknown.length > 0
            ? [`${unknown.length} connections are unknown: ${unknown[0]!.probes[0]!.decidedBy}`]
            : []),
        ],
      };
    });
  });
}

/** The only host of a lab needs no name. A clone's host also has the one by which --server reached it. */
export function withHostName(step: string, { nodes, clone }: LabSpec): string {
  const hosts = nodes.filter(({ kind }) => kind === 'host').map(({ name }) => name);
  const [, key, rest] = /^\s*["']?([\w.@-]+)["']? *:(\s.*|)$/s.exec(step) ?? [];
  if (key !== undefined) {
    const host = hosts.includes(key) ? undefined : new Map(Object.entries(clone?.aliases ?? {})).get(key);
    return host === undefined ? step : `${host}:${rest}`;
  }
  if (/^\s*([{#]|$)/.test(step)) return step;
  const [, fault] = END_OF_FAULT.exec(step) ?? [];
  if (fault !== undefined) return `lift: ${fault}`;
  if (hosts.length === 1) return stringify({ [hosts[0]!]: step }, { lineWidth: 0 }).trimEnd();
  throw new UserError(EXIT.wrong, `--try needs one of the hosts ${listOf(hosts, 8)}, as in '${hosts[0]}: ${step}'`);
}

/** A fork reports a wrong step as one of its own option. */
function blameTry(error: unknown): never {
  throw error instanceof UserError ? new UserError(error.exit, error.message.replace(/^--add\b/gm, '--try')) : error;
}
