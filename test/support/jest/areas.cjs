// Which tests belong to a changed file, for `npm run test:changed`. Imports cannot tell: nearly every source leads to
// the command, which most tests call.
'use strict';

const { projectOf } = require('./projects.cjs');

/** By folder of `test`: the beginnings of the paths that it tests. A package's own tests need no row. */
const AREAS = {
  'quick/compatibility': [
    'packages/io/protocol',
    'packages/labs/scenario',
    'packages/interfaces',
    'proto',
    'test/recordings',
  ],
  'quick/conformance': ['packages/docker', 'packages/cluster/host', 'packages/linux/kernel', 'packages/linux/programs'],
  'quick/drill': ['packages/chaos/observe', 'packages/chaos/drill', 'examples/rules', 'test/support/drill'],
  'quick/e2e': ['packages/interfaces/cli', 'deploy/bootstrap', 'netreel', 'tour.yaml', 'test/support'],
  'quick/ext4': ['packages/linux/process', 'packages/docker/engine/src/file'],
  'quick/tidy': [''],
  'full/api': ['packages/docker/docker-api'],
  'full/calls': ['packages/cluster/host/src/calls', 'packages/cluster/views/src/calls', 'packages/linux/process'],
  'full/captures': ['packages/base/wire', 'packages/cluster/views'],
  'full/causes': ['packages/chaos/trials', 'packages/chaos/requests', 'packages/interfaces/reports'],
  'full/clients': ['packages/io/docker-socket', 'packages/docker/docker-api'],
  'full/clone': ['packages/labs/clone', 'packages/labs/recorder'],
  'full/cluster': ['packages/labs/lab/src/live', 'services', 'deploy', 'docker-compose.yml'],
  'full/compatibility': [
    'packages/base/checkers',
    'packages/linux/load',
    'packages/interfaces/library',
    'packages/interfaces/cli',
    'packages/interfaces/reports',
    'packages/labs/network-history',
    'packages/labs/scenario',
    'packages/labs/clone',
    'packages/labs/recorder',
    'packages/docker/swarm',
    'test/recordings',
  ],
  'full/confirm': ['packages/chaos/confirm'],
  'full/conformance': ['packages/docker', 'packages/base/sim/src/engines'],
  'full/console': ['packages/interfaces/console', 'packages/interfaces/page'],
  'full/docs': ['docs', 'README.md', 'packages/interfaces/cli/src/program'],
  'full/e2e': [
    'packages/interfaces/cli',
    'packages/interfaces/reports',
    'packages/chaos/requests',
    'packages/chaos/explore',
    'packages/chaos/trials',
    'packages/cluster/schedules',
    'packages/io/runtime',
    'packages/io/native',
    'packages/labs/lab',
    'packages/labs/debug',
    'packages/labs/kept-builds',
    'packages/labs/outside',
    'deploy/bootstrap',
    'netreel',
  ],
  'full/examples': ['examples', 'packages/interfaces/library'],
  'full/faults': ['packages/cluster/host/src/fault', 'packages/labs/scenario/src/faults'],
  'full/files': ['packages/labs/share', 'packages/linux/process'],
  'full/fuzz': [
    'packages/base/wire',
    'packages/linux/kernel',
    'packages/docker/docker-api',
    'packages/labs/scenario',
    'packages/labs/share',
  ],
  'full/guests': ['packages/guests'],
  'full/images': ['packages/guests/images', 'packages/guests/supervisor'],
  'full/in-docker': ['packages/interfaces/cli/src/in-docker'],
  'full/laws': ['packages/base/sim', 'packages/cluster/world', 'packages/io/protocol'],
  'full/linux': ['packages/linux/kernel'],
  'full/node-packages': ['packages/guests/nodejs'],
  'full/nodejs': ['packages/guests/nodejs'],
  'full/package': ['deploy/bootstrap', 'package.json', 'README.md'],
  'full/postgres': ['packages/guests/postgres'],
  'full/project': [
    'packages/chaos/project',
    'packages/chaos/init',
    'packages/chaos/explore',
    'packages/chaos/trials',
    'packages/chaos/observe/src',
    'packages/chaos/drill/src/plan',
  ],
  'full/reach': ['packages/cluster/reach', 'packages/linux/kernel/src/filter'],
  'full/rules': ['test/lint', 'tsconfig', '.ox'],
  'full/runner': ['test/support/jest', 'test/support/runner'],
  'full/scenarios': [
    'scenarios',
    'packages/labs/scenario',
    'packages/cluster/world',
    'packages/cluster/views/src/checks',
  ],
  'full/servers': ['packages/linux/servers'],
  'full/sites': [
    'packages/labs/network-history',
    'packages/cluster/host/src/sites',
    'packages/cluster/host/src/control',
  ],
  'full/supervisor': ['packages/guests/supervisor', 'packages/io/native'],
  'full/workers': [
    'packages/chaos/queue',
    'packages/chaos/requests',
    'packages/chaos/trials',
    'packages/labs/run-store',
    'deploy/workers',
  ],
  'full/workloads': ['packages/linux/load', 'packages/base/checkers'],
};

/** The folders and test files to run. All paths count from the repository's root. */
function testsFor(changedFiles) {
  return [...new Set(changedFiles.flatMap(testsOfFile))].sort();
}

function testsOfFile(file) {
  const project = projectOf(file);
  if (project !== undefined) return [...(project === 'release' ? [] : [file]), 'test/quick/tidy/'];
  const own = /^(?:packages\/[^/]+|services|test\/(?:quick|full))\/[^/]+\//.exec(file) ?? [];
  const areas = Object.keys(AREAS).filter((area) => AREAS[area].some((path) => file.startsWith(path)));
  return [...own, ...areas.map((area) => `test/${area}/`)];
}

module.exports = { AREAS, testsFor };
