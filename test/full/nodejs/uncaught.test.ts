// Programs that fail or exit: their logs are those of real Node.js, and the lab lives on.

import { SideBySide } from './side-by-side.js';

let side: SideBySide;
beforeAll(async () => {
  side = await SideBySide.start();
});
afterAll(() => side.end());

/** The simulator's own frames count towards `Error.stackTraceLimit`, so its traces can be shorter. */
const withoutFrames = ({ exit, stderr }) => ({ exit, stderr: stderr.replace(/^ {4}at .*\n/gm, '') });

describe('the log of an uncaught error', () => {
  it.each([
    'fs.closeSync(77)',
    'fs.readFileSync()',
    'vm.runInNewContext("call()", { call: () => fs.closeSync(77) })',
    'vm.runInThisContext("let let")',
    'setTimeout(() => new events().emit("error", new Error("mine")))',
    'process.on("uncaughtException", () => fs.closeSync(77)); setTimeout(() => fs.closeSync(78))',
    'process.on("exit", () => { process.exitCode = 0; }); fs.closeSync(77)',
    'import("data:text/javascript,let a = ;")',
  ])('is that of real Node.js: %s', async (code) => {
    const real = withoutFrames(side.realEnd(['-e', code]));
    expect(withoutFrames(await side.simulatedEnd(['-e', code]))).toEqual(real);
    expect(real.stderr).toContain('Error');
  });

  it.each([
    'Array.from(null)',
    'crypto.createHash("none")',
    'new Date().toLocaleString("x_y")',
    'tls.createSecureContext({ key: "none" })',
    'v8.getHeapSnapshot()',
    'throw Symbol()',
  ])('shows nothing of the simulator: %s', async (code) => {
    const { exit, stderr } = await side.simulatedEnd(['-e', code]);
    expect(exit).toBe(1);
    expect(stderr).not.toMatch(/packages\/|node:internal:|node:internal\/(large-results|ambient|held|step)/);
    expect(stderr.length).toBeLessThan(2000);
  });
});

describe('a program ends alone within a callback from C++', () => {
  it.each([
    ['throw', /^[01]$/],
    ['exit', /^3$/],
    ['limit', /^137$/],
  ])('by %s', async (way, status) => {
    const lines = await side.run(`sh -c 'cd /programs; for place in $(node callbacks.cjs); do
      node callbacks.cjs $place ${way} 2> /dev/null; echo $place $?; done'`);
    const ends = lines
      .trim()
      .split('\n')
      .map((line) => line.split(' '));
    expect(ends.length).toBeGreaterThan(20);
    expect(ends.filter(([, exit]) => !status.test(exit!))).toEqual([]);
    // Recent releases of Node.js turn the exceptions of these into errors of the socket.
    expect(ends.filter(([place, exit]) => exit === '0' && !['sni', 'alpn', 'psk'].includes(place!))).toEqual([]);
  });
});
