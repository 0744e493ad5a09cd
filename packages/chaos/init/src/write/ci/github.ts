// The workflow for GitHub Actions.

import { relative } from 'node:path';
import { SCENARIO_FILE, composeLine } from '@netreel/project';
import type { ProjectSummary } from '@netreel/scenario';
import { stringify } from 'yaml';
import { repositoryTop } from '../../project/repository.js';
import type { CiService, DrillJob } from './service.js';
import { NOT_BUILT, TARGET, UPGRADE_REPORTS, oldImagesScript, upgradeScript } from './upgrade.js';

const REPORT_OPTIONS = '--junit drill.xml --html drill.html';
const SUMMARY_OPTION = '--markdown "$GITHUB_STEP_SUMMARY"';
const REPORTS = ['drill.xml', 'drill.html', ...Object.values(UPGRADE_REPORTS)];
const NIGHTLY = [{ cron: '17 2 * * *' }];
/** Outside the checkout, so that no build takes it into its context. */
const IMAGE_STORE = '/tmp/netreel-images';

const CHECKOUT = {
  uses: 'actions/checkout@v7',
  with: {
    'fetch-depth': 0,
    'submodules': 'recursive',
    'lfs': true,
    'token': '${{ secrets.CHECKOUT_TOKEN || github.token }}',
  },
};
const LOGIN = {
  if: "env.HAS_LOGIN == 'true'",
  uses: 'docker/login-action@v4',
  with: {
    registry: '${{ vars.REGISTRY }}',
    username: '${{ vars.REGISTRY_USERNAME }}',
    password: '${{ secrets.REGISTRY_PASSWORD }}',
  },
};
const PACKAGES_LOGIN = {
  uses: LOGIN.uses,
  with: { registry: 'ghcr.io', username: '${{ github.actor }}', password: '${{ secrets.GITHUB_TOKEN }}' },
};

export const github: CiService = {
  path: () => '.github/workflows/netreel.yml',
  checkout: 'GITHUB_WORKSPACE',
  secretsPlace: "the repository's secrets for Actions",
  variablesPlace: 'under env in the workflow',
  submoduleAccess: 'set the secret CHECKOUT_TOKEN to a token that can read them and this repository',
  textOf,
};

function textOf(job: DrillJob): string {
  const { project, installation } = job;
  const usesPackages = project?.services.some(({ settings }) => settings.image?.startsWith('ghcr.io/'));
  const fromTop = (path: string): string => literal(relative(repositoryTop(), path));
  const hashed = (project?.composeFiles ?? [SCENARIO_FILE]).map((file) => `'${fromTop(file).replaceAll("'", "''")}'`);
  const cache = { path: IMAGE_STORE, key: `netreel-images-\${{ hashFiles(${hashed.join(', ')}) }}` };
  // Pull requests can read the cache, so images that may be private stay out of it.
  const save = {
    if: "${{ !cancelled() && steps.images.outputs.cache-hit != 'true' && env.HAS_LOGIN != 'true' }}",
    uses: 'actions/cache/save@v6',
    with: cache,
  };
  const steps = [
    CHECKOUT,
    { uses: 'actions/setup-node@v7', with: { 'node-version': 26, 'package-manager-cache': false } },
    usesPackages ? PACKAGES_LOGIN : { id: 'images', uses: 'actions/cache/restore@v6', with: cache },
    LOGIN,
    ...(project === undefined ? [] : [...oldImagesSteps(project), ...imageLines(project).map(run)]),
    ...installation.lines.map(run),
    ...drillSteps(job),
    ...(usesPackages ? [] : [save]),
    {
      if: 'always()',
      uses: 'actions/upload-artifact@v7',
      with: { name: 'drill', path: REPORTS.map((file) => `${fromTop(file)}\n`).join('') },
    },
  ];
  // The names of built images follow from the project's, which must not depend on the name of the
  // checkout.
  const env = {
    COMPOSE_PROJECT_NAME: project?.name,
    NETREEL_FROM_ENGINE: 'unix:///var/run/docker.sock',
    NETREEL_IMAGE_STORE: IMAGE_STORE,
    [TARGET]: '${{ github.event.pull_request.base.sha }}',
    // A step's condition cannot read secrets.
    HAS_LOGIN: "${{ secrets.REGISTRY_PASSWORD != '' }}",
  };
  const defaults = fromTop('.') === '' ? undefined : { run: { 'working-directory': fromTop('.') } };
  const drill = { 'runs-on': 'ubuntu-latest', 'timeout-minutes': 120, env, defaults, steps };
  const workflow = {
    name: 'netreel',
    on: { push: {}, pull_request: {}, schedule: NIGHTLY },
    permissions: { contents: 'read', ...(usesPackages && { packages: 'read' }) },
    jobs: { drill },
  };
  return stringify(workflow, { lineWidth: 0, aliasDuplicateObjects: false });
}

const oldImagesSteps = (project: ProjectSummary): object[] =>
  oldImagesScript(project, `echo '::warning::${NOT_BUILT}'; exit 1`).map((script) => ({
    'name': 'Build the target branch',
    'id': 'target',
    'continue-on-error': true,
    ...run(script),
  }));

function drillSteps({ project, installation, imageOptions, secrets }: DrillJob): object[] {
  const drill = (...words: string[]): string =>
    [installation.command, 'drill', ...words, SUMMARY_OPTION, ...imageOptions].join(' ');
  const ifBuilt = project && oldImagesSteps(project).length > 0 ? " && steps.target.outcome == 'success'" : '';
  const steps = [
    { name: 'Quick drill', if: "github.event_name != 'schedule'", ...run(drill('--quick', REPORT_OPTIONS)) },
    ...(project === undefined
      ? []
      : [
          {
            name: 'Upgrade',
            if: `github.event_name == 'pull_request'${ifBuilt}`,
            ...run(upgradeScript(project, drill())),
          },
        ]),
    { name: 'Whole drill', if: "github.event_name == 'schedule'", ...run(drill(REPORT_OPTIONS)) },
  ];
  const env = Object.fromEntries(secrets.map((name) => [name, `\${{ secrets.${name} }}`]));
  return steps.map((step) => ({ ...step, ...(secrets.length > 0 && { env }) }));
}

const run = (line: string): object => ({ run: literal(line) });

function imageLines(project: ProjectSummary): string[] {
  const built = project.services.filter(({ settings }) => settings.build !== undefined);
  const isAllBuilt = built.length === project.services.length;
  return [
    ...(built.length === 0 ? [] : [composeLine(project, '.', ['build'])]),
    // A service may use the image that another one builds. The drill fails for an image that is
    // really missing.
    ...(isAllBuilt ? [] : [composeLine(project, '.', ['pull', '--ignore-buildable', '--ignore-pull-failures'])]),
  ];
}

/** GitHub evaluates `${{` wherever it stands. */
const literal = (text: string): string => text.replaceAll('${{', () => "${{ '${{' }}");
