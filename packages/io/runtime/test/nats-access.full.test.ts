// How a bus gets into NATS servers as people set them up, and what it says where it does not.

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type BusRefused, natsBus } from '../src/index.js';
import { until } from './bus-contract.js';
import { hasOpenssl, makeCertificates } from './certificates.js';
import { describeWith, testServer, type TestServer } from './servers-here.js';

const run = promisify(execFile);
const servers: TestServer[] = [];
const folder = mkdtempSync(join(tmpdir(), 'netreel-access-'));
afterAll(async () => {
  await Promise.all(servers.map((each) => each.end()));
  rmSync(folder, { recursive: true, force: true });
});

/** A server with these arguments; its URL with `who` in it. */
async function server(extraArguments: readonly string[]): Promise<(who: string, scheme?: string) => string> {
  const started = await testServer('nats', { extraArguments });
  servers.push(started);
  return (who, scheme = 'nats') => `${scheme}://${who}127.0.0.1:${started.server.port}`;
}

const refusal = (url: string): Promise<string> =>
  natsBus(url, { patienceMs: 300 }).then(
    async (bus) => {
      await bus.close();
      return 'let in';
    },
    ({ message }: Error) => message,
  );

describeWith('nats', 'a NATS server', () => {
  it('that wants a user and a password gets those of the address', async () => {
    const at = await server(['--user', 'ann', '--pass', 'p@ss/w%rd']);
    expect(await refusal(at('ann:p%40ss%2Fw%25rd@'))).toBe('let in');
    expect(await refusal(at('ann:p@ss/w%rd@'))).toBe('let in');
    const shown = at('');
    expect(await refusal(at('ann:secret@'))).toBe(
      `NATS at ${shown}: it rejects this user and password: check its configuration`,
    );
    expect(await refusal(shown)).toMatch(/it requires credentials: write nats:\/\/USER:PASSWORD@HOST:PORT/);
  });

  it('that wants a token gets the one of the address', async () => {
    const at = await server(['--auth', 't0ken']);
    expect(await refusal(at('t0ken@'))).toBe('let in');
    expect(await refusal(at('other@'))).toMatch(/it rejects this token/);
  });

  it('without TLS is not spoken to in clear text where TLS was asked for', async () => {
    const at = await server([]);
    expect(await refusal(at('', 'tls'))).toMatch(/^NATS at tls:\S+: it offers no TLS: write nats:/);
  });

  it('of several is found behind those that are away', async () => {
    const at = await server([]);
    expect(await refusal(`nats://127.0.0.1:1, ${at('')}`)).toBe('let in');
    expect(await refusal(`nats://127.0.0.1:1 127.0.0.1:2`)).toBe(
      'no answer from NATS at nats://127.0.0.1:1, nats://127.0.0.1:2: CONNECTION_REFUSED',
    );
  });

  it('that forbids the subjects of a run tells so, once a run speaks or listens', async () => {
    const settings = join(folder, 'nats.conf');
    writeFileSync(
      settings,
      'authorization { users = [ { user: ann, password: pass, permissions: '
        + '{ publish: "other.>", subscribe: "other.>" } } ] }\n',
    );
    const at = await server(['--config', settings]);
    const refused: BusRefused[] = [];
    const bus = await natsBus(at('ann:pass@'), { refused: (error) => refused.push(error) });
    bus.subscribe('netreel.r.control.a', () => undefined);
    await until(() => refused.length > 0);
    expect(refused[0]!.message).toMatch(/this user may not subscribe to netreel\.r\.control\.a: allow it to/);
    await bus.close();
  });

  it('carries messages that are larger than it takes, whole, and less than 4 KiB at a time not at all', async () => {
    const settings = join(folder, 'small.conf');
    writeFileSync(settings, 'max_payload: 8192\n');
    const small = await server(['--config', settings]);
    const bus = await natsBus(small(''));
    const heard: Uint8Array[] = [];
    bus.subscribe('a', (_, bytes) => heard.push(bytes));
    const sent = [1, 8_192, 8_193, 1_000_000].map((length) => Buffer.alloc(length, `${length} `));
    for (const bytes of sent) bus.publish('a', bytes);
    await until(() => heard.length === sent.length);
    heard.forEach((bytes, place) => expect(sent[place]!.equals(bytes)).toBe(true));
    await bus.close();
    writeFileSync(settings, 'max_payload: 1024\n');
    const tiny = await server(['--config', settings]);
    expect(await refusal(tiny(''))).toMatch(/limits messages to 1024 bytes: set its max_payload to 4096 or more/);
  });

  (hasOpenssl ? it : it.skip)(
    'with TLS is spoken to over TLS, by name and by address, whether it was asked for or not',
    async () => {
      const { authority, certificate, key } = makeCertificates(folder);
      const at = await server(['--tls', '--tlscert', certificate, '--tlskey', key]);
      expect(await refusal(at('', 'tls'))).toMatch(/not signed by a trusted CA: name the CA/);
      const dial = join(folder, 'dial.cjs');
      writeFileSync(
        dial,
        `const { natsBus } = require(${JSON.stringify(join(__dirname, '..', 'dist', 'index.js'))});
      Promise.all(process.argv.slice(2).map((url) => natsBus(url, { patienceMs: 300 }).then((bus) => bus.close())))
        .then(() => console.log('let in'), (error) => console.log(error.message));`,
      );
      const urls = [at('', 'tls'), at(''), at('', 'tls').replace('127.0.0.1', 'localhost')];
      const { stdout } = await run(process.execPath, [dial, ...urls], {
        env: { ...process.env, NODE_EXTRA_CA_CERTS: authority },
      });
      expect(stdout).toBe('let in\n');
    },
  );
});
