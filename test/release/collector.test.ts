// OpenTelemetry's own collector, inside of otel-tui, reads what export --otlp writes.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreel, temporaryFolder } from '../support/command.js';
import { isInstalled } from '../support/terminal.js';

const cwd = temporaryFolder();
const call = (line: string) => netreel(line.split(' '), { home: join(cwd, 'home'), cwd });

const SCENARIO = `hosts: 1
steps:
  - host1: docker network create shop
  - host1: docker run -d --name pricing --network shop nginx
  - host1: docker run -d --name cache --network shop redis
  - host1: docker run --name checkout --network shop busybox wget -qO- http://pricing/
  - host1: docker run --name basket --network shop redis redis-cli -h cache incr items
`;

/** In a network namespace of its own. The collector needs a terminal, which shows the spans that it has taken. */
const SEND = `ip link set lo up
script -qfc 'stty cols 250 rows 50; otel-tui --host 127.0.0.1 --disable-internal-metrics' screen >/dev/null &
for file in spans.json wrong.json; do
  curl -s -o /dev/null -w '%{http_code} ' --retry 60 --retry-connrefused --retry-delay 1 --noproxy '*' \\
    -H 'Content-Type: application/json' --data-binary @$file http://127.0.0.1:4318/v1/traces
done
for turn in $(seq 60); do grep -q basket screen && grep -q checkout screen && break; sleep 1; done`;

(isInstalled('otel-tui') ? it : it.skip)('a collector takes the spans, and refuses a wrong id', async () => {
  writeFileSync(join(cwd, 'a.yaml'), SCENARIO);
  expect([(await call('run a.yaml')).status, (await call('export last --otlp spans.json')).status]).toEqual([0, 0]);
  writeFileSync(join(cwd, 'wrong.json'), readFileSync(join(cwd, 'spans.json'), 'utf8').replace('"spanId":"', '$&z'));
  const env = { ...process.env, TERM: 'xterm', HOME: cwd };
  const statuses = execFileSync('unshare', ['-rnpf', '--kill-child', 'sh', '-c', SEND], { cwd, env, encoding: 'utf8' });
  expect(statuses).toBe('200 400 ');
  const screen = readFileSync(join(cwd, 'screen'), 'utf8');
  for (const text of ['checkout', 'basket', 'INCR']) expect(screen).toContain(text);
});
