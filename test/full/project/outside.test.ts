// Outside services in the drill, in init, in a search and over processes.

import type { DrillReport } from '@netreel/drill';
import { Cluster, describeWithServers, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
const REAL_IMAGES_MS = 900_000;

const OUTSIDE_SCENARIO = `hosts: 1
images: any
compose: .
drill: { remedies: false }
outside: { pay.test: { answers: { "* /*": { body: {} } } } }
steps: [{ workload: { name: web, from: router, to: "http://host1:8080/", rate: 1/s, for: 30s } }]
`;

/** Calls pay.test for each request. */
const caller = (attempts: number) => ({
  image: 'node:26',
  restart: 'always',
  ports: ['8080:80'],
  command: [
    'node',
    '-e',
    `http.createServer(async (_, out) => {
    for (let attempt = 0; attempt < ${attempts}; attempt++) {
      const answer = await fetch('https://pay.test/charges').catch(() => undefined);
      if (answer?.ok) return out.end(await answer.text());
    }
    out.writeHead(502).end();
  }).listen(80);`,
  ],
});

const projectOf = (services: object, files: object = { 'netreel.yaml': OUTSIDE_SCENARIO }): ProjectFolder =>
  new ProjectFolder(top, { 'compose.yaml': JSON.stringify({ services }), ...files });

async function drill(folder: ProjectFolder, options: string): Promise<DrillReport> {
  const { stdout, stderr } = await folder.netreel(
    `drill --json --record none --lasting 4s --within 30s --parallel 0 ${options}`,
  );
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as DrillReport;
}

it(
  'gives the mirror of a package manager no placeholder, and says how to do without it',
  async () => {
    const command = "sh -c 'sh /apk add curl; wget http://pay.test/; exec httpd -f'";
    const folder = projectOf(
      { web: { image: 'test/busybox', command, ports: ['8080:80'], volumes: ['./apk:/apk'] } },
      { apk: 'wget http://mirror.test/APKINDEX.tar.gz; exit 1' },
    );
    folder.env['NETREEL_IMAGE_STORE'] = await testImageStore('busybox');
    const { stdout } = await folder.init('--no-visit');
    expect(stdout).toMatch(/web installs packages.*no internet: `apk add curl` asked for mirror.test\n/);
    expect(folder.read('netreel.yaml').match(/\w+\.test/g)).toEqual(['pay.test']);
  },
  REAL_IMAGES_MS,
);

const web = { image: 'nginx', ports: ['8080:80'] };
const worker = (line: string) => ({
  image: 'nginx',
  command: ['sh', '-c', `n=0; while true; do ${line}; sleep 0.5; done`.replaceAll('$', '$$$$')],
});

itInRelease(
  'real clients in Python, Go and Node.js are named without a timeout, and not with one',
  async () => {
    const clients = {
      go: { image: 'test/go-caller' },
      node: {
        image: 'test/node',
        command: [
          'node',
          '-e',
          `const { API, TIMEOUT } = process.env;
      http.createServer((_, out) => fetch(API, { signal: TIMEOUT && AbortSignal.timeout(TIMEOUT * 1000) })
        .then((answer) => answer.text()).then((text) => out.end(text), () => out.writeHead(502).end())).listen(80)`,
        ],
      },
      python: {
        image: 'test/python-requests',
        command: 'gunicorn -b :80 -w 8 --preload app:app',
        volumes: ['./app.py:/app.py'],
      },
    };
    const API = 'https://pay.test/rates';
    const services = Object.entries(clients).flatMap(([name, client], index) => [
      [name, { ...client, environment: { API }, ports: [`808${index}:80`] }] as const,
      [`${name}-mended`, { ...client, environment: { API, TIMEOUT: 25 }, ports: [`809${index}:80`] }] as const,
    ]);
    const steps = services.map(([name, { ports }]) => ({
      workload: { name, from: 'router', to: `http://host1:${parseInt(ports[0])}/`, rate: '1/s', for: '9s' },
    }));
    const folder = projectOf(Object.fromEntries(services), {
      'netreel.yaml': OUTSIDE_SCENARIO.replace('any', 'real').replace(
        /steps: .*/,
        `steps: ${JSON.stringify([{ wait: '3s' }, ...steps])}`,
      ),
      'app.py': `import os, requests
def app(_, start):
    answer = requests.get(os.environ['API'], timeout=int(os.environ.get('TIMEOUT', 0)) or None)
    start(f'{answer.status_code} {answer.reason}', [])
    return [answer.content]
`,
    });
    folder.env['NETREEL_IMAGE_STORE'] = await testImageStore('go-caller', 'node', 'python-requests');
    const { findings } = await drill(folder, '--fault hang');
    expect(findings.map(({ title }) => title).sort()).toEqual(
      Object.keys(clients).map((name) => `${name} calls pay.test without a timeout`),
    );
  },
  REAL_IMAGES_MS,
);

itInRelease(
  'Java trusts the lab with either format of cacerts, and keeps its own authorities',
  async () => {
    const passwordless = '-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE -J-Dkeystore.pkcs12.macAlgorithm=NONE';
    const steps = [
      ['JKS', ''],
      ['PKCS12', passwordless],
    ].flatMap(([type, options]) => [
      {
        host1: `docker run --name made -v /app:/app test/java sh -c 'mkdir -p /etc/ssl/certs/java; \
$JAVA_HOME/bin/keytool -importcert -noprompt -file /app/own.crt -keystore /etc/ssl/certs/java/cacerts \
-storepass changeit -storetype ${type} ${options}' && docker commit made own && docker rm made`,
      },
      { host1: 'docker run -v /app:/app own java /app/Get.java', expect: { stdout: 'hi' } },
      {
        host1: "docker run own sh -c '$JAVA_HOME/bin/keytool -list -cacerts -storepass changeit'",
        expect: { stdout: '2 entries' },
      },
    ]);
    const folder = projectOf(
      {},
      {
        'app/Get.java': `class Get { public static void main(String[] arguments) throws Exception {
      new java.net.URL("https://pay.test/").openStream().transferTo(System.out); } }`,
        'netreel.yaml': JSON.stringify({
          hosts: 1,
          images: 'real',
          share: './app',
          steps,
          outside: { 'pay.test': { answers: { '/': { body: 'hi' } } } },
        }),
      },
    );
    folder.env['NETREEL_IMAGE_STORE'] = await testImageStore('java');
    await folder.netreel('ca issue own --out app');
    const { status, stdout, stderr } = await folder.netreel('run netreel.yaml');
    expect(status === 0 ? 'held' : stdout + stderr).toBe('held');
  },
  REAL_IMAGES_MS,
);

test('a repeated write is told from the next one', async () => {
  const post = 'curl -fs -m 5 pay.test/charges -d';
  const newKey = `n=$((n+1)); ${post} a -H "Idempotency-Key: $n"`;
  const { findings } = await drill(
    projectOf({
      web,
      'alike': worker(`${post} a`),
      'next': worker(`n=$((n+1)); ${post} $n`),
      'put': worker(`${post} $n -X PUT && n=$((n+1))`),
      'later': worker(`${post} $n && n=$((n+1))`),
      'new-key': worker(`${newKey} || { ${newKey}; }`),
    }),
    '--fault lose-answer,slow,503',
  );
  expect(findings.map(({ rule, service }) => `${rule} ${service}`).sort()).toEqual([
    'duplicate-write later',
    'duplicate-write new-key',
  ]);
});

test('a worker that waits for ever fails its cell, though no request does', async () => {
  const { cells, findings } = await drill(projectOf({ web, sync: worker('curl -s pay.test') }), '--fault hang,429');
  expect(cells).toMatchObject([{ state: 'not-recovered', silent: ['sync'] }, { state: 'unaffected' }]);
  expect(findings).toMatchObject([{ rule: 'no-timeout', service: 'sync', severity: 'failure' }]);
});

itInRelease(
  'beside a stack, a container and its host get no rows, and a service without calls is skipped',
  async () => {
    const task = { ...caller(4), restart: undefined };
    const scenario = OUTSIDE_SCENARIO.replace('compose: .', 'stack: compose.yaml').replace(
      /outside: .*/,
      'outside: { pay.test: { container: { image: nginx, port: 80 }, answers: { /charges: {} } }, '
        + 'idle.test: { answers: { /: {} } } }',
    );
    const { rows, cells, findings } = await drill(
      projectOf({ web: task }, { 'netreel.yaml': scenario }),
      '--fault 503,delay,power-loss',
    );
    expect(rows.map(({ name }) => name).filter((name) => name !== 'swarm')).toEqual([
      'web',
      'pay.test',
      'idle.test',
      'host1',
    ]);
    expect(cells.find(({ service }) => service === 'idle.test')).toMatchObject({ state: 'skipped' });
    expect(findings).toMatchObject([{ rule: 'retry-storm', service: 'web' }]);
  },
);

itInRelease('a search finds the answer that crashes a client', async () => {
  const sync = {
    image: 'node:26',
    command: [
      'node',
      '-e',
      `setInterval(async () => {
    const answer = await fetch('https://pay.test/').catch(() => undefined);
    if (answer?.ok === false) throw new Error('unexpected');
  }, 1000)`,
    ],
  };
  const scenario = OUTSIDE_SCENARIO.replace(/steps: .*/, 'steps: [wait: 20s]\nexplore: { targets: pay.test }');
  const { status, stdout } = await projectOf({ sync }, { 'netreel.yaml': scenario }).netreel(
    'explore netreel.yaml --runs 12',
  );
  expect([status, stdout]).toEqual([1, expect.stringMatching(/outside: (503|429)|answers (503|429)/)]);
});

test('init writes a placeholder for each name that its trials meet', async () => {
  const script = `http.get('http://db.internal').on('error', () => {});
    https.get('https://login.test', () => http.createServer((_, out) =>
      https.get('https://pay.test', (answer) => answer.pipe(out))
        .on('error', () => out.writeHead(502).end())).listen(80))`;
  const folder = projectOf({ web: { image: 'node:26', ports: ['8080:80'], command: ['node', '-e', script] } }, {});
  expect((await folder.init('--images simulated')).stdout).toContain('External APIs: login.test, pay.test');
  folder.limitDrill({});
  const { cells, caveats } = await drill(folder, '--service pay.test --fault refuse');
  expect(cells).toMatchObject([{ state: 'recovered' }]);
  expect(caveats).toMatchObject([{ kind: 'stand-in', count: 2 }]);
});

describeWithServers('over processes', () => {
  const home = temporaryFolder();
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await Cluster.start(home);
  });
  afterAll(() => cluster.stop());

  it('has the history of one process, also if that of the router is killed', async () => {
    const call = {
      host1: 'docker run node:26 node -e "https.get(\'https://pay.test\', (r) => console.log(r.resume().statusCode))"',
      expect: { stdout: '200' },
    };
    const folder = projectOf(
      {},
      {
        'netreel.yaml': JSON.stringify({
          hosts: 1,
          outside: { 'pay.test': { container: { image: 'nginx', port: 80 } } },
          steps: [call, { fault: { outside: 'slow', chance: '50%' } }, call, call],
        }),
      },
    );
    const { history, verdict } = JSON.parse((await folder.netreel('run netreel.yaml --json')).stdout);
    expect([verdict, (await folder.netreel('verify last')).status]).toEqual(['held', 0]);
    const spread = await runProcesses(`${folder.path}/netreel.yaml`, home, cluster, {
      onStep: async (index, lab) => {
        if (index !== 3) return;
        const service = lab.byName.get('overlay')!;
        const { pid } = service;
        process.kill(pid!, 'SIGKILL');
        await until(() => service.pid !== pid);
      },
    });
    expect(spread.run.history).toBe(history);
  });
});
