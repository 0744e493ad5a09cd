// The workflow of `netreel init --ci github`, for the scenario in the working folder.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { shellWord } from '@netreel/lab';
import { type ProjectSummary, ScenarioText, projectKeyOf, readScenarioFile, summariseProject } from '@netreel/scenario';
import type { LabImages } from '@netreel/sim';
import { stringify } from 'yaml';
import { composeLine } from '../compose-line.js';
import { SCENARIO_FILE } from '../context.js';
import { type Installation, findInstallation } from './installation.js';
import { packOwnPackage } from './own-package.js';
import { notCheckedOut, repositoryTop } from './repository.js';

export interface Workflow {
  /** By their paths from the working folder. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
  readonly notes: readonly string[];
}

const REPORT_OPTIONS = '--junit drill.xml --html drill.html --markdown "$GITHUB_STEP_SUMMARY"';
/** Outside the checkout, so that no build takes it into its context. */
const IMAGE_STORE = '/tmp/netreel-images';

export const workflowPath = (): string => relative('.', join(repositoryTop(), '.github/workflows/netreel.yml'));

export async function githubWorkflow(): Promise<Workflow> {
  const { scenario, text } = readScenarioFile(SCENARIO_FILE);
  const { value } = new ScenarioText(SCENARIO_FILE, text, {});
  const project = projectKeyOf(value) && summariseProject(value, '.', process.env);
  const imageOptions = project === undefined ? [] : optionsForRealImages(scenario.lab.images);
  const installation = findInstallation();
  const files = new Map<string, string | Uint8Array>();
  const secrets = Object.keys(scenario.lab.privateVariables ?? {}).filter((name) => !project?.variables.includes(name));
  files.set(workflowPath(), workflowText(project, installation, imageOptions, secrets));
  const notes = project === undefined ? [] : missingOnRunner(project);
  if (secrets.length > 0) notes.push(`Add ${secrets.join(', ')} to the repository's secrets for Actions`);
  if (imageOptions.length > 0) notes.push(`${SCENARIO_FILE} chooses imitations; the workflow drills the real images`);
  if (installation.copy !== undefined) {
    const path = relative('.', installation.copy);
    if (existsSync(path)) {
      notes.push(`The workflow installs ${path}, which was there already and may be another Netreel`);
    } else {
      files.set(path, await packOwnPackage());
      notes.push(`The workflow installs a copy of this Netreel. Commit it too: git add --force ${shellWord(path)}`);
    }
  }
  return { files, notes };
}

/** A runner has Docker, so a job must not pass on the imitations that a laptop has chosen. */
function optionsForRealImages(images: LabImages | undefined): string[] {
  const imitated = Object.entries(images?.chosen ?? {}).filter(([, choice]) => choice === 'simulated');
  return [...(images?.real === true ? [] : ['real']), ...imitated.map(([name]) => `${name}=real`)]
    .map((value) => `--images ${shellWord(value)}`);
}

function missingOnRunner({ composeFiles, inputs, variables }: ProjectSummary): string[] {
  const paths = notCheckedOut([...composeFiles, ...inputs].filter((path) => existsSync(path)));
  return [
    ...paths.map((path) => `The project reads ${relative('.', path)}, which a checkout lacks, as Git ignores it or `
      + 'it lies outside the repository; let the workflow create it'),
    ...variables.map((name) => `The project takes ${name} from your shell; set it under env in the workflow`),
  ];
}

function workflowText(project: ProjectSummary | undefined, installation: Installation,
  imageOptions: readonly string[], secrets: readonly string[]): string {
  const fromTop = (path: string): string => literal(relative(repositoryTop(), path));
  const hashed = (project?.composeFiles ?? [SCENARIO_FILE]).map((file) => `'${fromTop(file).replaceAll("'", "''")}'`);
  const cache = { path: IMAGE_STORE, key: `netreel-images-\${{ hashFiles(${hashed.join(', ')}) }}` };
  const run = (line: string): object => ({ run: literal(line) });
  const steps = [
    { uses: 'actions/checkout@v5' },
    { uses: 'actions/setup-node@v5', with: { 'node-version': 22, 'package-manager-cache': false } },
    { id: 'images', uses: 'actions/cache/restore@v5', with: cache },
    ...(project === undefined ? [] : imageLines(project)).map(run),
    ...installation.lines.map(run),
    { ...run([installation.command, 'drill', REPORT_OPTIONS, ...imageOptions].join(' ')),
      ...(secrets.length > 0
        && { env: Object.fromEntries(secrets.map((name) => [name, `\${{ secrets.${name} }}`])) }) },
    { if: '${{ !cancelled() && steps.images.outputs.cache-hit != \'true\' }}', uses: 'actions/cache/save@v5',
      with: cache },
    { if: 'always()', uses: 'actions/upload-artifact@v6',
      with: { name: 'drill', path: `${fromTop('drill.xml')}\n${fromTop('drill.html')}\n` } },
  ];
  // The names of built images follow from the project's, which must not depend on the name of the checkout.
  const env = { COMPOSE_PROJECT_NAME: project?.name, NETREEL_FROM_ENGINE: 'unix:///var/run/docker.sock',
    NETREEL_IMAGE_STORE: IMAGE_STORE };
  const defaults = fromTop('.') === '' ? undefined : { run: { 'working-directory': fromTop('.') } };
  const drill = { 'runs-on': 'ubuntu-latest', 'timeout-minutes': 45, env, defaults, steps };
  const workflow = { name: 'netreel', on: ['push', 'pull_request'], permissions: { contents: 'read' },
    jobs: { drill } };
  return stringify(workflow, { lineWidth: 0, aliasDuplicateObjects: false });
}

function imageLines(project: ProjectSummary): string[] {
  const built = project.services.filter(({ settings }) => settings.build !== undefined);
  const isAllBuilt = built.length === project.services.length;
  return [
    ...(built.length === 0 ? [] : [composeLine(project, '.', ['build'])]),
    // A service may use the image that another one builds. The drill fails for an image that is really missing.
    ...(isAllBuilt ? [] : [composeLine(project, '.', ['pull', '--ignore-buildable', '--ignore-pull-failures'])]),
  ];
}

/** GitHub evaluates `${{` wherever it stands. */
const literal = (text: string): string => text.replaceAll('${{', () => '${{ \'${{\' }}');
