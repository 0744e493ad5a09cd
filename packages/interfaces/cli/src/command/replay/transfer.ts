// Recorded runs as files: out as a reel, a capture or lines of JSON, and reels in.

import { closeSync, existsSync, openSync, rmSync, writeSync } from 'node:fs';
import { resolve } from 'node:path';
import { historyCodec, recordToJson } from '@netreel/protocol';
import { type CopyChanges, type Journal, addRun, copyRun, recordedWindows, fileJournal,
  reelFile } from '@netreel/runtime';
import type { Redaction } from '@netreel/share';
import { type LabSpec, type SimTime, formatTime } from '@netreel/sim';
import { PerfettoTrace, Timeline, type Placed, captureHead, capturedFrames, isFrame, isSkippedPacket,
  withoutPayload } from '@netreel/views';
import { EXIT, UserError, mustBeReadable, mustBeWritable, pathError, writeUserFile } from '@netreel/errors';
import { manifestOf, mustHaveReached, spanOf, captureDevices, readReplayPlan, type JournalChoice,
  otherNodeOf,
  type Outcome, isOfThisBuild, keepBuild, keptBuildOf, openRun, wholeRecords, withRun, bareCopy, redactionOf, refusalOf,
  unmarkOwnRun, untrustedChecks, wholeCommits } from '@netreel/lab';
import { type SecretOptions, refusalToPassOn } from '@netreel/requests';
import type { CommandContext } from '../context.js';
import { exportElle } from './export-elle.js';
import { exitingOnSignals } from '../signals.js';

/** Which form a run is written out in; exactly one is given. */
export interface ExportForms {
  readonly reel?: string;
  readonly pcapng?: string;
  readonly json?: string;
  readonly perfetto?: string;
  readonly otlp?: string;
  readonly scenario?: string;
  readonly elle?: string;
}

/** What of a run is written out. */
export interface ExportChoice extends SecretOptions {
  /** Devices whose frames a capture has, instead of what crossed the underlay. */
  readonly device?: readonly string[];
  /** The workload whose history `--elle` writes. */
  readonly workload?: string;
  readonly from?: string;
  readonly to?: string;
  /** `false`: without what was said over the network. */
  readonly withoutPayload?: boolean;
}

const FORMS = ['reel', 'pcapng', 'json', 'perfetto', 'otlp', 'scenario', 'elle'] as const;
/** These serve their purpose when they are masked. */
const VIEWS: ReadonlySet<keyof ExportForms> = new Set(['json', 'perfetto', 'otlp', 'elle']);

