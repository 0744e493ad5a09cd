// The job for GitLab CI/CD. Netreel pulls images itself, so only a build needs Docker.

import { lstatSync } from 'node:fs';
import { join, relative } from 'node:path';
import { shellWord } from '@netreel/lab';
import { composeLine } from '@netreel/project';
import { stringify } from 'yaml';
import { repositoryTop } from '../../project/repository.js';
import type { CiService, DrillJob } from './service.js';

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

const hasPipeline = (): boolean => lstatSync(join(repositoryTop(), PIPELINE), { throwIfNoEntry: false }) !== undefined;

export const gitlab: CiService = {
  path: () => (hasPipeline() ? INCLUDED : PIPELINE),
  checkout: 'CI_PROJECT_DIR',
  secretsPlace: "the project's masked CI/CD variables",
  variablesPlace: 'as a CI/CD variable',
  textOf,
  notes: () =>
    hasPipeline() ? [`Add \`include: [{ local: ${INCLUDED} }]\` to ${PIPELINE}; the job is in the stage test`] : [],
};

function textOf({ project, installation, imageOptions }: DrillJob): string {
  const folder = relative(repositoryTop(), '.');
  const builds = project?.services.some(({ settings }) => settings.build !== undefined) === true;
  const job = {
    stage: 'test',
    image: 'node:22-trixie',
    timeout: '45m',
    // The pipeline's own scripts and services are meant for another image.
    inherit: { default: ['tags', 'interruptible'] },
    ...(builds && { services: ['docker:28-dind'] }),
    variables: {
      COMPOSE_PROJECT_NAME: project?.name,
      NETREEL_FROM_ENGINE: builds ? ENGINE : 'none',
      ...(builds && DOCKER_VARIABLES),
    },
    script: [
      ...LOGIN,
      ...(folder === '' ? [] : [`cd ${shellWord(`./${folder}`)}`]),
      ...(builds ? [...INSTALL_DOCKER, composeLine(project, '.', ['build'])] : []),
      // All lines share one shell.
      ...installation.lines.map((line) => (line.startsWith('cd ') ? `(${line})` : line)),
      [installation.command, 'drill --junit drill.xml --html drill.html', ...imageOptions].join(' '),
    ],
    artifacts: {
      when: 'always',
      expire_in: '2 weeks',
      paths: [join(folder, 'drill.html')],
      reports: { junit: join(folder, 'drill.xml') },
    },
  };
  return stringify({ 'netreel-drill': job }, { lineWidth: 0, version: '1.1' });
}
