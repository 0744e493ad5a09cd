// netreel init: writes the scenario of a Compose project, and says what it has found.

import { existsSync } from 'node:fs';
import { describeCoverage, listed, testsWrites, uncheckedOf } from '@netreel/drill';
import {
  type InitResult,
  type Interaction,
  type ServiceReport,
  addWrite,
  adviceOf,
  describeHarness,
  harnessAdvice,
  harnessServices,
  hasWebSite,
  initCoverageOf,
  initProject,
  isProvisional,
  isReady,
  replicatedServices,
  serviceReports,
} from '@netreel/init';
import { EXIT, UserError } from '@netreel/errors';
import { netreelLine } from '@netreel/lab';
import { SCENARIO_FILE } from '@netreel/project';
import { columns } from '@netreel/reports';
import { ProgressLine } from '../../report/progress.js';
import type { CommandContext } from '../context.js';
import type { DrillCommandOptions } from './drill.js';
import { interactionOf, offerOf } from './init-interaction.js';
import { projectContext } from './project-context.js';

export interface InitOptions {
  readonly drill?: boolean;
  readonly profile?: readonly string[];
  readonly envFile?: readonly string[];
  readonly images: 'real' | 'simulated';
  readonly trial: boolean;
  readonly hosts?: number;
  readonly swarm?: boolean;
  readonly interactive?: boolean;
  readonly listen?: string;
  readonly har?: string;
  readonly test?: string;
  readonly visit?: boolean;
  readonly login?: string;
  readonly header?: readonly string[];
  readonly openapi?: string;
  readonly request?: readonly string[];
  readonly ci?: 'github' | 'gitlab';
}

/** `--drill` needs `drillOptions`. */
export async function initCommand(
  context: CommandContext,
  files: readonly string[],
  options: InitOptions,
  drillOptions?: DrillCommandOptions,
): Promise<void> {
  const control = new AbortController();
  const { signal } = control;
  const request = {
    ...options,
    files,
    profiles: options.profile,
    envFiles: options.envFile,
    headers: options.header,
    requests: options.request,
    interaction: interactionOf(context, options, signal),
    offer: offerOf(context, signal),
  };
  const drill = async (started?: InitResult['started']): Promise<void> => {
    context.err('\nRunning the quick drill\n');
    await (await import('./drill.js')).drillCommand(context, undefined, drillOptions!, started);
  };
  if (request.interaction && existsSync(SCENARIO_FILE) && !isProvisional(SCENARIO_FILE)) {
    const isAdded = await addCommand(context, request.interaction, files, options);
    return isAdded && options.drill ? drill() : undefined;
  }
  const progress = ProgressLine.withBusyPrograms(context);
  const interrupt = (): void => {
    progress.tell('Interrupted: saving what was found. Ctrl-C again ends at once');
    control.abort(new UserError(EXIT.interrupted, 'interrupted before any request was found; nothing was written'));
  };
  const arm = (): void => {
    if (!signal.aborted) process.off('SIGINT', interrupt).once('SIGINT', interrupt);
  };
  const result = await initProject(await projectContext(context, progress), {
    ...request,
    interruption: { signal, arm },
  }).finally(() => {
    process.off('SIGINT', interrupt);
    progress.end();
  });
  const { inspection, started } = result;
  const drills = options.drill === true && !signal.aborted && (inspection === undefined || isReady(inspection));
  const hasRecorded = (options.interactive ?? options.har ?? options.request ?? options.test) !== undefined;
  try {
    const paragraphs = result.harness ? harnessParagraphs(result.harness) : paragraphsOf(result, hasRecorded, drills);
    context.out(`${paragraphs.filter(Boolean).join('\n\n')}\n`);
    if (drills) await drill(started);
    else if (signal.aborted) context.exit(EXIT.interrupted);
    else if (options.drill) throw new UserError(EXIT.failed, 'no drill was run; the lines marked with ! say why');
  } finally {
    await started?.end();
  }
}

