// netreel reach: who reaches which listening port in one run, or what differs between two.

import { EXIT, UserError } from '@netreel/errors';
import {
  type ReplayPlan,
  copiedTables,
  momentOf,
  mustHaveReached,
  netreelLine,
  openRun,
  otherBuildBehind,
  reachAt,
  readReplayPlan,
  withRun,
} from '@netreel/lab';
import { readPort } from '@netreel/scenario';
import type { Journal } from '@netreel/runtime';
import { NEVER, type SimTime, formatTime } from '@netreel/sim';
import { didYouMean, readDuration } from '@netreel/text';
import type { LabFold } from '@netreel/views';
import {
  type DeadRules,
  type ReachCell,
  type ReachFilter,
  type ReachMatrix,
  Scene,
  deadRulesIn,
  isExposed,
  isSelected,
  portLabel,
  reachChanges,
  residentsOf,
  surprisesIn,
} from '@netreel/reach';
import { columns } from '@netreel/reports';
import { ageCaveats, learnMoreLine } from '../../report/clone-notes.js';
import { exposureText } from '../../report/exposure.js';
import { noteLines, triedText } from '../../report/tried.js';
import { deadRulesText, surpriseText } from '../../report/trace.js';
import { type AskOptions, type Cloned, cloneAsked } from './asked-lab.js';
import type { CommandContext } from '../context.js';
import { namesServers } from '../experiment/servers.js';

export interface ReachOptions extends AskOptions {
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  readonly port?: string;
  readonly all?: boolean;
}

interface Surveyed extends ReachMatrix {
  readonly run: string;
}

/** `second` is a moment or another run. */
export async function reachCommand(
  context: CommandContext,
  reference: string,
  second: string | undefined,
  options: ReachOptions,
): Promise<void> {
  const isMoment = second !== undefined && looksLikeMoment(second);
  if (isMoment && options.at !== undefined) throw new UserError(EXIT.wrong, `two moments: ${second} and ${options.at}`);
  const moment = (isMoment ? second : options.at) ?? 'end';
  const filter = filterOf(options);
  if ((options.docker !== undefined || namesServers(options)) && (reference !== 'last' || second !== undefined)) {
    throw new UserError(EXIT.wrong, 'a new clone takes no run and no moment; each server needs its own --server');
  }
  if (options.try !== undefined && second !== undefined && !isMoment) {
    throw new UserError(EXIT.wrong, '--try compares a run with its own fork, so it takes no second run');
  }
  const cloned = await cloneAsked(context, options);
  if (options.try !== undefined)
    return printTried(context, cloned?.run ?? reference, { ...options, at: moment }, cloned);
  if (second === undefined || isMoment) return printRun(context, cloned?.run ?? reference, moment, options, cloned);
  const survey = (name: string): Promise<Surveyed> =>
    withRun(context.paths, options, name, context.notice, async (journal, run) => {
      const { plan, at } = await planAt(journal, run, moment);
      const matrix = reachAt(plan, at, filter);
      return { run, ...matrix, caveats: [...(matrix.caveats ?? []), ...ageCaveats(plan.lab, false)] };
    });
  const matrices = [await survey(reference), await survey(second).catch(refuseOtherBuild)] as const;
  mustKnowNames(matrices, filter);
  printChanges(context, ...matrices, options);
  if (options.json !== true) context.out(noteLines([...new Set(matrices.flatMap(({ caveats = [] }) => caveats))]));
}

async function planAt(journal: Journal, run: string, moment: string): Promise<{ plan: ReplayPlan; at: SimTime }> {
  const plan = await readReplayPlan(journal, run);
  const at = momentOf(moment, plan.lab);
  if (at < NEVER) await mustHaveReached(journal, run, plan.lab, at, moment);
  return { plan, at };
}

async function printTried(context: CommandContext, run: string, options: ReachOptions, cloned?: Cloned): Promise<void> {
  const { unseen, ...found } = await (await import('./try-steps.js')).trySteps(context, run, options);
  const tried = { ...found, caveats: [...found.caveats, ...unseen, ...(cloned?.caveats ?? [])] };
  const { paths, notice } = context;
  const deadRules = await withRun(paths, {}, tried.after, notice, async (journal, after) =>
    deadRulesOf(await copiedTables((await openRun(paths, journal, after)).seeker, NEVER)),
  );
  if (options.json === true) context.json({ ...tried, ...(deadRules.length > 0 && { deadRules }) });
  else context.out(triedText(tried) + deadRules.map(deadRulesText).join(''));
  if (tried.warnings.length > 0) context.exit(EXIT.failed);
}

