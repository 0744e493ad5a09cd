// Drills a project's folder in this process.

import { join } from 'node:path';
import { pathsOf } from '@netreel/lab';
import { type DrillRequest, drillProject } from '@netreel/project';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { localPool } from '@netreel/trials';
import { ROOT } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import type { ProjectFolder } from './folder.js';

const SETTINGS = { lastingNs: 3 * SECOND, withinNs: 20 * SECOND, delayNs: 100 * MILLISECOND };

/**
 * Keys below `drill`, for a project that delivers no job again. A missing write is then awaited no longer than the
 * first run has done, which spares a run of minutes. `test:release` keeps the usual wait.
 */
export const SHORT_WAIT = IS_EXHAUSTIVE ? {} : { redelivery: '10s' };

export async function drillFolder(
  { path, env }: ProjectFolder,
  request: Partial<DrillRequest> = {},
  runner: Partial<Parameters<typeof drillProject>[2]> = {},
) {
  const lines: string[] = [];
  const context = { paths: pathsOf(ROOT, env), notice: () => {}, progress: (line: string) => lines.push(line) };
  const { report, facts, profile } = await drillProject(
    context,
    { ...SETTINGS, file: join(path, 'netreel.yaml'), ...request },
    { isRemote: false, openPool: localPool, ...runner },
  );
  const runs = profile.reduce((sum, each) => sum + each.runs, 0);
  return { ...report, lines, facts, runs };
}
