// Secrets in the forms that people give them, and the settings that evidence has to show.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readScenarioFile } from '@netreel/scenario';
import { ReportRedaction } from './report-redaction.js';
import { sharing } from './share.js';

const SECRET = 'Zq7madeUpXk41';

interface Project {
  readonly dotenv?: string;
  readonly service?: object;
  readonly secret?: string;
  readonly environment?: NodeJS.ProcessEnv;
  readonly steps?: readonly object[];
}

function redactionOf({ dotenv = '', service, secret = '', environment = {}, steps = [] }: Project): ReportRedaction {
  const top = mkdtempSync(join(tmpdir(), 'netreel-forms-'));
  const folder = join(top, 'shop');
  const files = {
    'netreel.yaml': JSON.stringify({ hosts: 1, compose: '.', steps }),
    'settings': dotenv,
    'next': `ANYTHING=${SECRET}`,
    'mounted': secret,
    'compose.yaml': JSON.stringify({
      services: { 'web': { image: 'nginx', env_file: 'settings', secrets: ['a'], ...service }, 'db-1': { image: 'x' } },
      secrets: { a: { file: 'mounted' } },
    }),
  };
  try {
    mkdirSync(folder);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const share = sharing({ paths: { home: top, runs: top }, notice: () => undefined });
    return new ReportRedaction(
      readScenarioFile(join(folder, 'netreel.yaml'), undefined, share, { environment }).scenario,
    );
  } finally {
    rmSync(top, { recursive: true });
  }
}

const variable = (name: string, value: string): Project => ({ dotenv: `${name}='${value}'\n` });
const inline = (name: string, value: string): Project => ({ service: { environment: { [name]: value } } });
const healthCheck = (test: string | string[]): Project => ({ service: { healthcheck: { test } } });
const step = (router: string): Project => ({ steps: [{ router }] });
const header = (name: string, value: string): Project => ({
  steps: [
    {
      workload: { name: 'w', from: 'router', to: 'http://host1/', rate: '1/s', for: '1s', headers: { [name]: value } },
    },
  ],
});

/** A variable's name and value, in which @@ stands for the secret. */
const VALUES = [
  ['DATABASE_URL', 'app:@@@tcp(db:3306)/app?parseTime=true'],
  ['DB', 'jdbc:postgresql://db:5432/app?user=app&password=@@&ssl=true'],
  ['DB', 'jdbc:oracle:thin:scott/@@@db:1521/orcl'],
  ['DB', 'host=db port=5432 user=app password=@@ sslmode=disable'],
  ['ConnectionStrings__Main', 'Server=db;Database=app;Uid=sa;Pwd=@@;'],
  ['STORAGE', 'DefaultEndpointsProtocol=https;AccountName=shop;AccountKey=@@;EndpointSuffix=core.windows.net'],
  ['BROKER', 'amqp://guest:@@@rabbit:5672/%2f'],
  ['CACHE', 'redis://:@@@cache:6379/0'],
  ['SENTRY', 'https://@@@o1.ingest.example.com/42'],
  ['SLACK_WEBHOOK', 'https://hooks.example.com/services/T0AB12CD3/B0EF45GH6/@@'],
  ['NOTIFY', 'https://api.example.com/bot123456:@@/sendMessage'],
  ['BACKUP_URL', 'https://shop.blob.example.com/b?sv=2022-11-02&sig=@@'],
  ['OTEL_EXPORTER_OTLP_HEADERS', 'Authorization=Bearer @@'],
  ['UPSTREAM_COOKIE', 'theme=dark; sid=@@'],
  ['CONFIG', '{"db":{"host":"db","pw":"@@"},"debug":false}'],
  ['NEO4J_AUTH', 'neo4j/@@'],
  ['USERS', 'ann:@@,bob:other'],
  ['JAVA_OPTS', '-Xmx512m -Djavax.net.ssl.keyStorePassword=@@'],
  ['JAAS', 'PlainLoginModule required username="app" password="@@";'],
  ['MAIL', 'smtps://ann@example.com:@@@smtp.example.com'],
  ['STRIPE_SK', '@@'],
  ['DBPW', '@@'],
  ['LICENSE', '@@'],
  ['KENNWORT', '@@'],
] as const;

