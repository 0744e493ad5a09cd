// The workflow that `netreel init --ci github` writes.

import { posix } from 'node:path';
import { CODE_VERSION } from '@netreel/lab';
import type { Survey } from '@netreel/scenario';
import { stringify } from 'yaml';

const REPORT_OPTIONS = '--junit drill.xml --html drill.html';

/**
 * `folder`: the scenario's, from the top of the repository. `options`: the global options of `docker compose` that
 * select the same project. `isInstalled`: whether the project's packages include Netreel.
 */
export function githubJob({ name, services }: Survey, folder: string, options: string, isInstalled: boolean): string {
  const built = services.some(({ settings }) => settings.build !== undefined);
  const reports = ['drill.xml', 'drill.html'].map((file) => `${posix.join(folder, file)}\n`);
  const steps = [
    { uses: 'actions/checkout@v5' },
    { uses: 'actions/setup-node@v5', with: { 'node-version': 22, 'package-manager-cache': false } },
    ...built ? [{ run: `docker compose ${options}build` }] : [],
    ...isInstalled ? [{ run: 'npm ci' }] : [],
    { run: `npx ${isInstalled ? '--no netreel' : `--yes netreel@${CODE_VERSION}`} drill ${REPORT_OPTIONS}` },
    { if: 'always()', uses: 'actions/upload-artifact@v5', with: { name: 'drill', path: reports.join('') } },
  ];
  // The names of built images follow from the project's, which must not depend on the name of the checkout.
  const env = { COMPOSE_PROJECT_NAME: name, NETREEL_FROM_ENGINE: 'unix:///var/run/docker.sock' };
  return stringify({ name: 'netreel', on: ['push', 'pull_request'], permissions: { contents: 'read' },
    jobs: { drill: { 'runs-on': 'ubuntu-latest', 'timeout-minutes': 45, env,
      ...(folder === '' ? {} : { defaults: { run: { 'working-directory': folder } } }), steps } } }, { lineWidth: 0 });
}
