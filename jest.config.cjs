// One configuration for the whole house: TypeScript through swc, packages resolved to their sources,
// so that tests need no build.
module.exports = {
  testMatch: ['<rootDir>/packages/*/src/**/*.test.ts', '<rootDir>/packages/*/test/**/*.test.ts',
    '<rootDir>/services/*/src/**/*.test.ts', '<rootDir>/test/**/*.test.ts'],
  testPathIgnorePatterns: ['/node_modules/', '/dist/'],
  modulePathIgnorePatterns: ['/dist/', '<rootDir>/.netreel/'],
  transform: { '^.+\\.ts$': ['@swc/jest', { jsc: { target: 'es2022', parser: { syntax: 'typescript' },
    transform: { useDefineForClassFields: false } }, module: { type: 'commonjs' } }] },
  resolver: '<rootDir>/test/source-resolver.cjs',
  testEnvironment: '<rootDir>/test/worker-context.cjs',
  runtime: '<rootDir>/test/kept-modules.cjs',
  testSequencer: '<rootDir>/test/longest-first.cjs',
  maxWorkers: '100%',
  // Only ends a test that hangs: on a busy machine one of a few seconds takes minutes.
  testTimeout: 600_000,
};