const FORMS: readonly (readonly [string, Project, secret?: string])[] = [
  ...VALUES.map(([name, value]) => [`${name}=${value}`, variable(name, value.replace('@@', SECRET))] as const),
  ['words under an odd name', variable('WALLET', 'correct horse battery staple'), 'correct horse battery staple'],
  ['one word under an odd name', variable('MOT_DE_PASSE', 'swordfish'), 'swordfish'],
  ['words in another script', variable('WORT', 'тёплый чайник'), 'тёплый чайник'],
  ['a long number', variable('ACCOUNT', '4929123456781234'), '4929123456781234'],
  ['base64 that begins as a path', variable('SIGNER', '/k3Jd9+QxZ/7uTn2Lw0aBg=='), '/k3Jd9+QxZ/7uTn2Lw0aBg=='],
  ['a login in base64', variable('REGISTRY', btoa(`ann:${SECRET}`))],
  ['a line of PEM', { dotenv: `TLS="-----BEGIN KEY-----\\nMIIE${SECRET}\\n-----END KEY-----"` }, `MIIE${SECRET}`],
  ['a value that Compose expands', { dotenv: 'A=Zq7ma\nB=${A}deUpXk41' }],
  ['a variable of the Compose file', inline('MEILI_MASTER', SECRET)],
  ['a DSN in the Compose file', inline('DB', `app:${SECRET}@(db)/app`)],
  ['a DSN from the environment', { ...inline('DB', '$D'), environment: { D: `app:${SECRET}@tcp(db)/app` } }],
  ['a build argument', { service: { build: { context: '.', args: { NPM: SECRET } } } }],
  ['JSON in a Compose secret', { secret: `{\n "client": "shop",\n "value": "${SECRET}"\n}` }],
  ['pgpass in a Compose secret', { secret: `db:5432:app:app:${SECRET}\ndb:5432:b:b:c\n` }],
  ['a variable of a step', { ...inline('X', '${X:-}'), steps: [{ host1: `X=${SECRET} docker compose up -d` }] }],
  ['an env file of a step', { steps: [{ host1: 'docker compose --env-file next up -d' }] }],
  ['docker run -e', { steps: [{ host1: `docker run -d -e STRIPE_SK=${SECRET} nginx` }] }],
  ['mongosh -p', healthCheck(`mongosh -u root -p ${SECRET} --eval 'db.ping()'`)],
  ['sqlcmd -P', healthCheck(['CMD', '/opt/mssql-tools/bin/sqlcmd', '-U', 'sa', '-P', SECRET, '-Q', 'SELECT 1'])],
  ['keydb-cli -a', healthCheck(`keydb-cli -a ${SECRET} ping`)],
  ['ldapsearch -w', healthCheck(`ldapsearch -x -D cn=admin -w ${SECRET}`)],
  ['a word after -P', healthCheck('mosquitto_sub -t x -P sunshine -u ann'), 'sunshine'],
  ['a word after --token', healthCheck('influx ping --token sunshine'), 'sunshine'],
  ['a word after --user', healthCheck('etcdctl --user root:sunshine endpoint health'), 'sunshine'],
  ['a word as the user of a URL', variable('NATS', 'nats://sunshine@nats:4222'), 'sunshine'],
  ['curl -u', healthCheck(`curl -fsu elastic:${SECRET} localhost:9200`)],
  ['wget --header', healthCheck(`wget -qO- --header="X-Api-Key: ${SECRET}" localhost`)],
  ['an option of a command', { service: { command: ['serve', '--auth-token', SECRET] } }],
  ['a bearer token of a step', step(`curl -H 'Authorization: Bearer ${SECRET}' host1`)],
  ['a cookie of a step', step(`curl -b 'session=${SECRET}' host1`)],
  ['a query of a step', step(`curl 'host1/?api_key=${SECRET}'`)],
  ['a bearer token of a workload', header('Authorization', `Bearer ${SECRET}`)],
  ['a cookie of a workload', header('Cookie', `a=b; PHPSESSID=${SECRET}`)],
  ['a header of a workload', header('X-Shop-Signature', SECRET)],
];

it.each(FORMS.map(([form, project, secret = SECRET]) => ({ form, project, secret })))(
  'masks the secret in $form',
  ({ project, secret }) => {
    expect(redactionOf(project).mask(`refused ${secret}.`)).toBe('refused ***.');
  },
);

const SETTINGS = `NODE_ENV=production LOG=information DEBUG=false WORKERS=16 LIMIT=512m WAIT=1m30s PG=16.4-alpine3.20
  UPSTREAM=db-1 PEERS=db-1:7000,db-1:7001 BIND=0.0.0.0:8080 SUBNET=172.20.0.0/16 SITE=shop.example.com
  API=http://db-1:3000/api/v1/orders DATA=/var/lib/postgresql/data UPLOADS=./uploads TZ=America/New_York
  LANG=en_US.UTF-8 ADMIN=ann@example.com POSTGRES_DB=inventory DB_USER=shop_owner QUEUE_NAME=orders.created
  SESSION_DRIVER=cookiejar TOKEN_TTL=86400 KEYCLOAK_URL=http://keycloak:8080 RESTART=unless-stopped
  IMAGE_TAG=sha-3f2a9c1d7e JAVA_OPTS=-XX:MaxRAMPercentage=75 PASSWORD_FILE=/run/secrets/a`.split(/\s+/);

it('leaves the harmless values of an env file and of the environment', () => {
  const pairs = SETTINGS.map((each) => each.split(/(?<=^\w+)=/) as [string, string]);
  const fromEnvironment = {
    environment: Object.fromEntries(pairs),
    service: { environment: pairs.map(([name]) => name) },
  };
  for (const project of [{ dotenv: SETTINGS.join('\n') }, fromEnvironment]) {
    expect(redactionOf(project).mask(SETTINGS)).toEqual(SETTINGS);
  }
});

it.each([0, 1, 3, 4, 6, 8, 9, 14, 17].map((index) => VALUES[index]!))('leaves all else of %s=%s', (name, value) => {
  const whole = value.replace('@@', SECRET);
  expect(redactionOf(variable(name, whole)).mask(whole)).toBe(
    value.replace('T0AB12CD3/B0EF45GH6', '***/***').replace('@@', '***'),
  );
});

it.each([
  'docker run -d -u nobody -w app -p 8080:80 --name inventory -e MODE=replicated nginx',
  'docker service create --user www --secret db_password -p published=80,target=80 nginx',
  'mkdir -p documents; grep -w connected log; pg_isready -U app -p 5432',
  `curl -H 'Content-Type: application/json' -H "Authorization: Bearer $TOKEN" -d '{"key":"greeting"}' host1`,
])('leaves the command %s', (line) => {
  expect(redactionOf({ steps: [{ host1: line }] }).mask(line)).toBe(line);
});

it.each([
  [`app:${SECRET}@tcp(db:3306)/app`, 'app:***@tcp(db:3306)/app'],
  [`Authorization: Bearer ${SECRET}`, 'Authorization: Bearer ***'],
  ['Bearer realm="shop"', 'Bearer realm="shop"'],
])('masks a credential of unknown origin in %s', (text, masked) => {
  expect(redactionOf({}).mask(text)).toBe(masked);
});
