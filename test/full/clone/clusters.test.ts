// clone, agree and record against simulated engines at chosen moments, so that nothing depends on the wall clock.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CloneOptions, type Generated, agreementMetrics, checkAgreement, cloneCluster } from '@netreel/clone';
import { pathsOf } from '@netreel/lab';
import { replayRecording } from '@netreel/recorder';
import { DEFAULT_EPOCH_SECONDS, NEVER, SECOND } from '@netreel/sim';
import { compare } from '../../../packages/labs/clone/src/compare.js';
import { commandLine } from '../../../packages/labs/clone/src/plan/commands.js';
import { redact } from '../../../packages/labs/clone/src/privacy/redact.js';
import type { EngineApi } from '../../../packages/labs/clone/src/read/api.js';
import { ClusterReader, readCluster } from '../../../packages/labs/clone/src/read/cluster-reader.js';
import { SegmentWriter, segmentsIn } from '../../../packages/labs/recorder/src/record/segments.js';
import { readStretch } from '../../../packages/labs/recorder/src/record/stretch.js';
import { type Trial, tryScenario } from '../../../packages/labs/clone/src/trial.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { oddNames } from '../../support/odd-names.js';

const folder = temporaryFolder();
const context = { paths: pathsOf(ROOT, { NETREEL_HOME: folder }), notice: () => undefined };
const SHOP = readFileSync(join(__dirname, 'shop.yaml'), 'utf8');
const SECRET = /PLANTED|=73519/;

const simulate = async <T>(text: string, read: (trial: Trial) => Promise<T>): Promise<T> =>
  (await tryScenario(context, text, (trial) => {
    expect(trial.failures).toEqual([]);
    return read(trial);
  }))!;
const enginesOf = (text: string): Promise<EngineApi[]> => simulate(text, ({ enginesAt }) => enginesAt(NEVER));

async function faithfulClone(engines: readonly EngineApi[], options?: CloneOptions): Promise<Generated> {
  const clone = await cloneCluster(context, engines, options);
  expect([...clone.report.differences, ...clone.report.failures]).toEqual([]);
  return clone;
}

let shop: EngineApi[];
beforeAll(async () => {
  shop = await enginesOf(SHOP);
});

