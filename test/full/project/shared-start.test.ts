// The runs of a sweep continue copies of their start.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { startNetreel, temporaryFolder } from '../../support/command.js';
import { testImageStore } from '../../support/images/store.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
/** Its link and its measure of calls have the start watched. */
const HOSTED = [
  'share: ./app\nunderlay: { links: [{ between: [host1, router], latency: 2ms }] }',
  'nginx',
  '/',
  'served: { calls: { from: router }, take: p50 }',
] as const;
const REAL = ['images: real', 'test/busybox httpd -f -h /etc', '/hosts', ''] as const;

async function project(
  keys: string,
  server: string,
  path: string,
  measure: string,
  lasts = '1s',
): Promise<ProjectFolder> {
  const folder = new ProjectFolder(top, {
    'app/note': 'shared',
    'sweep.yaml': `hosts: 1
${keys}
vars: { delay: 1ms, rate: 2/s }
sweep: { delay: [1ms, 9ms], rate: [2/s, 3/s] }
steps:
  - host1: docker run -d -p 80:80 ${server}
  - fault: { delay: "\${delay}" }
  - wait: 1s
  - workload: { name: web, from: router, to: "http://host1${path}", rate: "\${rate}", for: ${lasts} }
measure:
  latency: { workload: web, take: p50 }
  ${measure}
`,
  });
  Object.assign(folder.env, { NETREEL_IMAGE_STORE: await testImageStore('busybox'), NODE_DEBUG: 'netreel' });
  return folder;
}

const RUN = 'run sweep.yaml --mode embedded --parallel 1 --json';

it.each([HOSTED, REAL])(
  'gives the histories and measures of cold runs, with %s',
  async (keys, server, path, measure) => {
    const folder = await project(keys, server, path, measure);
    const shared = await folder.netreel(RUN);
    expect(shared.stderr).toMatch(/held before step 2.*held before step 4.*continued a start.*continued a start/s);
    Object.assign(folder.env, { NETREEL_PROCESS_COPIES: 'off', NODE_DEBUG: undefined });
    const cold = await folder.netreel(RUN);
    const results = (text: string) => text.replace(/"wallMs":\d+|"run":"[^"]*"/g, '');
    expect(new Set(shared.stdout.match(/sha256:\w+/g)).size).toBe(4);
    expect(shared.stdout).not.toContain('"missing"');
    expect(results(shared.stdout)).toBe(results(cold.stdout));
    const [, second] = [...shared.stdout.matchAll(/"run":"([^"]*)"/g)];
    expect(await folder.netreel(`verify ${second![1]!}`)).toMatchObject({ status: 0 });
  },
  120_000,
);

it('leaves no process after Ctrl-C', async () => {
  const { env, path } = await project(...REAL, '1h');
  const home = env['NETREEL_HOME']!;
  const child = startNetreel(RUN.split(' '), { home, cwd: path, environment: env });
  const closed = once(child, 'close');
  child.stdout.resume();
  child.stderr.resume();
  // The job process, two stages, the run's copy and its guest.
  while (child.exitCode === null && descendantsOf(child.pid!).length < 5) await setTimeout(50);
  const started = descendantsOf(child.pid!);
  child.kill('SIGINT');
  expect(await closed).toEqual([130, null]);
  while (started.some((pid) => /\) [^ZX]/.test(procText(`${pid}/stat`)))) await setTimeout(20);
}, 120_000);

const descendantsOf = (pid: number | string): string[] =>
  (procText(`${pid}/task/${pid}/children`).match(/\d+/g) ?? []).flatMap((each) => [each, ...descendantsOf(each)]);

/** Empty for a process that has ended. */
function procText(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'latin1');
  } catch {
    return '';
  }
}
