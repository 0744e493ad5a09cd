// What the experiment must heed, and that every report shows its result.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isNeededFault } from '../../../packages/cluster/views/src/index.js';
import type { ReportData } from '../../../packages/interfaces/console/src/index.js';
import type { Outcome } from '../../../packages/labs/lab/src/index.js';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { blocksOf, transcriptOf } from '../../support/markdown.js';
import { expectShown } from '../docs/shown.js';

const PAGE = 'docs/replay/causes.md';
const home = temporaryFolder();

function run(scenario: string, words: readonly string[] = [], choice = 'always'): ReturnType<typeof netreel> {
  writeFileSync(join(home, 'lab.yaml'), scenario);
  return netreel(['run', 'lab.yaml', ...words], { home, cwd: home, environment: { NETREEL_CAUSE: choice } });
}

const WEB = `hosts: 2
steps:
  - host1: docker run -d --name web -p 80:80 nginx
  - workload: { name: users, from: host2, to: "http://host1/", rate: 5/s, for: 4s, timeout: 300ms }
`;
const AVAILABLE = 'availability: [{ of: users, atLeast: 99% }]\n';
const CUT = `${WEB}  - fault: { id: lag, delay: 2ms, from: host2 }
  - wait: 1s
  - { title: "cable cut by PASSWORD=hunter2hunter2", fault: { id: cut, partition: [[host1], [host2]] } }
  - wait: 1s
  - lift: [cut, lag]
  - host1: docker run --rm -e PASSWORD=hunter2hunter2 busybox true
${AVAILABLE}`;
const NEEDS_CUT = /needs +cable cut by PASSWORD=\*\*\*, at [\d.]+ s \(without it: 100%\)\n +not needed +lag\n/;

it('shows one masked cause after the verdict, in JSON, in JUnit and on the page', async () => {
  const { status, stdout, stderr } = await run(CUT, ['--json', '--junit', 'lab.xml', '--html', 'lab.html']);
  const [junit, page] = ['lab.xml', 'lab.html'].map((name) => readFileSync(join(home, name), 'utf8'));
  expect(status).toBe(1);
  expect(stderr.split(/^history .*$/m)[1]).toMatch(NEEDS_CUT);
  expect(lastObject<Outcome>({ status, stdout, stderr }).checks.filter(({ cause }) => cause)).toMatchObject([
    { held: false, cause: { faults: ['cut'], or: [], bugs: [] }, mechanism: { kind: 'unreachable' } },
  ]);
  expect(junit).toMatch(/needs +cable cut.*\nnot needed +lag\nbecause /);
  expect(page).toMatch(/<dt>needs<\/dt><dd>cable cut/);
  expect(page!.match(/<rect class="fault needed"/g)).toHaveLength(1);
  // The page's console has read the stored run.
  const embedded = String(gunzipSync(Buffer.from(/id="data"[^>]*>([^<]*)/.exec(page!)![1]!, 'base64')));
  const [{ head, growth }] = (JSON.parse(embedded) as ReportData).runs as [ReportData['runs'][number]];
  const marked = growth.faults?.filter(({ name, from }) => isNeededFault(head.checks, name, from));
  expect(marked).toMatchObject([{ name: 'cut' }]);
  expect(stdout + stderr + junit + page + embedded).not.toContain('hunter2');
});

it('prints what the manual shows', async () => {
  const [[, shown]] = transcriptOf(PAGE) as [[string, string]];
  const { status, stdout } = await run(blocksOf(PAGE, 'yaml cut.yaml')[0]!);
  expectShown(`${stdout}exit status ${status}`, shown);
});

it('leaves the cause to why, if it is forbidden', async () => {
  const { status, stdout } = await run(CUT, ['--cause', 'never']);
  expect([status, stdout.includes('needs')]).toEqual([1, false]);
  const why = await netreel(['why', 'last'], { home });
  expect([why.status, why.stdout]).toEqual([0, expect.stringMatching(NEEDS_CUT)]);
  expect(why.stdout).not.toContain('hunter2');
});

it('refuses another value of NETREEL_CAUSE before the run', async () => {
  expect(await run(CUT, [], 'yes')).toMatchObject({ status: 2, stdout: '' });
});

it('takes a repetition that has nothing to measure for neither a pass nor a failure', async () => {
  const { stdout } = await run(`${WEB}  - fault: { id: kill, kill: web, restore: true, for: 2s }
measure:
  sinceDeath: { from: { died: web }, until: { success: users }, at-most: 1s }
  sinceFault: { from: { fault: kill }, until: { success: users }, at-most: 1s }
`);
  expect(stdout).toMatch(/✗ measure sinceDeath\n +may need +kill, .*\(without it: undecided\)/);
  expect(stdout).toMatch(/✗ measure sinceFault\n +needs +kill, .*\(without it: [\d.]+ ms\)/);
});

it('suspects commands if no fault is needed', async () => {
  const { stdout } = await run(`${WEB}  - fault: { id: lag, delay: 2ms }
  - host1: docker stop web
  - wait: 1s
  - host1: docker start web
${AVAILABLE}`);
  expect(stdout).toMatch(/needs +step 4: host1: docker stop web, .*\(without it: 100%\)\n +not needed +lag\n/);
});

it('narrows a replay to a harmful window, and gives its date', async () => {
  const rows = ['10:00:00Z,0', '10:00:02Z,100', '10:00:03Z,0', '10:00:09Z,0'].map((row) => `2026-03-03T${row}`);
  writeFileSync(join(home, 'past.csv'), `time,loss (%)\n${rows.join('\n')}\n`);
  const { stdout } = await run(`${WEB}  - fault: { id: past, replay: past.csv, from: host2, to: host1 }\n${AVAILABLE}`);
  expect(stdout).toMatch(/needs +past, from 2\.\d+ s to 2\.\d+ s, recorded at 2026-03-03T10:00:02/);
});

itInRelease('names a bug of Docker, and the release that mends it', async () => {
  const { stdout } = await run(`hosts: 1
engine: 28
swarm: true
steps:
  - host1: docker service create -q --no-resolve-image --name web -p 8001:80 --update-order start-first nginx
  - host1: docker service update -q --no-resolve-image --publish-add 8002:80 web
  - wait: 10s
  - router: wget -qO- http://192.168.65.11:8001
`);
  expect(stdout).toMatch(/needs +the bug changed-ports-stay-closed, moby\/swarmkit#2937, fixed in Docker 29\.7/);
});

itInRelease('explains the first failure of a sweep', async () => {
  const { stdout } = await run(CUT, ['--sweep', 'seed=1,2', '--parallel', '1']);
  expect(stdout.split('The first failure: lab.yaml seed=1\n')[1]).toMatch(NEEDS_CUT);
  expect(stdout.match(/not needed/g)).toHaveLength(1);
});

itInRelease('finds the same cause for a run over processes', async () => {
  expect((await run(CUT, ['--mode', 'processes'])).stdout).toMatch(NEEDS_CUT);
});

itInRelease('gives no cause under measured computing', async () => {
  const { status, stdout } = await run(`computing: measured\n${CUT}`);
  expect([status, stdout.includes('needs')]).toEqual([1, false]);
});
