import { SECOND } from '@netreel/sim';
import { DNS_PORT, decodeDns, encodeDns, parseIpv4 } from '@netreel/wire';
import { twoContainers } from '../testing.js';

const [A, B, NOBODY] = ['172.18.0.2', '172.18.0.3', '172.18.0.9'];
const VARIABLE = 'set $name app; proxy_pass http://$name:81;';
const RESOLVE = 'proxy_pass http://apps;';
const DOCKER = 'resolver 127.0.0.11;';

/** The name server gives its answers a TTL of 100 s. */
function proxy(pass: string, resolver: string, inUpstream = '') {
  const lab = twoContainers();
  let zone: readonly string[] = [];
  const socket = lab.kernel.sockets('a').udp();
  socket.bind(parseIpv4('127.0.0.11')!, DNS_PORT);
  socket.onReadable = () => {
    for (let datagram = socket.receive(); datagram !== undefined; datagram = socket.receive()) {
      if (zone[0] === 'silence') continue;
      const query = decodeDns(datagram.payload);
      if (!query.ok) throw new Error('no question');
      const { name, type } = query.packet.questions[0]!;
      const rcode = zone[0] === 'SERVFAIL' ? 'SERVFAIL' : zone.length === 0 ? 'NXDOMAIN' : 'NOERROR';
      const answers = (type === 'A' && rcode === 'NOERROR' ? zone : []).map(
        (address) => ({ type: 'A', name, ttlSeconds: 100, address: parseIpv4(address)! }) as const,
      );
      socket.sendTo(
        datagram.source,
        datagram.sourcePort,
        encodeDns({ ...query.packet, response: true, rcode, answers }),
      );
    }
  };
  lab.files.put(
    '/etc/nginx/nginx.conf',
    `http { ${resolver} upstream apps { ${inUpstream} server app:81 resolve; }
      server { listen 80; location / { ${pass} } } server { listen 81; return 200 a; } }`,
  );
  lab.files.put('/back.conf', 'http { server { listen 81; return 200 b; } }');
  lab.start('b', ['nginx', '-c', '/back.conf']);
  const { pid } = lab.start('a', ['nginx']);
  lab.pass(SECOND);
  const answerWith = (...addresses: string[]): string => {
    zone = addresses;
    return lab.run('a', ['curl', '-s', '127.0.0.1'], {}, 4).stdout.replace(/^[^]*<title>(\d+)[^]*$/, '$1');
  };
  return { lab, pid, answerWith };
}

describe.each([VARIABLE, RESOLVE])('%s', (pass) => {
  test.each([
    ['resolver 127.0.0.11 valid=30s;', 30],
    [DOCKER, 100],
  ])('with %s keeps an address for %d s', (resolver, seconds) => {
    const { lab, answerWith } = proxy(pass, resolver);
    const answers = [answerWith(A)];
    lab.pass((seconds - 15) * SECOND);
    answers.push(answerWith(B), answerWith());
    lab.pass(15 * SECOND);
    expect([...answers, answerWith(), answerWith(B)]).toEqual(['a', 'a', 'a', '502', 'b']);
  });

  test('takes turns among the addresses, and tries the next if one fails', () => {
    const { answerWith } = proxy(pass, DOCKER);
    expect(new Set([1, 2, 3, 4].map(() => answerWith(A, NOBODY, B)))).toEqual(new Set(['a', 'b']));
  });

  test('forgets it at a reload', () => {
    const { lab, pid, answerWith } = proxy(pass, DOCKER);
    answerWith(A);
    lab.processes.signal(pid, 'SIGHUP');
    lab.pass(SECOND);
    expect(answerWith(B)).toBe('b');
  });

  test('fails without a resolver', () => expect(proxy(pass, '').answerWith(A)).toBe('502'));

  test('does not read the hosts file', () => {
    const { lab, answerWith } = proxy(pass, DOCKER);
    lab.files.put('/etc/hosts', `${A} app\n`);
    expect([answerWith(), answerWith(B)]).toEqual(['502', 'b']);
  });
});

test.each([
  [VARIABLE, '502'],
  [RESOLVE, 'a'],
])('%s answers %s when the name server fails after the TTL', (pass, answer) => {
  const { lab, answerWith } = proxy(pass, DOCKER);
  answerWith(A);
  lab.pass(100 * SECOND);
  expect(answerWith('SERVFAIL')).toBe(answer);
});

test('an upstream may have its own resolver', () => expect(proxy(RESOLVE, '', DOCKER).answerWith(B)).toBe('b'));

test.each([
  ['resolver_timeout 2s;', '502'],
  ['', ''],
])('with %j, a silent name server gives %j within 4 s', (timeout, answer) => {
  expect(proxy(VARIABLE, DOCKER + timeout).answerWith('silence')).toBe(answer);
});