export async function exportCommand(context: CommandContext, reference: string,
  options: JournalChoice & ExportForms & ExportChoice): Promise<void> {
  const forms = FORMS.filter((form) => options[form] !== undefined);
  if (forms.length !== 1) throw new UserError(EXIT.wrong,
    `export needs one of ${FORMS.map((form) => `--${form} FILE`).join(', ')}`);
  const form = forms[0]!;
  const file = options[form]!;
  if (existsSync(file)) throw new UserError(EXIT.wrong, `${file} already exists`);
  mustBeWritable(file);
  const { withSecrets = false, withoutSecrets = false, withoutPayload: lacksPayload = false } = options;
  refuseConflicts(form, options);
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const lab = await labOf(journal, run);
    const span = spanOf(options, lab);
    await mustHaveReached(journal, run, lab, span.from);
    const known = withSecrets ? undefined : await redactionOf(journal, run);
    // A scenario has only some of its run's secrets, and headers have none.
    const isSafe = form === 'scenario' || (form === 'pcapng' && lacksPayload);
    const secrets = isSafe ? undefined : known?.describe();
    if (secrets !== undefined && !withoutSecrets && !VIEWS.has(form)) throw refusalToPassOn(file, secrets);
    const redaction = secrets !== undefined || withoutSecrets ? known : undefined;
    const isBare = lacksPayload || redaction !== undefined;
    switch (form) {
      case 'reel': await exportReel(context, journal, run, file, isBare, redaction); break;
      case 'pcapng': await exportCapture(context, journal, run, file, span, isBare, options.device); break;
      case 'json': {
        const notice = await payloadNotice(context, journal, run);
        await writeChunks(file, jsonLines(lab, journal, run, span, isBare, notice, redaction));
        break;
      }
      case 'scenario': {
        const { exportScenario, maskedExport } = await import('@netreel/console');
        const { text, warnings } = await exportScenario(journal, run, span.upTo, file);
        const masked = known === undefined ? text : maskedExport(text, known);
        if (masked !== text && !withoutSecrets) throw refusalToPassOn(file, known!.describe() ?? 'a password');
        for (const warning of warnings) context.notice(known?.mask(warning) ?? warning);
        const foreign = [...untrustedChecks(context.paths, await manifestOf(journal, run)).keys()];
        if (foreign.length > 0) {
          context.notice(`${file} has the run's own checks (${foreign.join(', ')}); read them before you run it`);
        }
        writeUserFile(file, masked, { mode: 0o600 });
        break;
      }
      case 'elle': {
        const words = await exportElle(journal, run, lab, file, options.workload, redaction);
        context.notice(`to check it: elle-cli ${words} ${file}`);
        break;
      }
      case 'otlp': {
        const { otlpText } = await import('./export-otlp.js');
        writeUserFile(file, await otlpText(journal, run, lab, span, redaction), { mode: 0o600 });
        break;
      }
      case 'perfetto':
        await writeChunks(file, perfettoTrace((await openRun(context.paths, journal, run)).lab, journal, run, span,
          await payloadNotice(context, journal, run), redaction));
        break;
    }
    if (secrets !== undefined) {
      const omitted = form !== 'json' && VIEWS.has(form) ? '' : ', and omitted payloads';
      context.notice(`masked ${secrets}${omitted}${withoutSecrets ? '' : '; --with-secrets keeps them'}`);
    }
    if (!isBare && form !== 'perfetto' && form !== 'scenario') await tellOfPayload(context, journal, run, file);
    context.out(`${file}\n`);
  });
}

function refuseConflicts(form: keyof ExportForms, options: ExportChoice): void {
  const { withoutSecrets = false, withoutPayload: lacksPayload = false } = options;
  if ((lacksPayload || withoutSecrets) && options.device !== undefined) {
    throw new UserError(EXIT.wrong,
      `--without-${lacksPayload ? 'payload' : 'secrets'} applies only to the underlay; omit --device`);
  }
  if (form === 'scenario' && (lacksPayload || options.from !== undefined)) {
    throw new UserError(EXIT.wrong, '--scenario takes --to, but neither --from nor --without-payload');
  }
  if (form === 'otlp' && lacksPayload) {
    throw new UserError(EXIT.wrong, '--otlp names the requests, which are payload; omit --without-payload');
  }
  if (form === 'elle' ? lacksPayload || (options.from ?? options.to) !== undefined : options.workload !== undefined) {
    throw new UserError(EXIT.wrong, '--workload belongs to --elle, which writes a whole history');
  }
}

/** None if a kept build or Node.js can restore what is missing: the error then hands the export to it. */
async function payloadNotice({ paths, notice }: CommandContext, journal: Journal, run: string):
Promise<CommandContext['notice'] | undefined> {
  const manifest = await manifestOf(journal, run);
  const otherNode = await otherNodeOf(journal, manifest);
  const isRestorable = isOfThisBuild(manifest) ? otherNode?.node !== undefined
    : keptBuildOf(paths, manifest)?.build.isReceived === false && refusalOf(journal, run) === undefined
      && (otherNode === undefined || otherNode.node !== undefined);
  return isRestorable && manifest.withoutPayload !== true ? undefined : notice;
}

/** Passwords of a real database are nothing to be sent around unawares. */
async function tellOfPayload(context: CommandContext, journal: Journal, run: string, file: string): Promise<void> {
  const summary = await journal.summary(run) as Partial<Outcome> | undefined;
  if ((summary?.realBytes ?? 0) === 0) return;
  context.notice(`${file} holds real traffic, which may include secrets; --without-payload omits it`);
}

