// Each form of command that a fix has is typed as trace prints it: under --try, and as the step of a fork.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FORMER_MAC, type TraceAnswer } from '@netreel/reach';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';

const home = temporaryFolder();
const call = (...words: string[]) => netreel(words, { home });
const serve = (name: string, options = '--network back'): string =>
  `host1: docker run -d --name ${name} ${options} --entrypoint stand-in acme/app --listen 0.0.0.0:80/tcp`;
const ADMIN = '--network back --cap-add NET_ADMIN';
const inside = (name: string, line: string): string =>
  `host1: nsenter -n -t $(docker inspect -f '{{.State.Pid}}' ${name}) ${line}`;
const DROP = 'iptables -A INPUT -p tcp --dport 80 -j DROP';
const chain = { family: 'inet', table: 'own', name: 'in', type: 'filter', hook: 'input', prio: 0, policy: 'drop' };
const NFT = `nft -j '${JSON.stringify({ nftables: [{ table: { family: 'inet', name: 'own' } }, { chain }] })}'`;
const TASK = '$(docker ps -q --filter name=task)';

const STEPS = [
  'host1: docker swarm init',
  'host1: docker network create back',
  'host1: docker network create -d overlay --attachable mesh',
  serve('app'),
  'host1: docker network connect mesh app',
  serve('filtered', '--network back --label own=1'),
  'host1: iptables -I DOCKER-USER -d 172.19.0.3 -j DROP',
  ...[serve('plain'), inside('plain', DROP)],
  ...[serve('admin', ADMIN), inside('admin', DROP)],
  ...[serve('modern', ADMIN), inside('modern', NFT)],
  ...[serve('down', ADMIN), inside('down', 'ip link set eth0 down')],
  ...[serve('stale', ADMIN), inside('stale', `ip neigh replace 172.19.0.2 dev eth0 lladdr ${FORMER_MAC}`)],
  serve('apart', ''),
  serve('alone', '--network none'),
  serve('second', ''),
  ...[serve('paused'), 'host1: docker pause paused'],
  ...[serve('faulty'), 'fault: { loss: 100%, container: faulty, id: lossy, optional: true }'],
  'host1: docker service create -d --name task --network mesh --entrypoint stand-in acme/app --listen 0.0.0.0:80/tcp',
  'wait: 10s',
  inside(TASK, DROP),
];
let run: string;

beforeAll(async () => {
  const file = join(home, 'broken.yaml');
  const steps = STEPS.map((step) => `  - ${step}\n`).join('');
  writeFileSync(file, `engine: 28\nhosts: 1\nimages: any\nclone: { unseen: [] }\nsteps:\n${steps}`);
  const ended = await call('run', file, '--json');
  expect(ended).toMatchObject({ status: 0 });
  ({ run } = lastObject<{ run: string }>(ended));
});

const trace = (from: string, to: string, ...words: string[]) => call('trace', from, `${to}:80`, '--run', run, ...words);
const fixesOf = async (from: string, to: string) => lastObject<TraceAnswer>(await trace(from, to, '--json')).fixes;

it.each([
  ['on the host', 'app', 'filtered', /^iptables /],
  ['by nsenter', 'app', 'plain', /^nsenter --net=\S.* iptables /],
  ['by docker exec, in a stand-in', 'app', 'admin', /^docker exec admin iptables /],
  ['of nft, in a stand-in', 'app', 'modern', /^docker exec modern nft /],
  ["of ip, which a stand-in's BusyBox lacks", 'stale', 'app', /^nsenter .* ip neigh del /],
  ['in a task, whose name the shell looks up', 'app', 'task', /^nsenter .*\$\(docker ps -q /],
  ['that joins a network, and leaves none first', 'app', 'alone', /^docker network disconnect none alone && /],
  ['that creates a network', 'second', 'apart', /^docker network create .* && /],
  ['of Docker alone', 'app', 'paused', /^docker unpause /],
  ['that restarts a container', 'app', 'down', /^docker /],
])('a command %s works', async (_, from, to, form) => {
  const { host, line } = (await fixesOf(from, to)).find(({ command }) => command)!.command!;
  expect(line).toMatch(form);
  expect(await trace(from, to, '--try', line)).toMatchObject({ status: 0 });
  const check = `host1: docker exec ${from} wget -q -T 3 -O - http://${to}/`;
  const fork = (...steps: string[]) => call('fork', run, '--at', 'end', '--add', ...steps, check);
  expect(await fork(`${host}: ${line}`, 'wait: 1s')).toMatchObject({ status: 0 });
  expect(await fork('wait: 1s')).toMatchObject({ status: 1 });
});

it('--try ends a fault by the command for a live lab', async () => {
  const [line] = /netreel fault rm .*/.exec((await fixesOf('app', 'faulty'))[0]!.text)!;
  expect(await trace('app', 'faulty', '--try', line)).toMatchObject({ status: 0 });
});

it.each([
  ['firewall-cmd --reload', /firewall-cmd: not found\s[^]*; the lab lacks that program/],
  ['docker exec admin ufw allow 80 2>/dev/null', /in the trial: a stand-in did not run ufw/],
])('--try refuses %s', async (line, reason) => {
  expect(await trace('app', 'admin', '--try', line)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(reason),
  });
});
