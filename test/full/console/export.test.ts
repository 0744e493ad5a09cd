// Types the blocks of docs/replay/console.md, and checks that an exported session builds the same lab.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../support/command.js';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled, terminal } from '../../support/terminal.js';

const { type, folder } = terminal();
const [up, session, api] = blocksOf('docs/replay/console.md', 'sh') as [string, string, string];
let greeting: string;

beforeAll(async () => {
  greeting = await type(up, { '--swarm': '--swarm --no-ports' });
});

if (!isInstalled('curl')) process.stderr.write('no curl on the path: the examples of the HTTP API are skipped\n');
(isInstalled('curl') ? it : it.skip)('the examples of the HTTP API work', async () => {
  const output = await type(`ADDRESS='${/http:\S+/.exec(greeting)![0]}'\n${api}`);
  expect(output).toMatch(/"hosts":\["host1","host2","host3"\].*"isOk":true.*10%/s);
});

it('an exported session does the same again', async () => {
  await type(`d() { ./netreel docker host1 "$@"; }
    d network create -d overlay --attachable --subnet 10.9.0.0/24 front
    d run -dit --name box --network front -p 81:80 -e "A=it's \\$x" busybox
    echo typed | d exec -i box sh -c 'cat > /note'
    d run -dit --name odd --tmpfs /scratch busybox
    d kill missing || true
    d node update --label-add zone=b host2
    d service create -d --name api --network front nginx
    d service scale -d api=0
    until d service ls | grep 'api .* 0/0' >/dev/null; do sleep 0.2; done`);
  await type(session, { 'run session.yaml': 'run session.yaml --seed 7' });
  const text = readFileSync(join(folder, 'session.yaml'), 'utf8');
  expect(text).toContain('host1: docker service update -d --replicas 0 api');
  expect(text).toMatch(/fault: \{ partition: .*host3.*for: 10s/);
  expect(text).not.toMatch(/missing|not exported/);
  expect(text.match(/curl /g)).toHaveLength(2);
  const state = await type(`./netreel at last end -- sh -c 'docker exec box cat /note; docker exec box env
    docker port box; docker inspect -f "{{.HostConfig.Tmpfs}} {{.State.Status}}" odd
    docker node inspect -f {{.Spec.Labels}} host2; docker service ls'`);
  expect(state).toMatch(/^typed\n.*A=it's \$x\n.*:81\n.*scratch.* running\n.*zone:b.*api .* 0\/0.*web .*\/3/s);
});

it("the export of a library's lab, which has no scenario, keeps its settings", async () => {
  await type(`export NETREEL_HOME=$PWD/of-library
    node -e 'require(process.argv[1]).startLab({ strictDisk: true })
      .then((lab) => lab.wait("1s").then(() => lab.end()))' '${ROOT}/dist/library.js'
    ./netreel export last --scenario library.yaml`);
  expect(readFileSync(join(folder, 'library.yaml'), 'utf8')).toContain('strict-disk: true');
});
