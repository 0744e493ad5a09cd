// The test projects. TypeScript goes through swc and packages resolve to their sources, so tests need no build.
// `npm test` runs `unit` and `quick`; `test:all` adds `full`, and `test:release` adds `release` and all cases.

const { availableParallelism } = require('node:os');
const { PROJECTS, asRegExp } = require('./test/support/jest/projects.cjs');

// No test may ask a registry or an engine, except one that it has started and names here itself.
process.env.NETREEL_REGISTRIES = 'none';
process.env.NETREEL_FROM_ENGINE = 'none';
process.env.NETREEL_IN_DOCKER = 'off';
// Hundreds of runs fail on purpose. A test of causes asks for the repetitions itself.
process.env.NETREEL_CAUSE = 'never';
delete process.env.NETREEL_IMAGE_STORE;
// Where no hard link is allowed, each temporary home would get a copy of Node.js.
process.env.NETREEL_KEEP_NODE = 'off';
delete process.env.NETREEL_NODE;

// Sharing modules between test files halves the CPU time, but relies on private parts of jest.
const sharedModules = process.env.NETREEL_STOCK_JEST ? { testEnvironment: '<rootDir>/test/support/jest/environment.cjs' }
  : { testEnvironment: '<rootDir>/test/support/jest/worker-context.cjs', runtime: '<rootDir>/test/support/jest/kept-modules.cjs' };

// These have no CommonJS build, and jest loads ES modules only behind an experimental flag.
const ES_LIBRARIES = ['@noble', 'commander', 'parse5', 'htmlparser2', 'dom(handler|utils|elementtype|-serializer)', 'entities',
  '(https?-)?proxy-agent(-negotiate)?', 'agent-base'];

const common = {
  // With one id the projects share jest's file map, which each would otherwise build for itself.
  id: 'netreel',
  modulePathIgnorePatterns: ['/dist/', '<rootDir>/.netreel/'],
  transform: { [`\\.ts$|/node_modules/(${ES_LIBRARIES.join('|')})/`]: ['@swc/jest', { jsc: { target: 'es2024', parser: { syntax: 'typescript' },
    transform: { useDefineForClassFields: false } }, module: { type: 'commonjs' } }] },
  transformIgnorePatterns: [],
  resolver: '<rootDir>/test/support/jest/source-resolver.cjs',
  ...sharedModules,
};

const inRoot = (pattern) => `<rootDir>/${pattern}`;

module.exports = {
  projects: Object.entries(PROJECTS).map(([displayName, patterns], place) => {
    const taken = Object.values(PROJECTS).slice(0, place).flat().map(inRoot).map(asRegExp);
    return { ...common, displayName, testMatch: patterns.map(inRoot),
      testPathIgnorePatterns: ['/node_modules/', '/dist/', ...taken] };
  }).filter(({ displayName }) => displayName !== 'release' || process.env.TEST_EXHAUSTIVE === '1'),
  testSequencer: '<rootDir>/test/support/jest/longest-first.cjs',
  // Some tests wait for servers and processes: one worker more than there are cores has something to do meanwhile.
  maxWorkers: Math.min(availableParallelism() + 1, 8),
  // Only ends a test that hangs: on a busy machine one of a few seconds takes minutes.
  testTimeout: 1_800_000,
};
