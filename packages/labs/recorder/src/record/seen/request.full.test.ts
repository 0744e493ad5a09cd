import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { requestOnce } from './request.js';
import { targetsOf } from './targets.js';

const SERVER = [{ address: '127.0.0.1', family: 4 }];
const SELF_SIGNED = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.test -keyout - -out -';

it('goes past an untrusted certificate only for a found site, whose name it sends', async () => {
  const pem = execFileSync('openssl', SELF_SIGNED.split(' '), { stdio: 'pipe' });
  const names: unknown[] = [];
  const server = createServer({ key: pem, cert: pem }, ({ socket }, answer) => {
    names.push(Reflect.get(socket, 'servername'));
    answer.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [target] = targetsOf([`https://shop.test:${(server.address() as AddressInfo).port}`]);
  const replies = await Promise.all(
    [false, true].map((isFound) => requestOnce({ ...target!, via: '127.0.0.1', isFound }, SERVER, Date.now)),
  ).finally(() => server.close());
  expect(replies).toMatchObject([
    { kind: 'untrusted', code: 'DEPTH_ZERO_SELF_SIGNED_CERT' },
    { kind: 'answered', status: 200, distrust: 'DEPTH_ZERO_SELF_SIGNED_CERT' },
  ]);
  expect(names).toEqual(['shop.test']);
});
