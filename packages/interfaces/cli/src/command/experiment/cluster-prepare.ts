// netreel cluster prepare: stores a run in Redis, where its conductor and agents find it.

import { askForFreeWork, defaultHistoryLimit, liveSettings, liveSpec, newManifest, withJournal } from '@netreel/lab';
import { imagesFor, readParcel } from '@netreel/queue';
import { missedFolders, sharing, unusedEntries } from '@netreel/share';
import {
  type Journal,
  type RunManifest,
  checkName,
  continueAdvice,
  keepFiles,
  redisFacts,
  syncsEveryWrite,
} from '@netreel/runtime';
import { EXIT, UserError } from '@netreel/errors';
import { readScenarioFile } from '@netreel/scenario';
import type { LabSpec } from '@netreel/sim';
import { sizeText } from '@netreel/reports';
import type { CommandContext } from '../context.js';
import { type LabOptions, type UpOptions, liveScenario } from './up.js';

export interface PrepareOptions extends LabOptions, Partial<Pick<UpOptions, 'pace' | 'swarm' | 'maxHistory'>> {
  readonly redis: string;
  readonly live?: boolean;
  readonly continue?: string;
}

/** Idempotent, because supervisors repeat it: a run that exists is left alone. */
export async function prepareCommand(
  context: CommandContext,
  run: string,
  file: string | undefined,
  options: PrepareOptions,
): Promise<void> {
  checkName('run', run);
  const planned = (options.live === true ? liveManifest : scenarioManifest)(context, run, file, options);
  await withJournal(context.paths, options, context.notice, async (journal) => {
    const stored = await journal.manifest(run);
    if (stored !== undefined && !isSameRun(stored, planned, options)) {
      const advice = continueAdvice(stored) ?? 'choose another name';
      throw new UserError(EXIT.wrong, `run ${run} exists with another scenario or seed; ${advice}`);
    }
    if (stored?.live !== undefined) await mustBeResumable(context, journal, stored);
    const facts = await checkRedis(context, options.redis, planned.live !== undefined);
    if (stored === undefined) mustFitMaxMemory(facts, options.maxHistory);
    // Files first: agents that are already waiting start as soon as they see the manifest.
    await keepFiles(journal, planned);
    if (stored === undefined) {
      await journal.create({
        ...withHistoryLimit(planned, facts, options.maxHistory),
        ...(await sendImages(context, journal, planned)),
      });
    }
    context.out(`${run}: ${stored === undefined ? 'prepared' : 'there already'}\n`);
  });
}

type RedisFacts = Awaited<ReturnType<typeof redisFacts>>;

/** Warns of a Redis that would lose the run or a lab's commands, and returns what the server says of itself. */
export async function checkRedis({ notice }: CommandContext, url: string, isLive: boolean): Promise<RedisFacts> {
  const facts = await redisFacts(url);
  if (facts.isVolatile) {
    notice('this Redis has no append-only file on its disk, so its restart can lose the run; set "appendonly yes"');
  }
  // A scenario's lost tail is computed again, but a live lab's commands came from outside.
  const syncs = !isLive || (await syncsEveryWrite(url));
  if (syncs === undefined) {
    notice(
      'this account may not read the settings of Redis; check that it has "appendfsync always", which a live lab needs',
    );
  } else if (!syncs) {
    notice(
      'this Redis answers before it syncs, so a power cut can lose acknowledged commands; '
        + 'set "appendfsync always" and "no-appendfsync-on-rewrite no"',
    );
  }
  return facts;
}

/** A Cluster spreads a history over its nodes, each of which has its own `maxmemory`. */
export function mustFitMaxMemory({ maxMemory, isCluster }: RedisFacts, limitBytes = 0): void {
  if (maxMemory === undefined || isCluster || limitBytes < maxMemory.bytes) return;
  throw new UserError(
    EXIT.wrong,
    `a history of ${sizeText(limitBytes)} does not fit into the maxmemory of this Redis, ${sizeText(maxMemory.bytes)}; `
      + 'give a smaller --max-history, or raise maxmemory',
  );
}

