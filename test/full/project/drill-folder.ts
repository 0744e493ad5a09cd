// Drills a project's folder in this process.

import { join } from 'node:path';
import { localPool } from '@netreel/explore';
import { pathsOf } from '@netreel/lab';
import { type DrillRequest, drillProject } from '@netreel/project';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { ROOT } from '../../support/command.js';
import type { ProjectFolder } from './folder.js';

const SETTINGS = { lastingNs: 3 * SECOND, withinNs: 20 * SECOND, delayNs: 100 * MILLISECOND };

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
