// The tour through the netreel command: in one process, over NATS and Redis, and replayed.

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describeWithServers, golden } from '../../support/cluster.js';
import { type Ended, ROOT, TOUR, lastObject, netreel, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();
const home = join(folder, 'home');

async function call(...words: string[]): Promise<Ended> {
  const ended = await netreel(words, { home });
  expect(ended.stdout + ended.stderr).not.toMatch(/\n\s+at \S+ \(|a bug, please report/);
  return ended;
}

it('a run in one process is exported, and replayed elsewhere with the same history', async () => {
  const { history } = await golden(TOUR);
  expect(lastObject(await call('run', TOUR, '--json'))).toMatchObject({ verdict: 'held', history });
  const reel = join(folder, 'tour.reel');
  expect(await call('export', 'last', '--reel', reel)).toMatchObject({ status: 0 });
  const verified = await netreel(['verify', reel, '--json'], { home: join(folder, 'elsewhere') });
  expect(lastObject(verified)).toMatchObject({ equal: true });
});

it('the tour measures, explains the connection that it has broken, and leads to examples', async () => {
  const { status, stdout } = await call('tour', '--mode', 'embedded');
  expect(stdout).not.toMatch(/^(!|output )/m);
  expect(stdout).toMatch(/✗ box1 cannot ping container1.*\n +since .*network disconnect[^]*box1 then gets through/);
  expect(stdout).toMatch(/ping-on-a-bridge +40 µs \(n=2\)\n.*ping-between-hosts +440 µs \(n=3\)/);
  const examples = stdout.match(/examples\/(experiments|rules|incident)[\w./-]*/g)!;
  expect(examples.filter((path) => existsSync(join(ROOT, path)))).toHaveLength(3);
  expect(status).toBe(0);
});

describeWithServers('a run over processes', () => {
  it('has the history of one process, can be listed and verified, and leaves no process behind', async () => {
    const result = await call('run', TOUR, '--mode', 'processes', '--json');
    const { history } = await golden(TOUR);
    expect([result.status, lastObject(result)]).toEqual([
      0,
      expect.objectContaining({ mode: 'processes', verdict: 'held', history }),
    ]);
    expect((await call('verify', 'last')).status).toBe(0);
    expect((await call('verify', 'last', '--redis')).status).toBe(0);
    const entries = existsSync('/proc') ? readdirSync('/proc') : [];
    const left = entries
      .filter((pid) => /^\d+$/.test(pid))
      .filter((pid) => {
        try {
          return (
            readFileSync(`/proc/${pid}/environ`, 'latin1').includes(`NETREEL_HOME=${home}\0`)
            && pid !== String(process.pid)
          );
        } catch {
          return false;
        }
      });
    expect(left).toEqual([]);
  });
});
