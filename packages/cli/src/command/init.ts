// netreel init: writes the scenario of a Compose project, and says what it has found.

import { describeCoverage, testsWrites, uncheckedOf } from '@netreel/drill';
import {
  type InitResult,
  type ServiceReport,
  adviceOf,
  initProject,
  isReady,
  serviceReports,
  initCoverageOf,
} from '@netreel/init';
import { netreelLine } from '@netreel/lab';
import { SCENARIO_FILE } from '@netreel/project';
import { ProgressLine } from '../report/progress.js';
import type { CommandContext } from './context.js';
import { projectContext } from './project-context.js';
import { columns } from './table.js';

export interface InitOptions {
  readonly profile?: readonly string[];
  readonly envFile?: readonly string[];
  readonly images: 'real' | 'simulated';
  readonly trial: boolean;
  readonly hosts?: number;
  readonly swarm?: boolean;
  readonly har?: string;
  readonly test?: string;
  readonly visit?: boolean;
  readonly login?: string;
  readonly header?: readonly string[];
  readonly openapi?: string;
  readonly request?: readonly string[];
  readonly ci?: 'github' | 'gitlab';
}

export async function initCommand(
  context: CommandContext,
  files: readonly string[],
  options: InitOptions,
): Promise<void> {
  const request = {
    ...options,
    files,
    profiles: options.profile,
    envFiles: options.envFile,
    headers: options.header,
    requests: options.request,
  };
  const progress = ProgressLine.withBusyPrograms(context);
  const result = await initProject(await projectContext(context), request).finally(() => progress.end());
  context.out(
    `${paragraphsOf(result)
      .filter((each) => each !== '')
      .join('\n\n')}\n`,
  );
}

function paragraphsOf({ written, inspection, notes }: InitResult): string[] {
  const coverage = inspection === undefined ? [] : initCoverageOf(inspection);
  const lack = uncheckedOf(coverage).length > 0 ? ' It reads no write back.' : ' It tests no write.';
  const gap = coverage.length === 0 || testsWrites(coverage) ? '' : lack;
  const wrote = `Wrote ${new Intl.ListFormat('en-GB').format(written)}.${gap}`;
  const next = `${wrote} Next: ${netreelLine('drill')}`;
  if (inspection === undefined) {
    return [marked(notes), written.includes(SCENARIO_FILE) ? next : `${wrote} ${SCENARIO_FILE} is as it was.`];
  }
  const table = columns([
    ['SERVICE', 'HOST', 'RUNS AS', '', 'COVERED', 'REQUESTS'],
    ...serviceReports(inspection).map(rowOf),
  ]);
  return [`\n${table.trimEnd()}`, marked([...adviceOf(inspection), ...notes]), isReady(inspection) ? next : wrote];
}

const rowOf = ({ name, hosts, kind, detail, urls, coverage }: ServiceReport): string[] => [
  name,
  hosts.join(', '),
  kind === 'runtime' ? 'your code' : kind,
  detail,
  coverage ? describeCoverage(coverage) : '',
  urls.join(', '),
];

const marked = (notes: readonly string[]): string =>
  notes.map((note) => `! ${note.replaceAll('\n', '\n  ')}`).join('\n');
