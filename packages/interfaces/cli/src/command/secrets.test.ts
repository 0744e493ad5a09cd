// The secrets that a scenario's files and steps bring into a run, in its export, its log and its map.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { reelFile } from '@netreel/runtime';
import { TestHome } from '../testing.js';
import { mapCommand } from './replay/map.js';
import { replayCommand } from './replay/replay.js';
import { exportCommand } from './replay/transfer.js';

const home = new TestHome('secrets');
afterAll(() => home.close());

const TEXT = `name: secrets
hosts: 1
engine: 28
files:
  .env: "MODE=production\\nPAYMENT_KEY=madeup-in-file\\n"
  deploy/id_rsa: "madeupPrivateKey0123456789\\n"
  unused.env: "API_TOKEN=madeup-never-used\\n"
steps:
  - host1: cat /.env /deploy/id_rsa
  - host1: docker run -d --name app --env-file .env -e DB_PASSWORD=madeup7 -p 80:80 nginx
  - host1: docker run -d --name cache redis redis-server --requirepass madeup-option
  - at: 5s
    host1: docker exec app sh -c 'echo "$DB_PASSWORD $PAYMENT_KEY"'
  - workload: { name: web, from: router, to: "http://host1/", rate: 1/s, for: 2s, headers: { X-Api-Key: madeup-hdr } }
  - wait: 3s
`;

let run: string;
beforeAll(async () => {
  run = await home.record(TEXT);
});

const leaks = (text: string) => text.match(/.{0,80}madeup.{0,20}/g);

it('an export without secrets has none of them, and still shows the lab', async () => {
  const [reel, json] = [join(home.folder, 'masked.reel'), join(home.folder, 'masked.json')];
  await home.run((context) => exportCommand(context, run, { reel, withoutSecrets: true }));
  await home.run((context) => exportCommand(context, reel, { json }));
  const journal = reelFile(reel);
  const manifests = JSON.stringify(await journal.runs());
  await journal.close();
  const records = readFileSync(json, 'utf8');
  expect(leaks(manifests + records)).toBeNull();
  expect(records).toMatch(/"MODE=production".*"DB_PASSWORD=\*{7}"/);
  const maps = [];
  for (const each of [run, reel]) maps.push(await home.run((context) => mapCommand(context, each, undefined, {})));
  expect(maps[1]).toEqual(maps[0]);
});

it.each([{}, { from: '4s' }])('the log masks them: %j', async (span) => {
  const { text } = await home.run((context) => replayCommand(context, run, { ...span, kind: ['all'] }));
  expect(leaks(text)).toBeNull();
  expect(text).toContain('*** ***');
});

it('the page of the map masks them', async () => {
  const html = join(home.folder, 'map.html');
  await home.run((context) => mapCommand(context, run, undefined, { html }));
  expect(leaks(readFileSync(html, 'utf8'))).toBeNull();
  expect(readFileSync(html, 'utf8')).toContain('DB_PASSWORD=***');
});
