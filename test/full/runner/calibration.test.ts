const { calibrate } = jest.requireActual<{
  calibrate(results: object[], listed: Record<string, number>): { seconds: Map<string, number> };
}>('../../support/jest/calibration.cjs');

const FILES = Array.from({ length: 20 }, (_, place) => `test/full/${place}.test.ts`);
const LISTED = Object.fromEntries(FILES.map((file) => [file, 10]));
const PASS = { nodeMajor: 20, isWhole: true, isExhaustive: false, failed: 0 };
const AT_HALF_SPEED = FILES.map((file) => ({ ...PASS, file, cpuSeconds: 20 }));

const figureAfter = (file: string, fields = {}) =>
  calibrate([...AT_HALF_SPEED, { ...PASS, file, cpuSeconds: 600, ...fields }], LISTED).seconds.get(file);

it("a file's latest time is divided by the median ratio, which that file does not move", () => {
  expect(figureAfter(FILES[0]!)).toBe(300);
  expect(figureAfter('test/release/new.test.ts', { isExhaustive: true })).toBe(300);
});

it.each([{ isWhole: false }, { failed: 1 }, { isExhaustive: true }])('a result with %j changes no figure', (fields) => {
  expect(figureAfter(FILES[0]!, fields)).toBe(10);
});

it('a major of Node.js with few results gives no figure', () => {
  expect(figureAfter(FILES[0]!, { nodeMajor: 24 })).toBeUndefined();
});