describe('clone', () => {
  let clone: Generated;
  beforeAll(async () => {
    clone = await faithfulClone(shop);
  });

  it('lets no planted secret through, and names what it hid or left out', () => {
    expect(JSON.stringify(clone)).not.toMatch(SECRET);
    expect(clone.report.hidden['container acme1/billing']).toEqual([
      'env GREETING',
      'env PIN',
      'env CACHE',
      'label users',
    ]);
    expect(clone.report.notCloned['bind mounts']).toEqual(['container acme1/billing']);
    expect(clone.report.standIns).toContain('registry.example/acme/billing:4.2');
  });

  it('turns addresses in the configuration into workloads that are answered', () => {
    expect(clone.report.traffic).toEqual(
      [
        'acme1/billing to tcp://cache:6379',
        'acme1/billing to http://www:80/',
        'acme1/legacy to http://site:80/',
        'api to http://tool:80/',
      ].map((flow) => `${flow} at 1/s: 100% answered`),
    );
  });

  it('keeps odd names of networks, aliases and files', async () => {
    const names = ['a=b', 'q"r=s, t', '${token}', ...oddNames(1).filter((name) => /\S/.test(name))];
    const steps = [...new Set(names)].flatMap((name, at) => [
      `id=$(${commandLine(['docker', 'network', 'create', '--subnet', `10.9.${at}.0/24`, '--', name])})`,
      `docker run -d --name first${at} --network $id busybox sleep 1d`,
      `docker network connect --alias '"a,b"' $id second`,
    ]);
    const script = [
      'set -e; docker swarm init; docker network create -d overlay net; echo x | docker secret create key -',
      `docker service create -d --name api --network 'name=net,"alias=a,b"' --secret 'source=key,"target=c,d"' nginx`,
      'docker run -d --name second busybox sleep 1d',
      ...steps,
    ];
    const lab = { hosts: 1, engine: 28, coordinator: false, steps: [{ host1: script.join('\n') }, { wait: '10s' }] };
    await faithfulClone(await enginesOf(JSON.stringify(lab)));
  });

  it('clones or lists the settings of newer engines', async () => {
    const engines = await enginesOf(`api: 1.47
hosts: [one]
coordinator: false
steps:
  - one: docker network create back
  - one: docker run -d --name plain --network back nginx
  - one: docker run -d --name web --stop-timeout 0 --health-cmd true --health-start-interval 1s nginx
  - one: docker network connect back web`);
    const newer = engines.map((engine): EngineApi => ({
      url: engine.url,
      name: engine.name,
      async get(path, query) {
        const text = JSON.stringify(await engine.get(path, query)).replace('"Name":"back"', '$&,"Zone":"a"');
        return JSON.parse(
          !text.includes('"Name":"/web"')
            ? text
            : text
                .replace('"back":{', '$&"Weight":100,')
                .replace('"Healthcheck":{', '$&"Jitter":5,')
                .replace('"ExposedPorts":{', '$&"80":{},'),
        );
      },
    }));
    const { scenario, report } = await faithfulClone(newer);
    expect(scenario).toMatch(/--stop-timeout 0 .*--health-start-interval 1s/);
    expect(report.notCloned).toEqual({
      'Zone': ['network one/back'],
      'Weight': ['container one/web'],
      'Healthcheck.Jitter': ['container one/web'],
      'host address (the engine does not report one)': ['host one'],
    });
  });

  it('keeps the settings that decide who reaches whom', async () => {
    const bridge = '-o com.docker.network.bridge';
    const { scenario, report } = await faithfulClone(
      await enginesOf(`engine: 28
hosts: [one]
coordinator: false
steps:
  - one: docker network create ${bridge}.gateway_mode_ipv4=nat-unprotected open
  - one: docker network create ${bridge}.trusted_host_interfaces=ens3 trusting
  - one: docker network create --ipv6 --ipv4=false --subnet fd00:1::/64 six
  - one: docker run -d --name web --network name=trusting,gw-priority=5,alias=www nginx
  - one: docker network connect --gw-priority -1 open web
  - one: docker network connect six web`),
    );
    for (const words of [
      'gateway_mode_ipv4=nat-unprotected',
      'trusted_host_interfaces=eth0',
      '--ipv4=false',
      'name=trusting,gw-priority=5',
      '--gw-priority -1',
    ])
      expect(scenario).toContain(words);
    expect(report.notCloned['trusted interfaces (simulated as eth0)']).toEqual(['network one/trusting']);
  });

  it('gives each host its own engine version, also one that only its manager reports', async () => {
    const engines = await enginesOf(`hosts: { old: { engine: 26 }, new: { engine: 28 } }
coordinator: false
steps:
  - { old: docker swarm init }
  - { old: docker swarm join-token -q worker, save: token }
  - new: docker swarm join --token \${token} 192.168.65.11:2377`);
    for (const read of [engines, engines.filter(({ name }) => name === 'old')]) {
      const { hosts } = await readCluster(read);
      expect(Object.fromEntries(hosts.map(({ name, release }) => [name, release]))).toEqual({
        old: '26.1.5',
        new: '28.5.2',
      });
    }
    const { hosts } = await readCluster(await enginesOf((await faithfulClone(engines)).scenario));
    expect(hosts.map(({ release }) => release).sort()).toEqual(['26.1.5', '28.5.2']);
  });

  it('keeps a fixed overlay address', () => {
    expect(clone.scenario).toContain('--name tool --network mesh --ip 10.80.1.200');
  });

  it('gives the same scenario for a clone of the clone', async () => {
    const { scenario } = await faithfulClone(await enginesOf(clone.scenario));
    expect(scenario.replace(/read-at: .*/, '')).toBe(clone.scenario.replace(/read-at: .*/, ''));
  });

  it('renames with --anonymous, also on API 1.47', async () => {
    const renamed = await faithfulClone(await enginesOf(`api: 1.47\n${SHOP}`), { anonymous: true });
    expect(JSON.stringify(renamed)).not.toMatch(/acme|billing|ledger|invoices|west|greeting|198\.51|PLANTED/i);
    expect(renamed.report.traffic.filter((line) => line.endsWith('100% answered'))).toHaveLength(4);
  });

  it.each([
    [0, 'no URL given'],
    [1, 'no manager'],
  ])('says what is missing if only engine %i is read', async (place, why) => {
    const { report } = await faithfulClone([shop[place]!], { workloads: false });
    expect(Object.keys(report.notCloned).join()).toContain(why);
  });

  it('notices a difference', async () => {
    const other = await enginesOf(`${SHOP}  - acme1: docker restart web\n`);
    expect(compare(await readCluster(shop), await readCluster(other)).differences).toMatchObject([
      { subject: 'container acme1/web', aspect: 'address on acme_front', real: '10.200.0.3', clone: '10.200.0.2' },
    ]);
  });
});

