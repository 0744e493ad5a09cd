import { authorityCertificate } from '../../../packages/labs/scenario/src/certificate/authority.js';
import { SideBySide } from './side-by-side.js';

let side: SideBySide;
beforeAll(async () => {
  side = await SideBySide.start();
});
afterAll(() => side.end());

describe('a program in a container', () => {
  const programs = [
    'tls.cjs',
    'http2.cjs',
    'http2-secure.cjs',
    'crypto.cjs',
    'context.cjs',
    'duplex.cjs',
    'onread.cjs',
    'threads.cjs',
    'cluster.cjs',
    'cluster.cjs shared',
    'dates.cjs',
    'everyday.cjs',
    'quirks.cjs',
    'modern.mjs',
    'hello.cjs',
    'deflate.cjs',
    'sockets.cjs',
    'resolver.cjs',
    'http2-endings.cjs',
    'lifetime.cjs',
    'additions.cjs',
  ];
  it.each(programs)('prints what real Node.js prints: %s', async (program) => {
    const [real, simulated] = await Promise.all([side.real(program), side.simulated(program)]);
    expect(simulated).toBe(real);
    expect(real.split('\n').length).toBeGreaterThan(2);
  });

  it('trusts the authority of labs, and a certificate as long as it holds at the time of the lab', async () => {
    expect(await side.run('cat /etc/ssl/certs/ca-certificates.crt')).toBe(authorityCertificate());
    const [host] = side.lab.hosts;
    await host!.run('docker network create shop');
    await side.serve('web', 'serving.cjs local', '--network shop');
    await side.serve('short', 'serving.cjs short', '--network shop');
    expect(await side.simulated('trusting.cjs https://web', '--network shop')).toBe('ERR_TLS_CERT_ALTNAME_INVALID\n');
    expect(await side.simulated('trusting.cjs https://short', '--network shop')).toBe('hello\n');
    await side.lab.wait('1h');
    expect(await side.simulated('trusting.cjs https://short', '--network shop')).toBe('CERT_HAS_EXPIRED\n');
  });

  it('cannot end the lab by calls that native TLS does not expect', async () => {
    expect(await side.simulated('misuse.cjs')).toBe('true true\n');
  });

  it('gets errors, and breaks no assertion, with numbers and addresses that make no sense', async () => {
    expect(await side.simulated('extremes.cjs')).toBe('done\n');
  });

  it('needs the permission to broadcast', async () => {
    const code = `const socket = dgram.createSocket('udp4');
      const send = (next) => socket.send('a', 9, '255.255.255.255', (error) => { console.log(error?.code); next(); });
      send(() => { socket.setBroadcast(true); send(() => socket.close()); })`;
    expect(await side.run(`node -e "${code}"`)).toBe('EACCES\nundefined\n');
  });

  it('writes the keys of its connections where SSLKEYLOGFILE says', async () => {
    const command = `sh -c "cd /programs; node serving.cjs local & sleep 1
      node trusting.cjs https://localhost > /dev/null; head -n 5 /tmp/keys"`;
    const lines = (await side.run(command, '-e SSLKEYLOGFILE=/tmp/keys')).trim().split('\n');
    expect(lines).toHaveLength(5);
    for (const line of lines) expect(line).toMatch(/^[A-Z_0-9]+ [0-9a-f]{64} [0-9a-f]{64,96}$/);
  });
});

describe('what a program draws', () => {
  const keysOf = async (seed: number): Promise<string> => {
    const own = await SideBySide.start(seed);
    try {
      return await own.simulated('keys.cjs');
    } finally {
      await own.end();
    }
  };

  it('follows from the seed', async () => {
    const [first, again, other] = [await keysOf(1), await keysOf(1), await keysOf(2)];
    expect(again).toBe(first);
    const lines = first.split('\n').slice(0, -1);
    expect(lines.length).toBeGreaterThan(18);
    expect(lines.filter((line) => other.includes(line))).toEqual([]);
    expect(first).not.toContain('Error');
  });
});