interface ExportSpan { readonly from: SimTime; readonly upTo: SimTime }

async function labOf(journal: Journal, run: string): Promise<LabSpec> {
  return (await manifestOf(journal, run)).lab as unknown as LabSpec;
}

async function exportReel(context: CommandContext, journal: Journal, run: string, file: string, isBare: boolean,
  redaction: Redaction | undefined): Promise<void> {
  const manifest = await manifestOf(journal, run);
  // An earlier build may not know all the secrets that this one masks.
  const notice = redaction === undefined ? await payloadNotice(context, journal, run) : context.notice;
  const restoring = { payloads: !isBare,
    notice: notice && ((lack: string) => notice(`${file} is not whole: ${lack}`)) };
  const changes: CopyChanges = { manifest: {}, ...(isBare && bareCopy(manifest, redaction)),
    history: (commits) => wholeCommits(journal, run, commits, restoring) };
  const reel = reelFile(resolve(file), { packed: true });
  try {
    await copyRun(journal, reel, run, run, true, changes).finally(() => reel.close());
  } catch (error) {
    throw unfinished(file, error);
  }
}

async function exportCapture({ notice }: CommandContext, journal: Journal, run: string, file: string, span: ExportSpan,
  isBare: boolean, devices: readonly string[] | undefined): Promise<void> {
  const lab = await labOf(journal, run);
  if (await tookShortcut(lab, journal, run, span)) {
    notice(`${file} may lack the daemons' own messages; to have all, set underlay.shortcuts to false`);
  }
  if (devices === undefined) {
    await writeChunks(file, underlayCapture(lab, journal, run, span, isBare));
    return;
  }
  const plan = await readReplayPlan(journal, run);
  const choice = { from: span.from, to: span.upTo,
    devices: devices.map((device) => (device === 'all' ? '*' : device)) };
  const packets = wholeFile(file, (write) => captureDevices(plan, choice, write));
  if (packets > 0) return;
  rmSync(file);
  throw new UserError(EXIT.missing, `no frame passed ${devices.join(', ')}; \`--device all\` captures every device, ` +
    'and shows their names');
}

async function* underlayCapture(lab: LabSpec, journal: Journal, run: string, span: ExportSpan,
  isBare: boolean): AsyncGenerator<Uint8Array> {
  yield* captureHead(lab);
  for await (const batch of wholeRecords(journal, run, lab, { ...span, payloads: true, wanted: isFrame })) {
    yield* capturedFrames(lab, isBare ? bare(batch) : batch);
  }
}

async function tookShortcut(lab: LabSpec, journal: Journal, run: string, { upTo }: ExportSpan): Promise<boolean> {
  for await (const batch of wholeRecords(journal, run, lab, { from: 0, upTo, payloads: false,
    wanted: isSkippedPacket })) {
    if (batch.some(isSkippedPacket)) return true;
  }
  return false;
}

const bare = (batch: readonly Placed[]): readonly Placed[] =>
  batch.map((placed) => ({ ...placed, record: withoutPayload(placed.record) }));

async function* jsonLines(lab: LabSpec, journal: Journal, run: string, span: ExportSpan,
  isBare: boolean, notice: CommandContext['notice'] | undefined, redaction?: Redaction): AsyncGenerator<Uint8Array> {
  const names = lab.nodes.map((node) => node.name);
  for await (const batch of wholeRecords(journal, run, lab, { ...span, payloads: !redaction, notice })) {
    yield Buffer.from((isBare ? bare(batch) : batch).map(({ node, record }) => {
      const masked = redaction === undefined ? record : { ...record, body: redaction.maskRecord(record.body) };
      return `${JSON.stringify({ node: names[node], ...recordToJson(masked, historyCodec, names) })}\n`;
    }).join(''));
  }
}

