import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyRun, fileJournal } from '@netreel/runtime';
import { readScenario } from '@netreel/scenario';
import { inOrder } from '@netreel/views';
import { runEmbedded } from '../record/embedded.js';
import { readRun } from '../record/histories.js';
import { createRun } from '../record/manifest.js';
import { recordsInOrder } from './records.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-records-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const TEXT = `name: many
hosts: 12
steps:
  - host1: docker network create -d overlay --attachable ov
  - together: [{ host3: docker run -d --name web --network ov nginx }, { host9: docker run -d --name box nginx }]
  - host7: docker run --rm --network ov busybox ping -c 2 web
`;

it('records of many nodes come in the one order of the run, whichever way the journal holds them', async () => {
  const [journal, copy] = ['runs', 'copy'].map((name) => fileJournal(join(folder, name)));
  const scenario = readScenario('many.yaml', TEXT, 3);
  const { run } = await createRun(journal!, scenario, TEXT, 'embedded', new Date(0));
  await runEmbedded(scenario, run, journal!, () => undefined);
  // A copy has many commits of one node together.
  await copyRun(journal!, copy!, run);
  const { lab, histories } = await readRun(journal!, run);
  const name = ({ node, record }: { node: number; record: { sequence: number } }): string =>
    `${node}/${record.sequence}`;
  const expected = [...inOrder(histories)];
  for (const [place, span] of [
    [journal!, {}],
    [copy!, {}],
    [copy!, { from: 5e8, upTo: 1e9 }],
  ] as const) {
    const { from = 0, upTo = Infinity } = span as { from?: number; upTo?: number };
    const found: string[] = [];
    for await (const batch of recordsInOrder(place, run, lab, span)) found.push(...batch.map(name));
    expect(found).toEqual(expected.filter(({ record }) => record.at >= from && record.at <= upTo).map(name));
  }
});
