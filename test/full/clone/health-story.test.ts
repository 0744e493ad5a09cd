// What a health check shows in the story of a made-up recording, and what it does not.

import { join } from 'node:path';
import { pathsOf } from '@netreel/lab';
import { replayRecording } from '@netreel/recorder';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { BEGAN_MS, writeRecording } from '../../support/recorded-states.cjs';

const home = temporaryFolder();
const at = (second: number): number => BEGAN_MS + 1000 * second;
const server = (health: string, startedS: number, facts = {}) => ({
  containers: [{ name: 'web', network: 1, number: 2, port: 8080, startedS, facts: { health, ...facts } }],
});

it("ends a check's outage at its next success, and takes none for a test of a new image", async () => {
  const folder = join(home, 'recording');
  const next = { image: 'acme/app:2' };
  writeRecording(folder, [
    [0, server('healthy', -60)],
    [20, server('unhealthy', -60)],
    [40, server('starting', 40)],
    [55, server('healthy', 40)],
    [100, server('starting', 100, next)],
    [105, server('healthy', 100, next)],
    [130, server('healthy', 100, next)],
  ]);
  const context = { paths: pathsOf(ROOT, { NETREEL_HOME: home }), notice: () => undefined };
  const { story } = (await replayRecording(context, { folder, fromMs: 0, toMs: Infinity })).report;
  expect(story!.entries.flatMap(({ effects }) => effects)).toMatchObject([
    { cause: 'the health check of web fails', fromMs: at(20), untilMs: at(55), ending: 'success' },
    { kind: 'unknown', cause: expect.stringMatching(/whether web works with its new settings/), untilMs: null },
  ]);
}, 120_000);
