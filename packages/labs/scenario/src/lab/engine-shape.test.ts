import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hostProfile } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { engineRemarks } from './engine-shape.js';
import { ScenarioText } from '../source/position.js';
import { type FileChoices, readScenario, readScenarioFile } from '../read.js';

const folder = mkdtempSync(join(tmpdir(), 'engine-shape-'));
afterAll(() => rmSync(folder, { recursive: true }));

const enginesOf = ({ lab }: Scenario): string[] =>
  lab.nodes.flatMap(({ kind }, node) =>
    kind === 'host' ? `${hostProfile(lab, node).release} ${hostProfile(lab, node).api}` : [],
  );

/** Engine and API of each host. The text that a run keeps must give the same. */
function read(written: string, choice: FileChoices = {}): string[] {
  const file = join(folder, 'lab.yaml');
  writeFileSync(file, written);
  const { scenario, text } = readScenarioFile(file, undefined, undefined, { environment: {}, ...choice });
  expect(readScenario('kept', text).lab).toEqual(scenario.lab);
  return enginesOf(scenario);
}

const MIXED = 'engine: 26\nhosts: { a: { engine: 20.10 }, b: {} }';

describe('the engine version of a scenario', () => {
  it('is 29 unless the file, a host or the user names another', () => {
    expect(read('hosts: 1')).toEqual(['29.10.2 1.57']);
    expect(read('hosts: 1', { environment: { NETREEL_ENGINE: '20.10' } })).toEqual(['20.10.24 1.41']);
    expect(read(MIXED)).toEqual(['20.10.24 1.41', '26.1.5 1.45']);
    expect(read('hosts: { a: { engine: 28.5.2 }, b: {} }', { environment: { NETREEL_ENGINE: '29' } })).toEqual([
      '28.5.2 1.51',
      '29.10.2 1.57',
    ]);
    expect(read(MIXED, { environment: { NETREEL_ENGINE: '29' } })).toEqual(['20.10.24 1.41', '26.1.5 1.45']);
  });

  it.each([
    ['1.41', '20.10.24'],
    ['1.44', '25.0.18'],
    ['1.47', '27.5.1'],
    ['1.51', '28.5.2'],
    ['1.55', '29.7.2'],
    ['1.60', '29.10.2'],
  ])('follows from api: %s alone', (api, engine) => {
    expect(read(`hosts: 1\napi: ${api}`, { environment: { NETREEL_ENGINE: '28' } })).toEqual([`${engine} ${api}`]);
  });

  it('is overridden on every host', () => {
    expect(read(`${MIXED}\napi: 1.44`, { override: '28' })).toEqual(['28.5.2 1.51', '28.5.2 1.51']);
  });

  it.each([
    ['28.0.1', '28.0.1 1.48', undefined],
    ['v28.0.1', '28.0.1 1.48', undefined],
    ['28.0', '28.0.4 1.48', undefined],
    ['29.1', '29.1.5 1.52', undefined],
    ['29.10', '29.10.2 1.57', undefined],
    ['24.0.7-ce', '24.0.7 1.43', undefined],
    ['20.10.24+dfsg1', '20.10.24 1.41', undefined],
    ['19.03.15', '20.10.24 1.41', '19.03.15 is simulated as 20.10.24'],
    ['29.11.0', '29.10.2 1.57', '29.11.0 is simulated as 29.10.2'],
  ])('may be the release %s', (engine, expected, remark) => {
    expect(read(`hosts: 1\nengine: ${engine}`)).toEqual([expected]);
    const remarks = remark === undefined ? [] : [expect.stringContaining(remark)];
    for (const keys of [{ engine }, { hosts: { a: { engine } } }, { steps: [{ upgrade: { a: engine } }] }])
      expect(engineRemarks(keys, {})).toEqual(remarks);
    expect(new ScenarioText('lab', `engine: ${engine}`).warnings()).toEqual(remarks);
    expect(engineRemarks({ engine: expected.split(' ')[0] }, { NETREEL_ENGINE: engine })).toEqual(remarks);
  });

  it('must be one that exists', () => {
    expect(() => read('hosts: 1\nengine: 30.0')).toThrow(
      /no engine version "30.0"; expected a release from 20.10 to 29.10.2/,
    );
    expect(() => read('hosts: 1', { environment: { NETREEL_ENGINE: 'new' } })).toThrow(/^NETREEL_ENGINE: no engine/);
  });

  it("must know the daemon's settings", () => {
    const text = 'hosts: 1\ndaemon: { default-network-opts: { bridge: { com.docker.network.driver.mtu: 1400 } } }';
    expect(readScenario('lab', `${text}\nengine: 26`).lab.nodes[0]!.daemon).toEqual({
      networkOptions: { bridge: { 'com.docker.network.driver.mtu': '1400' } },
    });
    expect(() => read(text, { override: '20.10' })).toThrow(
      /host1: engine 20.10.24 has no setting default-network-opts; it came with 24.0/,
    );
  });

  it('is upgraded by a step, one host after the other', () => {
    expect(readScenario('lab', 'hosts: 2\nsteps:\n- upgrade: { host2: 28, host1: 29 }').steps).toMatchObject([
      { host: 'host2', command: 'apt-get install -y docker-ce=28.5.2', background: false },
      { host: 'host1', command: 'apt-get install -y docker-ce=29.10.2' },
    ]);
    expect(() => readScenario('lab', 'hosts: 1\nsteps:\n- upgrade: { host2: 28 }')).toThrow(/no host "host2"/);
    expect(() => readScenario('lab', 'hosts: 1\nsteps:\n- upgrade: 28')).toThrow(/expected hosts and versions/);
  });
});