/** In a new clone only machines send, unless the options ask for the whole table. Every clone gets the warnings. */
function printRun(
  context: CommandContext,
  reference: string,
  moment: string,
  options: ReachOptions,
  cloned: Cloned | undefined,
): Promise<void> {
  return withRun(context.paths, cloned ? {} : options, reference, context.notice, async (journal, run) => {
    const { plan, at } = await planAt(journal, run, moment);
    const { lab } = plan;
    const copied = await copiedTables((await openRun(context.paths, journal, run)).seeker, at);
    const [from, to] = [options.from, options.to].map((names) => names?.map((name) => cloned?.nameOf(name) ?? name));
    const filter = { ...filterOf(options), from, to };
    const isTable = cloned === undefined || (options.all ?? from ?? to) !== undefined;
    const matrix = reachAt(plan, at, isTable ? filter : { ...filter, from: strangersIn(copied.tables()) });
    mustKnowNames([matrix], filter);
    const caveats = [...(matrix.caveats ?? []), ...(cloned?.caveats ?? []), ...ageCaveats(lab, cloned !== undefined)];
    const surprises = lab.clone && surprisesIn(matrix, copied.tables);
    const deadRules = deadRulesOf(copied);
    if (options.json === true) {
      const warnings = { ...(surprises && { surprises, caveats }), ...(deadRules.length > 0 && { deadRules }) };
      return context.json({ run, ...matrix, ...warnings });
    }
    context.out([...deadRules.map(deadRulesText), ...(surprises ?? []).map(surpriseText)].join(''));
    if (isTable) printMatrix(context, matrix, options);
    else context.out(exposureText(matrix));
    if (matrix.cells.some(({ state }) => state === 'unknown')) context.out(learnMoreLine(lab));
    context.out(noteLines(caveats));
  });
}

const deadRulesOf = ({ tables, at }: Awaited<ReturnType<typeof copiedTables>>): DeadRules[] =>
  deadRulesIn(new Scene(tables()), tables, at);

const strangersIn = (tables: LabFold): string[] =>
  residentsOf(tables)
    .filter(({ kind }) => kind === 'outside' || kind === 'neighbour')
    .map(({ name }) => name);

/** The command is handed to the build of the first run, which must be that of the second too. */
function refuseOtherBuild(error: unknown): never {
  const other = otherBuildBehind(error);
  if (other === undefined) throw error;
  const { run } = other.manifest;
  throw new UserError(
    EXIT.missing,
    `different builds recorded the two runs; \`${netreelLine('rerun', run)}\` records ${run} again with this one`,
  );
}

function looksLikeMoment(text: string): boolean {
  return text === 'end' || typeof readDuration(text) === 'number' || /\d:\d\d/.test(text);
}

function filterOf({ from, to, port }: ReachOptions): ReachFilter {
  const read = port === undefined ? {} : readPort(port);
  if (typeof read === 'string') throw new UserError(EXIT.wrong, `--port ${port}: ${read}`);
  return { from, to, ...read };
}

function mustKnowNames(matrices: readonly ReachMatrix[], { from = [], to = [] }: ReachFilter): void {
  const parties = matrices.flatMap((matrix) => matrix.parties);
  const unknown = [...from, ...to].find((name) => !parties.some((party) => isSelected(party, [name])));
  if (unknown === undefined) return;
  throw new UserError(
    EXIT.missing,
    `no running container, service or host is called ${JSON.stringify(unknown)}${didYouMean(
      unknown,
      parties.map(({ name }) => name),
    )}`,
  );
}

function printMatrix(context: CommandContext, { cells, at }: ReachMatrix, { all, from, to }: ReachOptions): void {
  if (cells.length === 0) return context.out(`no listening port to probe at ${formatTime(at)}\n`);
  const listsClosed = all === true || from !== undefined || to !== undefined;
  const rows = cells
    .filter((cell) => listsClosed || cell.state !== 'closed' || isExposed(cell))
    .flatMap((cell) =>
      (cell.state === 'open' ? cell.probes.slice(0, 1) : cell.probes).flatMap(({ address, decidedBy, cause }, place) =>
        ruleRows(
          [...(place === 0 ? [...namesOf(cell), cell.state] : ['', '', '', '']), address],
          decidedBy,
          cause?.text,
        ),
      ),
    );
  if (rows.length > 0) context.out(columns([['FROM', 'TO', 'PORT', 'STATE', 'ADDRESS', 'DECIDED BY'], ...rows]));
  const counts = (['open', 'unknown', 'closed'] as const)
    .map((state) => [cells.filter((cell) => cell.state === state).length, state] as const)
    .filter(([count, state]) => count > 0 || state !== 'unknown');
  const hint = listsClosed || cells.every(({ state }) => state !== 'closed') ? '' : '; --all lists the closed ones too';
  context.out(`at ${formatTime(at)}: ${counts.map((each) => each.join(' ')).join(', ')}${hint}\n`);
}

function printChanges(context: CommandContext, first: Surveyed, second: Surveyed, { json }: ReachOptions): void {
  const changes = reachChanges(first, second);
  if (changes.length > 0) context.exit(EXIT.failed);
  if (json === true) return context.json({ before: first.run, after: second.run, changes });
  if (changes.length === 0) return context.out(`✓ the same ports are open in ${first.run} and ${second.run}\n`);
  const rows = changes.flatMap(({ before, after, cell }) => {
    const { address, decidedBy } = cell.probes[0]!;
    return ruleRows([...namesOf(cell), before, after, address], after === 'absent' ? '' : decidedBy);
  });
  context.out(columns([['FROM', 'TO', 'PORT', 'BEFORE', 'AFTER', 'ADDRESS', 'DECIDED BY'], ...rows]));
  context.out(`✗ ${changes.length} of ${second.cells.length} differ between ${first.run} and ${second.run}\n`);
}

/** One row for each rule; only the first has the leading columns. The sentence of a cause comes before the rules. */
function ruleRows(leading: readonly string[], decidedBy: string, cause?: string): string[][] {
  return [...(cause === undefined ? [] : [cause]), ...decidedBy.split('; ')].map((rule, place) => [
    ...leading.map((text) => (place === 0 ? text : '')),
    rule,
  ]);
}

const namesOf = (cell: ReachCell): string[] => [cell.from, cell.to, portLabel(cell)];
