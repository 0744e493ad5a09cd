// Every test file has a listed cost and an area, and the costs stay below their ceilings. No clock is read.

import { files } from './tree.js';

const { LISTED_SECONDS, listedCostOf } = jest.requireActual<{
  LISTED_SECONDS: Record<string, number>;
  listedCostOf(projects: readonly string[]): { seconds: number };
}>('../../support/jest/cpu-budget.cjs');
const { QUICK_PROJECTS, projectOf } = jest.requireActual<{
  QUICK_PROJECTS: string[];
  projectOf(file: string): string | undefined;
}>('../../support/jest/projects.cjs');
const { AREAS, testsFor } = jest.requireActual<{
  AREAS: Record<string, string[]>;
  testsFor(changed: readonly string[]): string[];
}>('../../support/jest/areas.cjs');

/** In listed CPU seconds. They are never raised: a new test pays by making old ones cheaper. */
const CEILINGS = [
  ['npm test', 311, QUICK_PROJECTS],
  ['CI', 4378, [...QUICK_PROJECTS, 'full']],
] as const;

/** Sample projects bring tests for their own runners. */
const SAMPLES = /^examples\/|\/programs\/(?!src\/|test\/)/;
const tests = files.filter((path) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) && !SAMPLES.test(path));
const packageOf = (path: string) => /^packages\/[^/]+\/[^/]+/.exec(path)?.[0];

describe('tests', () => {
  it('each belongs to a project', () => {
    expect(tests.filter((path) => projectOf(path) === undefined)).toEqual([]);
  });

  it('each has a cost in cpu-seconds.json, which `npm run test:costs -- FILE` writes after a run', () => {
    expect(tests.filter((path) => !(LISTED_SECONDS[path]! > 0))).toEqual([]);
    expect(Object.keys(LISTED_SECONDS).filter((path) => !tests.includes(path))).toEqual([]);
  });

  it.each(CEILINGS)('those of %s are listed at %d CPU seconds at most', (_, ceiling, projects) => {
    expect(listedCostOf(projects).seconds).toBeLessThanOrEqual(ceiling);
  });

  it('npm test has one of every package', () => {
    const tested = new Set(tests.filter((path) => projectOf(path) === 'unit').map(packageOf));
    expect([...new Set(files.flatMap((path) => packageOf(path) ?? []))].filter((name) => !tested.has(name))).toEqual(
      [],
    );
  });

  it('areas.cjs has a row for each folder of tests, and names only paths that exist', () => {
    const folders = new Set(tests.flatMap((path) => /(?<=^test\/)(?:quick|full)\/[^/]+/.exec(path) ?? []));
    expect(Object.keys(AREAS).sort()).toEqual([...folders].sort());
    const named = Object.values(AREAS).flat();
    expect(named.filter((start) => !files.some((path) => path.startsWith(start)))).toEqual([]);
  });

  it("test:changed runs a source's package and areas, and a test by itself", () => {
    const [source, test] = ['packages/guests/python/src/index.ts', 'test/full/sites/sites.test.ts'];
    expect(testsFor([source, test])).toEqual([
      'packages/guests/python/',
      'test/full/guests/',
      'test/full/python/',
      test,
      'test/quick/tidy/',
    ]);
  });
});
