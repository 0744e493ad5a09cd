// An export builds the lab that it was made of, and names what it lacks.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exportScenario } from '@netreel/console';
import { createRun, newManifest, pathsOf, runAndRecord, testBed, withRun } from '@netreel/lab';
import { memoryJournal } from '@netreel/runtime';
import { readScenario, readScenarioFile } from '@netreel/scenario';
import { type LabSpec, NEVER } from '@netreel/sim';
import { runTrial } from '@netreel/trials';
import { ROOT, temporaryFolder } from '../../support/command.js';

const SETTINGS = `
seed: 9
began: 2025-03-01T14:00:00Z
engine: 28
api: "1.44"
behaviour: fixed
gossip: { largest-sync: 40kB, sync-every: 5s }
disk: { unsynced: torn }
strict-disk: true
start-times: { db: 1.5s }
start-times-from: 3s
clone: { unseen: [rules], ssh-client: 203.0.113.7, ssh-ports: [2222] }
share-owner: 1000:100
shared-storage: [data]
assertions: false
processor: x86-64-v2
interleaving: fine
flow-cache: false
image-lookup: engine-first
images:
  - any
  - postgres: real
    api: { from: alpine, expose: [80], stop-signal: SIGQUIT, healthcheck: { test: "true", interval: 2s } }
`;
const ENGINES = `
hosts: { web: { engine: 26 }, db: {} }
outside-host: true
underlay:
  { latency: 1ms, bandwidth: 100Mbit, mtu: 1400, shortcuts: false, links: [{ between: [web, db], latency: 20ms }] }
`;
const LINKS = `
hosts: [a, b]
underlay:
  links:
    - { between: [a, b], latency: 5ms, bandwidth: 1Mbit, queue: fq_codel, ecn-threshold: 9, loss: 0.1%, jitter: 1ms }
    - { from: b, to: a, latency: 9ms, queue: 30kB }
    - { from: a, latency: 2ms, bandwidth: 2Mbit, queue: 20 }
`;
const TRACE = `
hosts: [a, b]
underlay: { links: [{ to: a, trace: lte.down }] }
---
included: { lte.down: "4" }
`;
const TOPOLOGY = `
hosts: [a]
underlay: { topology: { file: net.gml, latency: 5ms, attach: { a: 0, router: 1 } } }
---
included: { net.gml: "graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 ] ]" }
`;
const INTERFACES = `
coordinator: false
hosts: { a: { address: 10.5.0.2/16, interfaces: { eth1: 172.30.0.2/24 } }, b: { address: 10.6.0.3/24 } }
`;
const SITES = `
daemon: { mtu: 1400 }
hosts: { home: { network: flat }, cloud: { public-address: 203.0.113.9 } }
underlay: { networks: { flat: { subnet: 10.7.0.0/24, nat: { address: 203.0.113.1 } } } }
`;

const folder = temporaryFolder();
const labOf = (text: string): LabSpec => readScenario('lab.yaml', text).lab;

async function exported(lab: LabSpec, text = '') {
  const journal = memoryJournal();
  // createRun would refuse the key `processor` on a machine without CPUID faulting.
  const manifest = newManifest('lab', { name: lab.name, lab: { ...lab, isLive: true } }, text, 'embedded', new Date(0));
  await journal.create(manifest);
  return exportScenario(journal, manifest.run, NEVER);
}

it.each([
  ['every setting, without a file', `hosts: 2${SETTINGS}`, false],
  ["hosts' engines and an underlay, without a file", ENGINES, false],
  ['links, without a file', LINKS, false],
  ['a trace, from a file', TRACE, true],
  ['a topology, from a file', TOPOLOGY, true],
  ['a topology, without a file', TOPOLOGY, false],
  ['interfaces, without a file', INTERFACES, false],
  ['sites and every setting, from a file', SITES + SETTINGS, true],
])('an export has %s', async (_, scenario, hasFile) => {
  const lab = labOf(scenario);
  const { text, warnings } = await exported(lab, hasFile ? scenario : '');
  expect(labOf(text)).toEqual(lab);
  expect(warnings).toEqual([]);
});

it("an export has what up's options and its date add", async () => {
  const options = { apiVersion: '1.44', epochSeconds: 1_800_000_000, images: { any: true, described: {} } };
  for (const [{ lab }, file] of [
    [testBed(2, 4, '28'), ''],
    [readScenario('lab.yaml', SITES), SITES],
  ] as const) {
    const { text, warnings } = await exported({ ...lab, ...options, isLive: true, realPrograms: [] }, file);
    expect(labOf(text)).toEqual({ ...lab, ...options });
    expect(warnings).toEqual([]);
  }
});

it('an export names what it lacks, also in its text', async () => {
  const sharedFolders = ['/srv/shop', '/shop'].map((path) => ({ path, source: '/srv/shop', digest: '', parts: [] }));
  const journal = memoryJournal();
  const lab = { ...labOf(SITES), userPorts: [5432], realPrograms: ['/bin/api'] };
  const manifest = await createRun(memoryJournal(), { name: lab.name, lab }, '', 'embedded', new Date(0));
  await journal.create({ ...manifest, lab: { ...lab, sharedFolders } as never });
  const { text, warnings } = await exportScenario(journal, manifest.run, NEVER);
  expect(warnings.map((line) => line.replace('not exported: ', ''))).toEqual([
    'some settings of the hosts',
    'some settings of the underlay',
    'the ports of up --open',
    'the programs of up --real',
    'the folder /srv/shop',
  ]);
  expect(text).toMatch(/^# not exported: the ports of up --open$.*^share:\n {2}\/srv\/shop: \/shop$/ms);
});

it.each([
  ['a stack', 'hosts: 2\nstack: { files: ., project: notes }'],
  ['a Compose project', 'hosts: 2\ncompose: { files: ., project: notes }'],
  ['an outside container', 'hosts: 1\noutside: { api.example.com: { container: { image: nginx, port: 80 } } }'],
])('the export of a lab with %s sets it up once', async (_, keys) => {
  const [file, again] = [join(folder, 'lab.yaml'), join(folder, 'again.yaml')];
  cpSync(join(ROOT, 'test/recordings/sources/project'), folder, { recursive: true });
  writeFileSync(file, `${keys}\nsteps:\n  - host1: docker volume create mine\n`);
  const { scenario, text } = readScenarioFile(file);
  const context = { paths: pathsOf(folder, { NETREEL_HOME: join(folder, 'home') }), notice: () => undefined };
  const { run } = await runAndRecord(context, scenario, text, { notice: context.notice, result: () => undefined });
  const written = await withRun(context.paths, {}, run, context.notice, (journal) =>
    exportScenario(journal, run, NEVER, again),
  );
  expect(written.warnings).toEqual([]);
  expect(written.text.match(/^[ -]{4}(host\d|internet): .*/gm)).toEqual(['  - host1: docker volume create mine']);
  writeFileSync(again, written.text);
  expect(runTrial(readScenarioFile(again).scenario)).toMatchObject({ failures: [] });
});