async function* perfettoTrace(lab: LabSpec, journal: Journal, run: string,
  { from, upTo }: ExportSpan, notice: CommandContext['notice'] | undefined,
  redaction?: Redaction): AsyncGenerator<Uint8Array> {
  const timeline = new Timeline(lab);
  const trace = new PerfettoTrace(lab);
  yield Buffer.from(`{"displayTimeUnit":"ns","traceEvents":[\n${[...trace.names()]
    .map((event) => JSON.stringify(event)).join(',\n')}`);
  // From the beginning: what things are called later is said there.
  for await (const batch of wholeRecords(journal, run, lab, { upTo, notice })) {
    let text = '';
    for (const placed of batch) {
      const line = timeline.tell(placed);
      if (line.at < from) continue;
      for (const event of trace.events(placed, line)) text += `,\n${JSON.stringify(redaction?.mask(event) ?? event)}`;
    }
    yield Buffer.from(text);
  }
  yield Buffer.from('\n]}\n');
}

/** The same for chunks that come by call. */
function wholeFile<T>(path: string, fill: (write: (chunk: Uint8Array) => void) => T): T {
  const file = openSync(path, 'wx', 0o600);
  try {
    const result = fill((chunk) => writeAll(file, chunk));
    closeSync(file);
    return result;
  } catch (error) {
    closeSync(file);
    throw unfinished(path, error);
  }
}

/** Whole or not at all: a file that could not be finished is taken away again. */
async function writeChunks(path: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  const file = openSync(path, 'wx', 0o600);
  try {
    for await (const chunk of chunks) writeAll(file, chunk);
    closeSync(file);
  } catch (error) {
    closeSync(file);
    throw unfinished(path, error);
  }
}

/** A disk that is nearly full takes a part. */
function writeAll(file: number, chunk: Uint8Array): void {
  for (let done = 0; done < chunk.length;) done += writeSync(file, chunk, done);
}

function unfinished(path: string, error: unknown): unknown {
  rmSync(path, { force: true });
  return pathError(Object.assign(error as Error, { path }), 'written') ?? error;
}

/** Takes a run in. Of a damaged file what is good comes in under a name that says so, and the first damage is told. */
export async function importCommand(context: CommandContext, file: string): Promise<void> {
  mustBeReadable(file);
  const damages: string[] = [];
  const notices: string[] = [];
  const journal = reelFile(resolve(file), { report: (notice) => notices.push(notice),
    salvage: (damage) => damages.push(damage) });
  const files = fileJournal(context.paths.runs, { report: context.notice });
  try {
    const [manifest] = await journal.runs();
    if (manifest === undefined) {
      throw new UserError(EXIT.damaged, notices.pop() ?? `${file}: holds no readable run`);
    }
    const { run } = await manifestOf(journal, manifest.run);
    await journal.nodes(run);
    if (damages.length > 0) {
      const [first] = damages;
      const { nodes } = manifest.lab as unknown as LabSpec;
      const kept = await keepGood(journal, files, context.paths.runs, run, nodes.map(({ name }) => name));
      throw new UserError(EXIT.damaged, `${first}; the intact part is kept as ${kept}`);
    }
    notices.forEach(context.notice);
    // Every commit is looked at before anything of it is kept.
    for await (const window of recordedWindows(journal, run, manifest.lab as unknown as LabSpec)) void window;
    if (await files.manifest(run) === undefined) unmarkOwnRun(context.paths, run);
    await exitingOnSignals(() => addRun(journal, context.paths.runs, run));
    if (isOfThisBuild(manifest)) keepBuild(context.paths);
    context.out(`${run}\n`);
  } finally {
    await files.close();
    await journal.close();
  }
}

/** Under a free name; answers it, and how far each node's history goes. */
async function keepGood(journal: Journal, files: Journal, directory: string, run: string,
  names: readonly string[]): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const as = `${run}-damaged${attempt === 1 ? '' : `-${attempt}`}`;
    if (await files.manifest(as) !== undefined) continue;
    await exitingOnSignals(() => addRun(journal, directory, run, { as, isWhole: false }));
    const ends: string[] = [];
    for (const name of names) {
      const { number, id } = await files.last(as, name);
      ends.push(`${name} ${number === 0 ? 'nothing' : `until ${formatTime(Number(id.split('-')[0]))}`}`);
    }
    return `${as} (${ends.join(', ')})`;
  }
}
