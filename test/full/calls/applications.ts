// Two applications that log their own calls, with the delays that can be planted in them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Outcome, pathsOf, runAndRecord, watchCalls, withJournal } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';
import { CallTable, Timelines } from '@netreel/views';
import type { Call } from '@netreel/host';
import type { StepResult } from '@netreel/world';

export interface Plant {
  /** Options of `docker run`, by container. */
  readonly options?: Readonly<Record<string, string>>;
  readonly fault?: object;
  readonly rate?: string;
  readonly keys?: object;
}

const fileOf = (name: string): string => readFileSync(join(__dirname, name), 'utf8');
const NETWORK = { host1: 'docker network create -d overlay --attachable net' };

function scenarioOf(caller: string, containers: readonly (readonly string[])[], plant: Plant, keys: object): object {
  const { options = {}, fault, rate = '40/s' } = plant;
  const starts = containers.map(([host, name, rest]) => ({
    [host!]: `docker run -d --name ${name} --network net ${options[name!] ?? ''} ${rest}`,
  }));
  const users = { name: 'users', from: 'host3', to: 'http://host1/', rate, for: '2s', timeout: '5s' };
  const steps = [
    ...[NETWORK, ...starts, { wait: '2s' }, { host3: 'curl -s host1' }],
    ...(fault ? [{ fault }] : []),
    ...[{ workload: { ...users, arrivals: 'poisson' } }, { wait: '8s' }, { host1: `docker logs ${caller}` }],
  ];
  return { 'hosts': 3, 'instant-pulls': true, steps, ...keys, ...plant.keys };
}

/** Hosted Node.js behind nginx, with a pool, pipelined commands, timers and batches. */
export function shop(plant: Plant = {}): object {
  const node = (file: string): string => `-v /${file}:/${file} node:26 node /${file}`;
  const files = {
    '/api.mjs': fileOf('shop/api.mjs'),
    '/service.mjs': fileOf('shop/service.mjs'),
    '/web.conf': 'server { listen 80; location / { proxy_pass http://api; } }',
  };
  const containers = [
    ['host2', 'cache', 'redis'],
    ['host2', 'pricing', node('service.mjs')],
    ['host1', 'audit', node('service.mjs')],
    ['host1', 'api', node('api.mjs')],
    ['host1', 'web', '-p 80:80 -v /web.conf:/etc/nginx/conf.d/default.conf nginx'],
  ];
  return scenarioOf('api', containers, plant, { files });
}

/** Real images of Python, with a thread for each request. */
export function clinic(plant: Plant = {}): object {
  const python = '-v /server.py:/server.py test/python python3 -S /server.py';
  const containers = [
    ['host2', 'records', python],
    ['host1', 'desk', `-p 80:80 -e NEXT=records ${python}`],
  ];
  const keys = { files: { '/server.py': fileOf('clinic/server.py') }, images: 'real' };
  return scenarioOf('desk', containers, { rate: '20/s', ...plant }, keys);
}

/** Runs a scenario, and executes it again for its calls. */
export async function watched(folder: string, scenario: object) {
  const [text, ignore] = [JSON.stringify(scenario), () => undefined];
  const paths = pathsOf(folder, { ...process.env, NETREEL_HOME: join(folder, 'home') });
  const results: StepResult[] = [];
  const listener = { result: (result: StepResult) => void results.push(result), notice: ignore };
  const outcome: Outcome = await runAndRecord({ paths, notice: ignore }, readScenario('a.yaml', text), text, listener);
  const [table, timelines, calls] = [new CallTable(), new Timelines(), [] as Call[]];
  const sinks = [table, timelines, { add: (call: Call) => void calls.push(call) }];
  await withJournal(paths, {}, ignore, (journal) => watchCalls(journal, outcome.run, sinks));
  const lines = results.at(-1)!.stdout.trim().split('\n');
  const logged = lines.map((line) => JSON.parse(line) as [route: string, ms: number, result: string]);
  return { outcome, results, rows: table.rows(), timelines: timelines.all(), calls, logged };
}
