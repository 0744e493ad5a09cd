// Two workers, their Redis and a submitter, each on a machine of its own.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Deployment, type Started, canDeploy } from '../cluster/deployment.js';
import { type Machines, canMakeMachines, makeMachines } from '../cluster/machines.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { PATIENCE_MS, gatedScenario, isGone } from './processes.js';
import { until } from '../../support/until.js';

jest.setTimeout(PATIENCE_MS);

const [REDIS, LAPTOP] = [1, 4];

(canDeploy && canMakeMachines ? describe : describe.skip)('workers on two machines (needs root)', () => {
  afterAll(() => deployment.end());
  const folder = temporaryFolder();
  const deployment = new Deployment(folder);
  let machines: Machines;
  let workers: Started[];
  const onLaptop = (words: readonly string[], more = {}): Started =>
    deployment.netreel('submitter', words, more, machines.at(LAPTOP));
  const submit = (...words: string[]): Started =>
    onLaptop([...words, '--on', deployment.settingsOf('submitter')['NETREEL_REDIS']!]);

  beforeAll(async () => {
    await Promise.all(
      [
        deployment.start([
          join(ROOT, 'netreel'),
          'cluster',
          'accounts',
          '--redis',
          'rediss://10.0.0.1',
          '--out',
          folder,
        ]),
        deployment.start([join(ROOT, 'deploy/servers/make-certificates.sh'), folder, '10.0.0.1']),
      ].map((each) => each.exits(0)),
    );
    machines = await makeMachines(deployment, LAPTOP);
    await deployment.redis(deployment.redisConfig('redis'), machines.at(REDIS));
    workers = [
      [2, '--stall-timeout', '3s'],
      [3, '--labs', '1', '--lab-host', '10.0.0.3'],
    ].map(([number, ...words]) =>
      deployment.netreel(
        'worker',
        ['worker', '--parallel', '1', ...(words as string[])],
        { NETREEL_HOME: join(folder, `m${number}`) },
        machines.at(number as number),
      ),
    );
    for (const worker of workers) await worker.says('worker ready');
  });

  it('a search finds the same as on one machine, though one worker dies in the middle of its trials', async () => {
    const gate = gatedScenario(folder, 'search', {
      passing: 3,
      text: `hosts: 2
steps: [host1: docker run -d --name web -v /search.txt:/page nginx, wait: 20s]
never: [ContainerDied]
explore: { faults: [1, 1], operations: [restart] }`,
    });
    const words = ['explore', gate.file, '--runs', '16', '--json', '--no-record'];
    const findings = async (search: Started): Promise<unknown[]> =>
      JSON.parse((await search.exits(1)).stdout.trimEnd().split('\n').at(-1)!, (key, value) =>
        key === 'file' ? undefined : value,
      ).failures;
    const search = submit(...words);
    // The three runs that prepare the search pass. Each worker has one slot, so both are inside a trial then.
    await gate.reached(5);
    await workers[0]!.kill();
    await until(() => gate.pids().slice(3).some(isGone));
    gate.open();
    const found = await findings(search);
    await workers[1]!.says('requeued the job of a silent worker');
    expect(found).not.toEqual([]);
    expect(found).toEqual(await findings(onLaptop([...words, '--parallel', '0'], { NETREEL_HOME: join(folder, 'b') })));
  });

  it('workers crash a run at the same points as one machine', async () => {
    const file = join(folder, 'points.yaml');
    const saves = 'while sleep 1; do echo saved > /new; sync; mv /new /data; done';
    const steps = [{ host1: `docker run -d --name db busybox sh -c '${saves}'` }, { wait: '6s' }];
    const store = 'const fs = require("fs"); setInterval(() => fs.fsyncSync(fs.openSync("/log", "w")), 500);';
    const start = { host1: 'docker run -d --name log -v /log.js:/log.js node:26 node /log.js' };
    writeFileSync(file, JSON.stringify({ hosts: 1, files: { 'log.js': store }, steps: [start, ...steps] }));
    const words = ['explore', file, '--runs', '2', '--strategy', 'crash-points', '--json'];
    const triedBy = async (search: Started): Promise<{ crashPoints: object }> => {
      const { crashPoints, faults } = JSON.parse((await search.exits(0)).stdout.trimEnd().split('\n').at(-1)!);
      return { crashPoints, ...faults };
    };
    const tried = await triedBy(submit(...words));
    expect(tried).toMatchObject({ crashPoints: { untried: [] }, kill: 2 });
    expect(tried).toEqual(await triedBy(onLaptop([...words, '--parallel', '0'], { NETREEL_HOME: join(folder, 'c') })));
  });

  it("a lab is reached from another machine, with the submitter's shared files", async () => {
    writeFileSync(join(folder, 'page'), 'shared');
    writeFileSync(join(folder, 'lab.yaml'), 'hosts: 1\nshare: page\nsteps: []\n');
    const { stdout } = await submit('up', join(folder, 'lab.yaml')).exits(0);
    const settings = Object.fromEntries(
      [...stdout.matchAll(/^export (\w+)=(.*)$/gm)].map(([, name, value]) => [name, value!.replace(/^'|'$/g, '')]),
    );
    expect(settings['DOCKER_HOST']).toMatch(/^tcp:\/\/10\.0\.0\.3:/);
    const cat = ['docker', 'host1', 'run', '-v', '/page:/page', 'busybox', 'cat', '/page'];
    expect((await onLaptop(cat, settings).exits(0)).stdout).toBe('shared');
    await onLaptop(['down'], settings).exits(0);
    await workers[1]!.says('lab ended');
  });
});
