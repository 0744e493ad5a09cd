// Types the commands of docs/drills/ci.md, including those in its pipelines.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { PATIENCE_MS } from './processes.js';

jest.setTimeout(PATIENCE_MS);

const PAGE = 'docs/drills/ci.md';
const { folder, type } = warmTerminal();
const [batch, examine] = blocksOf(PAGE, 'sh');
const [github] = blocksOf(PAGE, 'yaml .github/workflows/netreel.yml');
const [gitlab] = blocksOf(PAGE, 'yaml .gitlab-ci.yml');
const commandsOf = (pipeline: string): string => pipeline.match(/netreel (run|explore) .*/g)!.join('\n');

beforeAll(() => {
  mkdirSync(join(folder, 'checks'));
  writeFileSync(
    join(folder, 'checks/web.yaml'),
    'hosts: 2\nsteps: [host1: docker run -d --name web nginx, wait: 9s]\n',
  );
});

it('the pipelines leave artifacts that another machine opens', async () => {
  expect(commandsOf(gitlab!).replace('CI_PIPELINE_IID', 'GITHUB_RUN_NUMBER')).toBe(commandsOf(github!));
  await type(`GITHUB_RUN_NUMBER=7\n${commandsOf(github!)}`, { '--runs 100000': '--runs 1 --parallel 0' });
  expect(readdirSync(join(folder, 'reports'))).toEqual([expect.stringMatching(/^web-.*html$/)]);
  expect(readFileSync(join(folder, 'search.html'), 'utf8')).toMatch(/^<!doctype html>/i);
  expect(await type(`export NETREEL_HOME=laptop\n${examine}`)).toMatch(/held[^]* web\n/);
});

it('a batch reports held, failed and invalid files, and exits with the highest status', async () => {
  writeFileSync(join(folder, 'checks/a <b>.yml'), 'hosts: 1\nsteps: [host1: docker stop none]\n');
  writeFileSync(join(folder, 'checks/typo.yaml'), 'hosts: 1\nstepz: []\n');
  const output = await type(`${batch!.trim()} --parallel 1 --json || echo "status $?"`);
  expect(output).toMatch(/again .* run 'checks\/a <b>.yml' --seed[^]*status 2/);
  expect(JSON.parse(/^\{.*/m.exec(output)![0])).toMatchObject({
    verdict: 'failed',
    held: 1,
    failed: 1,
    errors: 1,
    runs: [{ verdict: 'failed' }, { error: expect.stringContaining('stepz') }, { file: 'checks/web.yaml' }],
  });
  expect(readFileSync(join(folder, 'results.xml'), 'utf8')).toMatch(/tests="3" failures="1" errors="1"[^]*a &lt;b&gt;/);
});

(isInstalled('actionlint') ? it : it.skip)('the workflow is valid (needs actionlint)', async () => {
  writeFileSync(join(folder, 'workflow.yml'), github!);
  expect(await type('actionlint workflow.yml')).toBe('');
});
