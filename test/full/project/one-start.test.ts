// `init` and the quick drill continue copies of one start, and `init` says what happens during it.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DrillReport } from '@netreel/drill';
import { fileJournal } from '@netreel/runtime';
import { ROOT, startNetreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
const HEADER = '--header=X-Token:open-sesame-1234';
const SERVE = 'exec /notes';
/** `docker compose down` loses the anonymous volume. */
const WEB = { ports: ['8080:80'], volumes: ['./notes:/notes:ro', '/data'] };

const service = (script: string, keys = {}) => ({
  image: 'test/busybox',
  restart: 'always',
  init: true,
  command: ['sh', '-c', script],
  ...keys,
});

beforeAll(() => {
  const source = join(__dirname, 'one-start/notes.c');
  execFileSync('gcc', ['-static', '-s', '-D_GNU_SOURCE', '-o', join(top, 'notes'), source]);
});

async function project(services: object): Promise<ProjectFolder> {
  const folder = new ProjectFolder(top, { 'compose.yaml': JSON.stringify({ services }) });
  copyFileSync(join(top, 'notes'), join(folder.path, 'notes'));
  Object.assign(folder.env, { NETREEL_IMAGE_STORE: await testImageStore('busybox'), NETREEL_BROWSER: 'none' });
  return folder;
}

describe('init --drill', () => {
  let folder: ProjectFolder;
  let ended: Awaited<ReturnType<ProjectFolder['run']>>;
  let report: DrillReport;

  beforeAll(async () => {
    folder = await project({ web: service(SERVE, WEB) });
    ended = await folder.run('env', ['NODE_DEBUG=netreel', join(ROOT, 'netreel'), 'init', '--drill', HEADER]);
    report = JSON.parse(folder.read('../home/drills/shop/table.json')) as DrillReport;
  }, 600_000);

  it('starts the project once for the visit, the proof, the tests and their recordings', () => {
    expect(ended.stderr).toMatch(/Going back to before the visit.*the drill continues init's start.*Found: ✗/s);
    // A fix changes how the project starts.
    const [before, after] = ended.stderr.split('Trying the fixes');
    expect(before).not.toMatch(/anew|cold start/);
    expect(before!.match(/in a copy took \d/g)!.length).toBeGreaterThan(5);
    expect(before).toContain('Critical: ');
    expect(after).not.toContain('cold start for a recording');
    expect(ended.status).toBe(1);
  });

  it("records the history that a test's scenario has from cold", async () => {
    const { file, run } = report.cells.find(({ fault }) => fault === 'redeploy')!;
    const { stdout } = await folder.netreel(`run ${file!} --mode embedded --json`);
    const { history, checks } = JSON.parse(stdout.trim().split('\n').at(-1)!) as Record<string, unknown>;
    const journal = fileJournal(join(folder.env['NETREEL_HOME']!, 'runs'));
    const recorded = await journal.summary(run!).finally(() => journal.close());
    expect(recorded).toMatchObject({ verdict: 'failed', history, checks });
    expect((await folder.netreel(`verify ${run!}`)).status).toBe(0);
  }, 120_000);

  itInRelease(
    'has the results of a drill whose runs all start cold',
    async () => {
      const { stdout } = await folder.netreel('drill --quick --no-cache --parallel 0 --record none --json');
      const { cells, findings } = JSON.parse(stdout) as DrillReport;
      expect(report).toMatchObject({ cells, findings });
    },
    600_000,
  );
});

it('shows an exit without its secrets, ends at a crash loop, and runs no drill', async () => {
  const environment = { DB_PASSWORD: 'hunter2hunter2' };
  const folder = await project({
    web: service('echo refused: $$DB_PASSWORD; exit 3', { environment }),
    db: service('httpd -f'),
  });
  const { status, stdout, stderr } = await folder.init('--drill');
  expect(stderr.match(/web exited with 3, and Docker restarts it:\n {2}refused: /g)).toHaveLength(1);
  expect(stdout).toContain('shop-web-1 is in a crash loop: it exited with 3, 6 times in a row');
  expect(stdout + stderr).not.toContain('hunter2');
  expect([status, stderr]).toEqual([1, expect.stringContaining('no drill was run')]);
}, 120_000);

it('waits for a service that exits until its database answers', async () => {
  const folder = await project({
    web: service('wget -q -O /dev/null db/hosts && exec httpd -f', { ports: WEB.ports }),
    db: service('sleep 70; exec httpd -f -h /etc'),
  });
  const { stdout, stderr } = await folder.init('--no-visit');
  expect(stderr).toContain('web exited with 1');
  expect(stdout).toContain('Next: ');
}, 120_000);

it('keeps the write that it has found before Ctrl-C', async () => {
  const folder = await project({ web: service(SERVE, WEB) });
  // The signal comes from within, so that it does not race with the proof.
  folder.write({
    'interrupt.cjs': `const write = process.stderr.write.bind(process.stderr);
      process.stderr.write = (text) => (/^Going back/.test(text) && process.kill(process.pid, 'SIGINT'), write(text));`,
  });
  const child = startNetreel(['init', '--drill', HEADER], {
    home: folder.env['NETREEL_HOME']!,
    cwd: folder.path,
    environment: folder.env,
    nodeFlags: ['--require', './interrupt.cjs'],
  });
  child.stderr.resume();
  const [output, [status]] = await Promise.all([child.stdout.toArray(), once(child, 'close')]);
  expect([status, output.join('')]).toEqual([130, expect.stringContaining('init was interrupted')]);
  expect(folder.read('netreel.yaml')).toContain('title: $id');
  expect((await folder.netreel('run netreel.yaml')).status).toBe(0);
}, 120_000);

it('applies start times from start-times-from on, and holds the first workload back until then', async () => {
  const folder = new ProjectFolder(top, {
    'netreel.yaml': `hosts: 1
start-times: { web: 5s }
start-times-from: 20s
steps:
  - host1: docker run -d --name web -p 8080:80 nginx
  - { router: 'curl -fsS http://host1:8080/', within: 2s }
  - workload: { name: web, from: router, to: 'http://host1:8080/', rate: 1/s, for: 1s }
  - host1: docker restart web
  - wait: 2s
  - router: '! curl -fsS http://host1:8080/'
  - { router: 'curl -fsS http://host1:8080/', within: 5s }
`,
  });
  expect(await folder.netreel('run netreel.yaml')).toMatchObject({ status: 0 });
});
