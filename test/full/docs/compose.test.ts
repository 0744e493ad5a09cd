import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestLab, labOf } from '@netreel/testkit';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled, terminal } from '../../support/terminal.js';

const PAGE = 'docs/drills/compose.md';
/** The project that the page's scenario deploys. */
const PROJECT = {
  'compose.yaml': `services:
  proxy:
    image: nginx:1.27-alpine
    ports: ["8080:80"]
    volumes: ["./proxy.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [api]
  api:
    build: .
    depends_on:
      db: { condition: service_healthy }
  db:
    image: mariadb:11.4
    environment: { MARIADB_ROOT_PASSWORD_FILE: /run/secrets/password }
    secrets: [password]
    healthcheck: { test: healthcheck.sh --connect, interval: 1s }
secrets:
  password: { file: password.txt }
`,
  'proxy.conf': `server {
  location / { proxy_pass http://api:3000; }
}
`,
  'Dockerfile': `FROM golang:1.23 AS build
RUN go install example.com/api@latest
FROM gcr.io/distroless/static
COPY --from=build /go/bin/api /api
EXPOSE 3000
CMD ["/api"]
`,
};
const OWN_CLIENT = `echo secret > password.txt
netreel up --detach --images any --share .
eval "$(netreel env)"
docker-compose up -d --build
docker-compose exec -T proxy wget -qO- localhost
docker-compose logs api
docker-compose down
netreel down
`;
const { folder, type } = terminal();
const present = isInstalled('docker-compose');
if (!present) console.warn(`docker-compose is not installed: the test of ${PAGE} is skipped`);

(present ? test : test.skip)(
  `the project of ${PAGE} comes up, answers through its proxy and goes down`,
  async () => {
    mkdirSync(join(folder, 'shop'));
    for (const [name, text] of Object.entries(PROJECT)) writeFileSync(join(folder, 'shop', name), text);
    writeFileSync(join(folder, 'images.yaml'), blocksOf('docs/programs/README.md', 'yaml images.yaml')[0]!);
    const output = await type(`cd shop\n${OWN_CLIENT}`, { '--detach': '--detach --no-ports --images ../images.yaml' });
    expect(output).toMatch(/"standIn":"shop.api",.*"port":3000/);
    expect(output).toContain('a stand-in listens on 3000/tcp');
    writeFileSync(join(folder, 'shop/netreel.yaml'), blocksOf(PAGE, 'yaml netreel.yaml')[0]!);
    expect(await type('cd shop; netreel run netreel.yaml')).toMatch(/"standIn":"shop.api"/);
  },
  300_000,
);

test('a container reaches the engine as docs/programs/README.md shows', () => {
  const { stdout } = new TestLab(labOf(1)).shell('host1', blocksOf('docs/programs/README.md', 'sh')[0]!);
  expect(stdout).toContain('"Names":["/proxy"]');
});

test('Traefik routes as docs/programs/imitations.md shows', () => {
  expect(new TestLab(labOf(1)).shell('host1', blocksOf('docs/programs/imitations.md', 'sh')[1]!).stdout).toContain(
    'Welcome to nginx',
  );
});