function withHistoryLimit(manifest: RunManifest, facts: RedisFacts, givenBytes: number | undefined): RunManifest {
  const { live } = manifest;
  const roomBytes = Math.min(facts.memoryBytes ?? Infinity, facts.maxMemory?.freeBytes ?? Infinity);
  if (roomBytes === 0) {
    throw new UserError(EXIT.unreachable, 'this Redis has reached its maxmemory; delete runs, or raise maxmemory');
  }
  const historyBytesMax = givenBytes ?? Math.min(defaultHistoryLimit(roomBytes), live?.historyBytesMax ?? Infinity);
  if (live !== undefined) return { ...manifest, live: { ...live, historyBytesMax } };
  return historyBytesMax === Infinity ? manifest : { ...manifest, historyBytesMax };
}

/** Refuses a live lab that is down. One of another build gets a notice: its own processes may still resume it. */
export async function mustBeResumable({ notice }: CommandContext, journal: Journal, lab: RunManifest): Promise<void> {
  if ((await journal.summary(lab.run)) !== undefined) {
    throw new UserError(EXIT.wrong, `the lab ${lab.run} is down, and its history is kept; choose another name`);
  }
  const advice = continueAdvice(lab);
  if (advice !== undefined)
    notice(`another build prepared the lab ${lab.run}, and only that one resumes it; ${advice}`);
}

function scenarioManifest(
  context: CommandContext,
  run: string,
  file: string | undefined,
  { seed }: PrepareOptions,
): RunManifest {
  if (file === undefined) throw new UserError(EXIT.wrong, 'give a scenario file, or --live for a lab without one');
  const { scenario, text } = readScenarioFile(file, seed, sharing(context));
  [...missedFolders(file, scenario), ...unusedEntries(scenario)].forEach(context.notice);
  return { ...newManifest(run, scenario, text, 'processes', new Date()), ...askForFreeWork(scenario) };
}

function liveManifest(
  context: CommandContext,
  run: string,
  file: string | undefined,
  options: PrepareOptions,
): RunManifest {
  const { scenario, text } = liveScenario(context, file, options);
  const { pace = '1x', swarm = false, maxHistory } = options;
  const settings = {
    mode: 'processes',
    pace,
    swarm,
    outside: { ports: true, open: [] },
    ...(maxHistory !== undefined && { historyBytesMax: maxHistory }),
  } as const;
  const lab = liveSpec(scenario.lab, settings);
  return {
    ...newManifest(run, { ...scenario, lab }, text, 'processes', new Date()),
    live: liveSettings(scenario, settings),
  };
}

function isSameRun(stored: RunManifest, planned: RunManifest, { maxHistory }: PrepareOptions): boolean {
  // Options shape a live lab as its file does. Its date and its default limit are those of its first preparation.
  const shapeOf = ({ live, lab }: RunManifest): string =>
    JSON.stringify(
      live === undefined
        ? null
        : [
            { ...live, ...(maxHistory === undefined && { historyBytesMax: 0 }) },
            { ...(lab as object), epochSeconds: 0 },
          ],
    );
  return stored.scenario === planned.scenario && stored.seed === planned.seed && shapeOf(stored) === shapeOf(planned);
}

/** Stores the real images of a live lab for its agents. */
async function sendImages(
  { notice }: CommandContext,
  { bundles }: Journal,
  { live, lab, scenario }: RunManifest,
): Promise<Pick<RunManifest, 'images'>> {
  const images = live && (await imagesFor(lab as unknown as LabSpec, scenario, notice));
  if (images === undefined) return {};
  for (const parcel of images.parcels) {
    if (!(await bundles.has(parcel))) await bundles.keep(parcel, await readParcel(parcel));
  }
  return { images };
}