describe('agree', () => {
  const PARTED =
    `behaviour: { faithful: [failed-hosts-lose-names] }\n${SHOP}`
    + '  - fault: { partition: [[acme1], [acme2]], for: 12s }\n  - wait: 60s\n';

  it('finds nothing in a healthy swarm', async () => {
    expect(await checkAgreement(shop, 0)).toMatchObject({ agree: true, networks: 2, findings: [] });
  });

  it('names the bug behind lost names, and its commands fix them', async () => {
    const result = await checkAgreement(await enginesOf(PARTED), 1);
    expect(result.findings).toContainEqual(
      expect.objectContaining({
        kind: 'missing-entry',
        host: 'acme1',
        bugs: expect.arrayContaining([{ name: 'failed-hosts-lose-names', source: 'moby/moby#53141' }]),
        fix: { host: 'acme2', command: 'docker restart tool' },
      }),
    );
    expect(agreementMetrics(result, 0)).toContain('netreel_agree_success 0');
    const fixes = new Set(result.findings.map(({ fix }) => `  - ${fix.host}: ${fix.command}\n`));
    expect((await checkAgreement(await enginesOf(`${PARTED}${[...fixes].join('')}  - wait: 30s`), 0)).findings).toEqual(
      [],
    );
  });

  it('reports a partition as missing peers and a node that is down', async () => {
    const { findings } = await checkAgreement(await enginesOf(PARTED.replace(', for: 12s', '')), 0);
    expect(new Set(findings.map(({ kind }) => kind))).toEqual(new Set(['node-down', 'missing-peer']));
  });
});

describe('record', () => {
  const ms = (seconds: number): number => (DEFAULT_EPOCH_SECONDS + seconds) * 1000;
  const recording = join(folder, 'recording');
  const INCIDENT = `${SHOP}
  - { at: 109s, acme1: docker stop cache && docker network create extra && docker rename billing accounts }
  - { at: 119s, acme1: docker run -d --name late --network extra -e A=PLANTED nginx && docker start cache }
  - { at: 129s, fault: { kill: web, for: 1ms } }
  - { at: 139s, acme1: docker network connect extra web && docker network disconnect back accounts }
  - { at: 149s, acme2: docker unpause frozen && docker rm -f sick && docker update --restart always frozen }
  - { at: 158s, acme1: docker service update -d --env-add SALUTE=PLANTED-new --label-add debug=true jobs }
  - { at: 189s, fault: { power-loss: acme2, for: 40s } }
  - wait: 100s`;

  beforeAll(() =>
    simulate(INCIDENT, async ({ enginesAt }) => {
      let engines = await enginesAt(100 * SECOND);
      const clock = jest.spyOn(Date, 'now').mockReturnValue(ms(100));
      const reader = await ClusterReader.open(
        engines.map((engine, place): EngineApi => ({
          ...engine,
          get: (path, query) => engines[place]!.get(path, query),
        })),
      );
      const writer = new SegmentWriter(recording, 400_000);
      for (let second = 100; second <= 280; second += 10) {
        clock.mockReturnValue(ms(second));
        engines = await enginesAt(second * SECOND);
        for (const engine of reader.engines) {
          engine.invalidate();
          if (engine.host === 'acme2' && second > 189 && second < 229) reader.lose(engine);
          else await reader.refresh(engine);
        }
        writer.write(ms(second), redact(reader.cluster()));
      }
      clock.mockRestore();
    }),
  );

  it('replays an incident, and stores no secret', async () => {
    const { scenario, report } = await replayRecording(context, { folder: recording, fromMs: 0, toMs: Infinity });
    expect([...report.differences, ...report.failures]).toEqual([]);
    expect(report.gaps).toEqual([expect.stringMatching(/^acme2 did not answer .*00:03:10Z .*a power loss$/)]);
    for (const step of ['acme1/web crashes', '--force jobs', 'lift: acme2-down']) expect(scenario).toContain(step);
    for (const { file } of segmentsIn(recording)) expect(readFileSync(file, 'utf8')).not.toMatch(SECRET);
  });

  it('replays a stretch that starts during an outage', async () => {
    const { report } = await replayRecording(context, { folder: recording, fromMs: ms(215), toMs: ms(270) });
    expect([...report.differences, ...report.failures]).toEqual([]);
  });

  it('keeps a ring, and reports pauses and damage as gaps', async () => {
    const [ring, cluster] = [join(folder, 'ring'), redact(await readCluster(shop))];
    const writer = new SegmentWriter(ring, 80_000);
    for (let second = 0; second <= 200; second += 10) writer.write(ms(second), cluster);
    expect(segmentsIn(ring).map(({ startMs }) => startMs)).toEqual([120, 140, 160, 180, 200].map(ms));
    appendFileSync(segmentsIn(ring)[4]!.file, '{"atMs":17');
    writeFileSync(segmentsIn(ring)[1]!.file, 'nonsense\n');
    new SegmentWriter(ring).write(ms(205), cluster);
    expect(readStretch(ring, ms(0), Infinity).gaps).toEqual(
      [
        'before 2024-01-01T00:02:00Z',
        'damaged in line 1',
        'from 2024-01-01T00:02:10Z to',
        'from 2024-01-01T00:03:20Z to',
      ].map((text) => expect.stringContaining(text)),
    );
  });
});
