import type { OutsideNews } from '@netreel/host';
import { hostInputs, outsideInputs, type programInputs } from '@netreel/host/records';
import { type LabSpec, type RecordOf, recordOf } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

const SECOND = 1_000_000_000;
const HOST1 = 0xc0a8_410b;

/** A lab and the real programs beside it: what they do is ordered, what they get is kept. */
class LabWithOutside extends TestLab {
  readonly news: OutsideNews[] = [];

  constructor(lab: LabSpec) {
    super(lab);
    this.maker.onOutside = (_, news) => {
      this.news.push(news);
    };
  }

  connect(connection: number, port: number, protocol = 'tcp'): void {
    this.order(
      'router',
      recordOf(outsideInputs, { type: 'OutsideConnected', connection, protocol, address: HOST1, port }),
    );
  }

  say(connection: number, text: string): void {
    this.order(
      'router',
      recordOf(outsideInputs, { type: 'OutsideSent', connection, payload: new TextEncoder().encode(text) }),
    );
    this.wait(SECOND);
  }

  heard(connection: number): string {
    return this.news
      .map((news) =>
        news.kind === 'data' && news.connection === connection ? new TextDecoder().decode(news.payload) : '',
      )
      .join('');
  }

  kinds(connection: number): string[] {
    return this.news.filter((news) => 'connection' in news && news.connection === connection).map(({ kind }) => kind);
  }

  typed(host: string, line: string): string {
    const result = this.command(host, line, 60 * SECOND);
    return result === undefined ? 'did not end' : result.stdout + result.stderr;
  }
}

const GET = 'GET / HTTP/1.1\r\nHost: lab\r\n\r\n';

describe('a published port', () => {
  const lab = new LabWithOutside(labOf(1, 1, false));

  it('is told of as it comes and goes, and when its host has lost its power', () => {
    lab.typed('host1', 'docker run -d --name web -p 8080:80 -p 127.0.0.1:53:53/udp --restart always nginx');
    lab.typed('host1', 'docker run -d --name other -p 9090:90 nginx');
    lab.typed('host1', 'docker rm -f other');
    lab.order(
      'host1',
      recordOf(hostInputs, {
        type: 'FaultOrdered',
        rule: {
          id: 'dark',
          from: ['host1'],
          to: [],
          traffic: {},
          effect: { kind: 'power-loss' },
          until: lab.now + SECOND,
        },
      }),
    );
    lab.wait(2 * SECOND);
    const ports = [
      { protocol: 'udp', address: 0x7f00_0001, port: 53 },
      { protocol: 'tcp', address: 0, port: 8080 },
    ];
    const other = [{ protocol: 'tcp', address: 0, port: 9090 }];
    expect(
      lab.news.map((news) =>
        'ports' in news ? { ...news, ports: [...news.ports].sort((a, b) => a.port - b.port) } : news,
      ),
    ).toEqual([
      { kind: 'published', ports },
      { kind: 'published', ports: other },
      { kind: 'withdrawn', ports: other },
      { kind: 'restarted' },
      { kind: 'published', ports },
    ]);
  });

  it('answers a real client, until either side has finished', () => {
    lab.connect(1, 8080);
    lab.say(1, GET);
    expect(lab.heard(1)).toMatch(/^HTTP\/1\.1 200 OK[^]*Welcome to nginx!/);
    lab.order('router', recordOf(outsideInputs, { type: 'OutsideClosed', connection: 1, reset: false }));
    lab.wait(SECOND);
    expect(lab.kinds(1).filter((kind) => kind !== 'data')).toEqual(['taken', 'ended']);
    expect(lab.typed('router', 'netstat -tn | grep -c ESTABLISHED')).toBe('0\n');
  });

  it('resets whom nobody answers', () => {
    lab.connect(2, 8081);
    lab.wait(SECOND);
    expect(lab.kinds(2)).toEqual(['reset']);
  });

  it('sends no more than a client reads', () => {
    lab.typed('host1', 'docker exec web dd if=/dev/zero of=/usr/share/nginx/html/index.html bs=1M count=2');
    lab.connect(3, 8080);
    lab.say(3, GET);
    lab.wait(10 * SECOND);
    expect(lab.heard(3).length).toBe(512 * 1024);
    lab.order('router', recordOf(outsideInputs, { type: 'OutsideRead', connection: 3, total: 100_000 }));
    lab.wait(10 * SECOND);
    expect(lab.heard(3).length).toBe(512 * 1024 + 100_000);
    lab.order('router', recordOf(outsideInputs, { type: 'OutsideClosed', connection: 3, reset: true }));
    lab.wait(SECOND);
    expect(lab.typed('host1', 'docker exec web netstat -tn | grep -c ESTABLISHED')).toBe('0\n');
  });
});

