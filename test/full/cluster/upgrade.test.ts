// A lab that release 0.6.0 deployed goes on under this build, over Redis and NATS.

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { historyIn, manifestOf } from '@netreel/lab';
import { type Journal, redisJournal } from '@netreel/runtime';
import { Cluster, describeWithServers } from '../../support/cluster.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { Deployment, type Started } from './deployment.js';

/**
 * The append-only file of the lab's Redis. The lab's file started `web` on host1, and has a step left for the time 1h.
 * Clients started `box` on host2, wrote a note into its volume after a restart of that agent, and added the fault
 * `delay`. A `docker wait box` was open when the lab stopped.
 */
const RECORDING = join(ROOT, 'test/recordings/deployed-0.6.0/team.aof.gz');

describeWithServers('a deployed lab of release 0.6.0', () => {
  const folder = temporaryFolder();
  const deployment = new Deployment(folder);
  let cluster: Cluster;
  let journal: Journal;

  const netreel = (run: string, words: readonly string[], more = {}): Started =>
    deployment.netreel('all', words, { NETREEL_RUN: run, NETREEL_PATIENCE: '2m', ...more });
  const output = async (line: string): Promise<string> => (await netreel('next', line.split(' ')).exits(0)).stdout;
  const startParts = (): Started[] => [
    netreel('next', ['cluster', 'conductor']),
    netreel('next', ['cluster', 'host-agent'], { NETREEL_NODES: 'host1,overlay,router' }),
    netreel('next', ['cluster', 'host-agent'], {
      NETREEL_NODES: 'host2',
      NETREEL_LISTEN: `unix://${join(folder, 'docker.sock')}`,
    }),
  ];

  beforeAll(async () => {
    cluster = await Cluster.start(folder);
    const [redis, nats] = [cluster.url('redis'), cluster.url('nats')];
    writeFileSync(join(folder, 'all.env'), `NETREEL_REDIS=${redis}\nNETREEL_JOURNAL=${redis}\nNETREEL_NATS=${nats}\n`);
    const socket = connect(cluster.server('redis').port, '127.0.0.1').resume();
    socket.write(Buffer.concat([gunzipSync(readFileSync(RECORDING)), Buffer.from('QUIT\r\n')]));
    await once(socket, 'close');
    journal = redisJournal(redis);
  });
  afterAll(async () => {
    await deployment.end();
    await journal.close();
    await cluster.stop();
  });

  it('goes on by the command that the refusal names, and its history stays as it is', async () => {
    const old = await manifestOf(journal, 'team');
    const history = await historyIn(journal, old);
    const { stderr } = await netreel('team', ['cluster', 'conductor']).exits(4);
    const line = /`netreel (cluster prepare NEW .*?)`/.exec(stderr)![1]!.replace('NEW', 'next');
    const parts = startParts();
    expect(await output(line)).toMatch(/^played \d+ inputs of team, recorded by netreel 0\.6\.0; [^]*^next: prepared/m);

    const words = ['docker', 'host2', 'exec', 'box', 'sh', '-c', 'cat /data/note; wget -qO- web'];
    expect((await netreel('next', words).exits(0)).stdout).toMatch(/^kept\n[^]*Welcome to nginx/);
    await Promise.all(parts.map((part) => part.kill()));
    expect(await output(line)).toBe('next: there already\n');
    startParts();
    expect(await output('fault ls')).toMatch(/^delay /m);
    await output('down');
    expect(await output('verify next')).toContain('every one equal');
    expect([await manifestOf(journal, 'team'), await historyIn(journal, old)]).toEqual([old, history]);
  });
});
