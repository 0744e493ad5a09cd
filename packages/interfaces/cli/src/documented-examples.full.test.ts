// Every YAML block of the documentation is a scenario, and runs as it stands.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { memoryJournal } from '@netreel/runtime';
import { parse } from 'yaml';
import { z } from 'zod';
import { createRun, evaluateRecorded, jsonOfCheck, runEmbedded } from '@netreel/lab';
import { ScenarioText, readBudget, readScenario } from '@netreel/scenario';

const ROOT = join(__dirname, '../../../..');
const pageOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const PAGES = [
  'README.md',
  'deploy/README.md',
  ...readdirSync(join(ROOT, 'docs'), { encoding: 'utf8', recursive: true })
    .filter((name) => name.endsWith('.md') && !/^(reference|rules)\//.test(name))
    .map((name) => `docs/${name}`),
];

const EXAMPLES = PAGES.flatMap((path) => {
  const page = pageOf(path);
  return [...page.matchAll(/^```ya?ml\n([^]*?)^```/gm)].map(
    ({ 1: text, index }) => [`${path}:${page.slice(0, index).split('\n').length}`, text!] as const,
  );
});

/** Runs a scenario; what did not hold. */
async function failures(text: string, include?: Parameters<typeof readScenario>[3]): Promise<string[]> {
  const scenario = readScenario('example.yaml', text, undefined, include);
  const journal = memoryJournal();
  const { run } = await createRun(journal, scenario, text, 'embedded', new Date(0));
  const lived = await runEmbedded(scenario, run, journal, () => undefined);
  const { checks } = await evaluateRecorded(scenario, lived, journal, run);
  return checks
    .map(jsonOfCheck)
    .filter(({ held }) => !held)
    .map(({ name, detail }) => `${name}: ${detail}`);
}

describe('an example of the documentation', () => {
  it.each(EXAMPLES)('%s runs, and all it says holds', async (_place, text) => {
    expect(await failures(text)).toEqual([]);
    expect(readBudget(new ScenarioText('example.yaml', text), [0, 1]).hosts.length).toBeGreaterThan(0);
  });

  const schema = z.fromJSONSchema(JSON.parse(pageOf('docs/scenario.schema.json')) as z.core.JSONSchema.JSONSchema);

  it.each(EXAMPLES)('%s fits the schema for editors', (_place, text) => {
    expect(schema.safeParse(parse(text)).error?.issues ?? []).toEqual([]);
  });

  it('as does every scenario that comes with Netreel', () => {
    const files = readdirSync(join(ROOT, 'scenarios'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => `scenarios/${name}`);
    const strange = ['tour.yaml', ...files]
      .map((path) => [path, parse(pageOf(path)) as object] as const)
      .filter(([, value]) => 'hosts' in value)
      .flatMap(
        ([path, value]) => schema.safeParse(value).error?.issues.map((issue) => `${path}: ${issue.message}`) ?? [],
      );
    expect(strange).toEqual([]);
  });

  it("shows a check of one's own that works", async () => {
    const source = /```ts\n([^]*?)```/.exec(pageOf('docs/labs/scenarios.md'))![1]!;
    const include = (path: string) => (path === 'checks.ts' ? { name: path, text: source } : undefined);
    const scenario = (count: number): string =>
      `name: own\nhosts: 1\nsteps:\n  - each: { n: 1 to ${count} }\n`
      + '    do: [{ host1: "docker run -d busybox sleep 100" }]\nalways: [checks.ts#fewContainers]\n';
    expect(await failures(scenario(10), include)).toEqual([]);
    expect((await failures(scenario(11), include)).join()).toMatch(/crowd: more than 10 containers on host1/);
  });
});