describe("a port of the user's machine", () => {
  const lab = new LabWithOutside({ ...labOf(1, 1, false), userPorts: [80, 5432] });

  it.each(['host.docker.internal', 'machine'])('is reached by containers at %s', (name) => {
    lab.news.length = 0;
    lab.typed(
      'host1',
      'docker run --rm --add-host machine:host-gateway busybox ' + `sh -c "echo hello | timeout 1 nc ${name} 5432"`,
    );
    const [connected] = lab.news;
    expect(connected).toMatchObject({ kind: 'connected', port: 5432 });
    expect(lab.heard((connected as { connection: number }).connection)).toBe('hello\n');
  });

  it('leaves the same port of hosts to what they publish, and others closed', () => {
    expect(lab.typed('host1', 'docker run -d --name db -p 5432:80 nginx')).toMatch(/^\w{64}\n$/);
    expect(lab.typed('router', 'wget -qO- http://192.168.65.11:5432')).toContain('Welcome to nginx!');
    expect(lab.typed('host1', 'docker run --rm busybox nc host.docker.internal 5433')).toContain('Connection refused');
    expect(lab.typed('host1', 'wget -qO- http://outside.lab')).toContain('192.168.65.11');
  });
});

describe("a program of the user's machine in a container", () => {
  const lab = new LabWithOutside({ ...labOf(1, 1, false), realPrograms: ['/opt/tools/psql'] });
  const program = (): number =>
    (lab.news.filter(({ kind }) => kind === 'program').pop() as { program: number }).program;
  const does = (input: RecordOf<typeof programInputs>): void => {
    lab.order('host1', input);
    lab.wait(SECOND);
  };

  it('is asked for with its words and variables, and writes and ends there', () => {
    lab.typed('host1', 'docker pull -q netreel/real');
    lab.typed('host1', 'docker run -d --name list -e PGHOST=db -w /data netreel/real psql -l');
    expect(lab.news.at(-2)).toMatchObject({
      kind: 'program',
      argv: ['psql', '-l'],
      cwd: '/data',
      env: expect.arrayContaining(['PGHOST=db']) as unknown,
      window: null,
    });
    does({ type: 'ProgramWrote', program: program(), stream: 'stderr', text: 'no server\n' });
    does({ type: 'ProgramEnded', program: program(), status: 2 });
    expect(lab.typed('host1', 'docker inspect -f {{.State.ExitCode}} list; docker logs list')).toBe('2\nno server\n');
  });

  it('hears what its container does', () => {
    lab.typed('host1', 'docker run -d --name two netreel/real sh -c "echo x | /opt/tools/psql"');
    const { length } = lab.news;
    lab.typed('host1', 'docker pause two; docker unpause two; docker rm -f two');
    expect(lab.news.slice(length).map(({ kind }) => kind)).toEqual(['paused', 'paused', 'left']);
    expect(
      lab.news.flatMap((news) => (news.kind === 'typed' && news.program === program() ? [news.text] : [])),
    ).toEqual(['x\n', null]);
  });

  it.each([
    ['createdb', '`netreel up --real createdb` starts a lab that may'],
    ['-v /a:/b psql', 'leave out bind /b'],
    ['--network host psql', 'cannot have the network of a simulated host'],
  ])('is refused: %s', (words, why) => {
    const [, options = '', command = ''] = /^((?:-\S+ \S+ )?)(.*)$/.exec(words) ?? [];
    expect(lab.typed('host1', `docker run ${options}netreel/real ${command}`)).toContain(why);
  });

  it('is refused in a lab that may run none', () => {
    const other = new LabWithOutside(labOf(1, 1, false));
    other.typed('host1', 'docker pull -q netreel/real');
    expect(other.typed('host1', 'docker run netreel/real psql')).toContain('`netreel up --real psql` starts a lab');
  });
});
