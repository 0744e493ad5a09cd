import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readScenario, readScenarioFile } from '@netreel/scenario';
import { ReportRedaction } from './report-redaction.js';
import { sharing } from './share.js';

const ODD = 'Zq9 "w/ö&<x>\'+$k?~~~';
const FILES = {
  'netreel.yaml': `hosts: 1
compose: { files: compose.yaml, project: shop, env-file: values.txt }
share-ignore: values.txt
steps:
  - host1: docker run -d -e DB_PASSWORD=typed-in-step nginx
  - workload: { name: web, from: router, to: "http://host1/", rate: 1/s, for: 2s, secrets: PIN }`,
  'values.txt': 'API_TOKEN=interpolated-only\nMODE=production\n',
  'more.txt': 'SMTP_PASS=hunter2\n',
  'mounted.txt': 'from a file!\n',
  'compose.yaml': `services:
  miniflux:
    image: nginx
    command: serve $API_TOKEN $MODE
    env_file: more.txt
    secrets: [mounted]
    healthcheck: { test: [CMD, mysqladmin, ping, -h, db, -pin-health-check] }
    environment: { ODD: $ODD, TAG: $TAG, A_PASSWORD: miniflux, B_PASSWORD: postgres, C_PASSWORD: ab,
      D_PASSWORD: failed, SECRET_KEY_BASE: written-inline, PASSWORD_FILE: /run/secrets/mounted,
      ROUTING_KEY: orders, DB: "pg://me:in%2Fthe%2Furl@db" }
secrets: { mounted: { file: mounted.txt } }`,
};

let redaction: ReportRedaction;

beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-redaction-'));
  try {
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
    const home = join(folder, '.netreel');
    const share = sharing({ paths: { home, runs: home }, notice: () => undefined });
    redaction = new ReportRedaction(
      readScenarioFile(join(folder, 'netreel.yaml'), undefined, share, {
        environment: { ODD, TAG: 'v1.2', PIN: '471108' },
      }).scenario,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it.each([
  'typed-in-step',
  '471108',
  'interpolated-only',
  'hunter2',
  'from a file!',
  'written-inline',
  'in-health-check',
  'in/the/url',
  ODD,
  ODD.toLowerCase(),
])('knows the secret %s', (value) => {
  expect(redaction.mask(`got ${value}.`)).toBe('got ***.');
});

it.each([
  'production v1.2 orders /run/secrets/mounted',
  'miniflux cannot reach postgres',
  'ab hunter22',
  'written in haste',
  'Basic settings',
  '{"url":"http://web:80","to":"a@b"}',
])('leaves %s', (text) => {
  expect(redaction.mask(text)).toBe(text);
});

it.each([
  [encodeURIComponent(ODD), '***'],
  [new URLSearchParams({ a: ODD }).toString(), 'a=***'],
  [JSON.stringify(JSON.stringify(ODD)), '"\\"***\\""'],
  [Buffer.from(ODD).toString('hex'), '***'],
  ['"a\\nhunter2"', '"a\\n***"'],
  ['cut writte… and …nline', 'cut ***… and …***'],
  ['postgres://postgres:postgres@postgres', 'postgres://postgres:***@postgres'],
  ['mysql://me:un/known@db', 'mysql://me:***@db'],
  ['redis://db:6379?password=un@kno&wn&db=1', 'redis://db:6379?password=***&db=1'],
  ['redis-cli -h miniflux -a miniflux ping', 'redis-cli -h miniflux -a *** ping'],
  ["{ user: 'ab', password: 'ab' }", "{ user: 'ab', password: '***' }"],
  [`Basic ${btoa('me:ab')}`, 'Basic ***'],
])('masks %s, and once only', (text, masked) => {
  expect(redaction.mask([text, masked])).toEqual([masked, masked]);
});

it.each(['', 'a', 'ab'])('masks base64 that begins with %j', (start) => {
  for (const alphabet of ['base64', 'base64url'] as const) {
    expect(redaction.mask(Buffer.from(`${start}${ODD}.`).toString(alphabet))).toMatch(/^.{0,3}\*{3}.{1,5}$/);
  }
});

it('keeps structural fields, and masks all others and keys', () => {
  expect(
    redaction.mask(
      {
        verdict: 'failed',
        own: ['failed'],
        other: 'failed',
        run: 'echo hunter2',
        reasons: { 'no hunter2': 1, 'no 471108': 2 },
      },
      ['own'],
    ),
  ).toEqual({ verdict: 'failed', own: ['failed'], other: '***', run: 'echo ***', reasons: { 'no ***': 3 } });
});

describe('the whole scenario is searched', () => {
  const scenario = readScenario(
    'tests.yaml',
    `hosts: 1
steps:
  - { host1: docker run -dit --name client busybox, expect: { not: password=Expected7Value } }
  - workload:
      name: tests
      from: client
      for: 2s
      commands:
        first: env PGPASSWORD=Heron82Biscuit MODE=careful true
        parallel: check orders --password=Marmot31Ladder
        eventually: API_TOKEN=Otter64Pencil false`,
  );

  it.each(['Heron82Biscuit', 'Marmot31Ladder', 'Otter64Pencil', 'Expected7Value'])('%s is masked', (secret) => {
    expect(new ReportRedaction(scenario).mask(`got ${secret}.`)).toBe('got ***.');
  });

  it('so is a key that no feature has yet', () => {
    const later = { ...scenario, hooks: [{ before: { line: 'mysql -u app -pLater5Feature' } }] };
    expect(new ReportRedaction(later).mask('got Later5Feature')).toBe('got ***');
  });

  it('its ordinary words stay', () => {
    const text = 'tests: check orders in client, MODE=careful, first, parallel and eventually on host1';
    expect(new ReportRedaction(scenario).mask(text)).toBe(text);
  });
});