/** Returns whether a write was added. */
async function addCommand(
  context: CommandContext,
  interaction: Interaction,
  files: readonly string[],
  options: InitOptions,
): Promise<boolean> {
  const { profile, envFile, hosts, swarm, test, ci } = options;
  if (
    files.length > 0
    || (profile ?? envFile ?? hosts ?? swarm ?? test ?? ci) !== undefined
    || options.images !== 'real'
  ) {
    throw new UserError(
      EXIT.wrong,
      `--interactive adds a write to the project of ${SCENARIO_FILE}; give no other choices`,
    );
  }
  const progress = ProgressLine.withBusyPrograms(context);
  const { workloads, notes } = await addWrite(await projectContext(context, progress), interaction).finally(() =>
    progress.end(),
  );
  const next = options.drill ? '' : ` Next: ${netreelLine('drill', '--quick')}`;
  const added = `Added ${workloads.join(' and ')} to ${SCENARIO_FILE}.${next}`;
  const result = workloads.length > 0 ? added : `No write was added. ${SCENARIO_FILE} is as it was.`;
  context.out(`\n${[marked(notes), result].filter(Boolean).join('\n\n')}\n`);
  if (workloads.length === 0) context.exit(EXIT.failed);
  return workloads.length > 0;
}

function paragraphsOf({ written, inspection, notes }: InitResult, hasRecorded: boolean, drills: boolean): string[] {
  const coverage = inspection === undefined ? [] : initCoverageOf(inspection);
  const lack = uncheckedOf(coverage).length > 0 ? ' It reads no write back.' : ' It tests no write.';
  const gap = coverage.length === 0 || testsWrites(coverage) ? '' : lack;
  const wrote = `Wrote ${listed(written)}.${gap}`;
  // Whoever has just recorded a write has no better one to show.
  const canShow = gap !== '' && hasWebSite(inspection!) && !(hasRecorded && uncheckedOf(coverage).length > 0);
  const next =
    drills && !canShow
      ? wrote
      : `${wrote} Next: ${canShow ? netreelLine('init', '--interactive') : netreelLine('drill', '--quick')}`;
  if (inspection === undefined) {
    return [marked(notes), written.includes(SCENARIO_FILE) ? next : `${wrote} ${SCENARIO_FILE} is as it was.`];
  }
  const table = columns([
    ['SERVICE', 'HOST', 'RUNS AS', '', 'COVERAGE', 'REQUESTS'],
    ...serviceReports(inspection).map(rowOf),
  ]);
  return [
    `\n${table.trimEnd()}`,
    marked([...adviceOf(inspection), ...notes]),
    replicaAdvice(replicatedServices(inspection.services)),
    isReady(inspection) ? next : wrote,
  ];
}

function replicaAdvice(services: readonly string[]): string {
  if (services.length === 0) return '';
  return [
    `Several replicas run in ${listed(services)}. To test that they agree, search with `
      + `${netreelLine('explore', SCENARIO_FILE)} and one of these:`,
    '  a checked workload, whose history Netreel judges: docs/chaos/checked-workloads.md',
    '  your own clients and checks, as test commands: docs/chaos/test-commands.md',
  ].join('\n');
}

function harnessParagraphs(harness: NonNullable<InitResult['harness']>): string[] {
  const rows = harnessServices(harness).map(({ name, hosts, commandCount, isTarget }) => [
    name,
    hosts.join(', '),
    isTarget ? 'hit' : 'spared',
    commandCount === 0 ? '' : String(commandCount),
  ]);
  const next = netreelLine(harness.obstacle === undefined ? 'explore' : 'run', SCENARIO_FILE);
  return [
    `\n${columns([['SERVICE', 'HOST', 'FAULTS', 'TEST COMMANDS'], ...rows]).trimEnd()}`,
    marked(harnessAdvice(harness)),
    `${describeHarness(harness)}. Wrote ${SCENARIO_FILE}. Next: ${next}`,
  ];
}

const KIND_WORDS: Partial<Record<ServiceReport['kind'], string>> = { runtime: 'your code', imitation: 'simulated' };

const rowOf = ({ name, hosts, kind, detail, urls, coverage }: ServiceReport): string[] => [
  name,
  hosts.join(', '),
  KIND_WORDS[kind] ?? kind,
  detail,
  coverage ? describeCoverage(coverage) : '',
  urls.join(', '),
];

const marked = (notes: readonly string[]): string =>
  notes.map((note) => `! ${note.replaceAll('\n', '\n  ')}`).join('\n');
