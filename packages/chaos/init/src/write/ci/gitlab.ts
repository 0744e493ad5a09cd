// The job for GitLab CI/CD. Netreel pulls images itself, so only a build needs Docker.

import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { shellWord } from '@netreel/text';
import { composeLine } from '@netreel/project';
import { stringify } from 'yaml';
import { repositoryTop } from '../../project/repository.js';
import type { CiService, DrillJob } from './service.js';
import { NOT_BUILT, TARGET, UPGRADE_REPORTS, oldImagesScript, upgradeScript } from './upgrade.js';

const PIPELINE = '.gitlab-ci.yml';
const INCLUDED = '.gitlab/netreel.yml';
const ENGINE = 'tcp://docker:2376';
const DOCKER_VARIABLES = {
  DOCKER_HOST: ENGINE,
  DOCKER_TLS_CERTDIR: '/certs',
  DOCKER_CERT_PATH: '/certs/client',
  DOCKER_TLS_VERIFY: '1',
};
/** Debian's Compose and Buildx refuse newer keys and ignore DOCKER_AUTH_CONFIG, so these come from Docker's image. */
const INSTALL_DOCKER = [
  'apt-get update && apt-get install -y --no-install-recommends docker-cli',
  'docker cp "$(docker create docker:29-cli)":/usr/local/libexec/docker/cli-plugins ~/.docker/',
];
/** What `docker login` writes. Docker and Netreel both read it. */
const LOGIN = [
  'mkdir -p ~/.docker',
  'login=$(printf %s "$CI_REGISTRY_USER:$CI_REGISTRY_PASSWORD" | base64 | tr -d "\\n")',
  `test -z "$CI_REGISTRY" || printf '{"auths":{"%s":{"auth":"%s"}}}' "$CI_REGISTRY" "$login"`
    + ' >~/.docker/config.json',
];

/** The default branch has no target, and neither has a tag. A branch may be behind its target. */
const FIND_TARGET = [
  `${TARGET}=\${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}`,
  'target=${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}',
  `if [ -z "$${TARGET}$CI_COMMIT_TAG" ] && [ "$CI_COMMIT_BRANCH" != "$target" ]; then`,
  `  ${TARGET}=$(git fetch --quiet origin "refs/heads/$target" && git merge-base HEAD FETCH_HEAD) ||`,
  `    ${TARGET}=origin/$target`,
  'fi',
].join('\n');
/** The runner fetches the LFS files of its own commit, but the job's image has no Git LFS for those of the target. */
const INSTALL_LFS = [
  `if [ -n "$${TARGET}" ] &&`,
  `  git grep -q --recurse-submodules filter=lfs HEAD "$${TARGET}" -- ':/*.gitattributes'; then`,
  '  apt-get update && apt-get install -y --no-install-recommends git-lfs',
  'fi',
].join('\n');
const IN_MERGE_REQUEST = { if: '$CI_PIPELINE_SOURCE == "merge_request_event"' };
/** A push to a branch with a merge request starts one pipeline, not two. */
const WORKFLOW_RULES = [
  IN_MERGE_REQUEST,
  { if: '$CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS', when: 'never' },
  { when: 'always' },
];
const CHOOSE_PLAN = 'if [ "$CI_PIPELINE_SOURCE" = schedule ]; then plan=; else plan=--quick; fi';

const hasPipeline = (): boolean => lstatSync(join(repositoryTop(), PIPELINE), { throwIfNoEntry: false }) !== undefined;

/** There a rule for merge requests would start a pipeline of this job alone, whose success would allow the merge. */
function hasOnlyBranchPipelines(): boolean {
  const file = join(repositoryTop(), PIPELINE);
  return existsSync(file) && !/^[^#\n]*merge_?request/im.test(readFileSync(file, 'utf8'));
}

export const gitlab: CiService = {
  path: () => (hasPipeline() ? INCLUDED : PIPELINE),
  checkout: 'CI_PROJECT_DIR',
  secretsPlace: "the project's masked CI/CD variables",
  variablesPlace: 'as a CI/CD variable',
  submoduleAccess: 'add this project to their job token allowlists',
  textOf,
  notes: () => [
    ...(hasPipeline()
      ? [`Add \`include: [{ local: ${INCLUDED} }]\` to ${PIPELINE}; the job is in the stage test`]
      : []),
    ...(hasOnlyBranchPipelines()
      ? [
          `${PIPELINE} names no merge request pipelines, so the job runs in those of branches. `
            + 'If an included file starts some, give the job `rules: [{ when: on_success }]`',
        ]
      : []),
    'The whole drill runs only in scheduled pipelines; add a nightly one under Build > Pipeline schedules',
  ],
};

function textOf({ project, installation, imageOptions }: DrillJob): string {
  const folder = relative(repositoryTop(), '.');
  const builds = project?.services.some(({ settings }) => settings.build !== undefined) === true;
  const drill = (...words: string[]): string => [installation.command, 'drill', ...words, ...imageOptions].join(' ');
  const job = {
    stage: 'test',
    ...(!hasOnlyBranchPipelines() && { rules: [IN_MERGE_REQUEST, { when: 'on_success' }] }),
    image: 'node:26-trixie',
    timeout: '2h',
    // The pipeline's own scripts and services are meant for another image.
    inherit: { default: ['tags', 'interruptible'] },
    ...(builds && { services: ['docker:28-dind'] }),
    variables: {
      COMPOSE_PROJECT_NAME: project?.name,
      GIT_DEPTH: '0',
      GIT_SUBMODULE_STRATEGY: 'recursive',
      GIT_SUBMODULE_FORCE_HTTPS: 'true',
      NETREEL_FROM_ENGINE: builds ? ENGINE : 'none',
      ...(builds && DOCKER_VARIABLES),
    },
    script: [
      ...LOGIN,
      ...(folder === '' ? [] : [`cd ${shellWord(`./${folder}`)}`]),
      ...(project === undefined ? [] : [FIND_TARGET, INSTALL_LFS]),
      ...(builds
        ? [
            ...INSTALL_DOCKER,
            ...oldImagesScript(project, `echo '${NOT_BUILT}'; ${TARGET}=`),
            composeLine(project, '.', ['build']),
          ]
        : []),
      // All lines share one shell.
      ...installation.lines.map((line) => (line.startsWith('cd ') ? `(${line})` : line)),
      CHOOSE_PLAN,
      drill('$plan --junit drill.xml --html drill.html'),
      ...(project === undefined ? [] : [upgradeScript(project, drill())]),
    ],
    artifacts: {
      when: 'always',
      expire_in: '2 weeks',
      paths: ['drill.html', UPGRADE_REPORTS.html].map((file) => join(folder, file)),
      reports: { junit: ['drill.xml', UPGRADE_REPORTS.junit].map((file) => join(folder, file)) },
    },
  };
  const workflow = hasPipeline() ? undefined : { rules: WORKFLOW_RULES };
  return stringify({ workflow, 'netreel-drill': job }, { lineWidth: 0, version: '1.1', aliasDuplicateObjects: false });
}
