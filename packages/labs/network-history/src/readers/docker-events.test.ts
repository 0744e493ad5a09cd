import { SECOND } from '@netreel/sim';
import { readHistoryText } from '../read.js';

const BEGIN_MS = Date.parse('2026-03-03T14:00:00Z');
type Event = readonly [second: number, action: string, id: string, attributes: Record<string, string>, type?: string];

const plain = ([second, action, id, attributes, type = 'container']: Event): string => {
  const list = Object.entries(attributes).map(([name, value]) => `${name}=${value}`);
  const date = new Date(BEGIN_MS + second * 1000).toISOString().replace('Z', '000000+00:00');
  return `${date} ${type} ${action} ${id} (${list.join(', ')})`;
};
const json = ([second, Action, ID, Attributes, Type = 'container']: Event): string =>
  JSON.stringify({
    Type,
    Action,
    Actor: { ID, Attributes },
    time: BEGIN_MS / 1000 + second,
    timeNano: (BEGIN_MS + second * 1000) * 1e6,
  });

/** Each step is `SECOND ACTION ID`, and a signal or an exit status. */
const steps = (attributes: Record<string, string>, text: string): Event[] =>
  text.split(', ').map((step) => {
    const [second, action, id, number] = step.split(' ') as [string, string, string, string?];
    return [
      Number(second),
      action,
      id,
      { ...attributes, ...(number && { [action === 'kill' ? 'signal' : 'exitCode']: number }) },
    ];
  });
const WEB = { name: 'web', token: 'secret' };
const compose = (number: number) => ({
  'name': `shop-web-${number}`,
  'com.docker.compose.service': 'web',
  'com.docker.compose.container-number': `${number}`,
});
const TASK = { 'name': 'web.2.x', 'com.docker.swarm.service.name': 'web', 'com.docker.swarm.task.name': 'web.2.x' };
const OTHER = steps({ name: 'db' }, '0 pause d, 100 unpause d');

describe.each([plain, json])('docker events as %p', (write) => {
  const read = (events: Event[]) =>
    readHistoryText(
      [...events, ...OTHER]
        .sort(([a], [b]) => a - b)
        .map(write)
        .join('\n'),
    );

  it.each([
    ['a crash', steps(WEB, '5 oom a, 5 die a 137, 9 start a'), ['web killed 5 9']],
    ['a kill', steps(WEB, '5 kill a 9, 5 die a 137'), ['web killed 5 101']],
    [
      'a slow stop',
      steps(WEB, '1 kill a 15, 11 kill a 9, 11 stop a, 11 die a 137, 12 start a, 12 restart a'),
      ['web stopped 11 12'],
    ],
    ['a reload, and the end of a child', steps(WEB, '5 kill a 1, 6 oom a, 7 exec_die a 1'), []],
    [
      'labels and commands of several lines',
      [
        ...steps({ about: 'A (short)\n\n{ text :)\n', name: 'web', z: '1, name=other' }, '5 die a 1, 9 start a'),
        [7, 'exec_die: sh -c a\n{\n b (c)\n}\n', 'f'.repeat(64), { name: 'db' }] as const,
      ],
      ['web killed 5 9'],
    ],
    ['a check just before its start', steps(WEB, '1 die a 1, 8 exec_start a, 9 start a'), ['web killed 1 8']],
    ['a job', steps(WEB, '1 start a, 3 die a 0, 60 start a, 62 die a 0'), []],
    [
      'a failing job with --rm',
      steps(WEB, '1 start a, 3 die a 1, 3 destroy a, 60 start b, 62 die b 1, 62 destroy b'),
      [],
    ],
    ['a removal', steps(WEB, '1 kill a 15, 2 die a 0, 3 destroy a'), []],
    ['a redeploy', steps(compose(1), '1 kill a 15, 2 die a 0, 3 destroy a, 6 start b, 7 stop a'), ['web stopped 2 6']],
    ['a replica', steps(compose(2), '2 die a 1, 6 start a'), ['web.2 killed 2 6']],
    ['a replaced task', steps(TASK, '2 die a 1, 7 start b, 9 destroy a'), ['web.2 killed 2 7']],
    ['a task that starts first', steps(TASK, '2 start b, 3 kill a 15, 4 die a 0'), []],
    ['a task that moves', steps(TASK, '2 die a 1'), []],
    [
      'a node',
      ['down', 'ready'].map((state, n): Event => [
        4 + n,
        'update',
        'n',
        { 'name': 'host2', 'state.new': state },
        'node',
      ]),
      ['host2 killed 4 5'],
    ],
  ])('has the downtimes of %s', (_, events, expected) => {
    const history = read(events);
    const downtimes = history.downtimes.map(
      ({ host, container, state, fromNs, untilNs }) =>
        `${host}${container} ${state} ${fromNs / SECOND} ${untilNs / SECOND}`,
    );
    expect([history.beganAtMs, downtimes]).toEqual([BEGIN_MS, ['db paused 0 100', ...expected]]);
    expect(history.caveats).toEqual([]);
    expect(JSON.stringify(history)).not.toContain('secret');
  });

  it('bears a last line that is cut off', () => {
    const text = [...OTHER, ...steps(WEB, '200 die a 1')].map(write).join('\n');
    expect(readHistoryText(text.slice(0, -9))).toMatchObject({
      downtimes: [{ container: 'db' }],
      caveats: [expect.stringContaining('1 of 3 lines that was not understood (line 3')],
    });
  });

  it.each([
    ['an exec', steps(WEB, '5 die a 1, 20 exec_start a, 50 die a 1, 60 start a'), [5, 20, 50, 60]],
    [
      'a second end',
      [...steps(WEB, '5 die a 1'), ...steps({ execDuration: '30', ...WEB }, '50 die a 1, 60 start a')],
      [5, 20, 50, 60],
    ],
    ['a second start', steps(WEB, '5 start a, 60 start a'), []],
  ])('takes %s for a sign that an event is missing', (_, events, seconds) => {
    const { downtimes, caveats } = read(events);
    expect(downtimes.slice(1).flatMap(({ fromNs, untilNs }) => [fromNs / SECOND, untilNs / SECOND])).toEqual(seconds);
    expect(caveats).toEqual([
      expect.stringContaining("lacks 1 event of a container's start or end (first before line 3"),
    ]);
  });

  it('reads the events of a later command once, and counts what lies between', () => {
    const lines = [...OTHER, ...steps(WEB, '200 die a 1, 205 start a')].map(write);
    expect(readHistoryText([...lines, 'unexpected EOF', ...lines].join('\n'))).toMatchObject({
      downtimes: [{ container: 'db' }, { container: 'web', untilNs: 205 * SECOND }],
      caveats: [expect.stringContaining('1 of 9 lines that was not understood (line 5')],
    });
  });

  it('bears the no-break spaces of a paste', () => {
    const text = OTHER.map(write).join('\n');
    expect(readHistoryText(text.replace(/ (?=unpause)|(?<="unpause",)/, '\u00a0'))).toEqual(readHistoryText(text));
  });

  it('is refused if nothing goes down', () => {
    expect(() => readHistoryText(steps(WEB, '1 start a, 2 die a 0').map(write).join('\n'))).toThrow(
      /1 container that finished/,
    );
  });
});

it('reads the event that follows a torn one in its line', () => {
  const [pause, unpause] = OTHER.map(plain) as [string, string];
  expect(readHistoryText([pause, pause.slice(0, -9) + unpause].join('\n'))).toMatchObject({
    downtimes: [{ untilNs: 100 * SECOND }],
    caveats: [expect.stringContaining('line 2: it is cut off')],
  });
});

it('reads events that jq has indented', () => {
  const events = OTHER.map((event): unknown => JSON.parse(json(event)));
  for (const text of [events.map((each) => JSON.stringify(each, null, 2)).join('\n'), JSON.stringify(events, null, 2)])
    expect(readHistoryText(text)).toMatchObject({ downtimes: [{ untilNs: 100 * SECOND }], caveats: [] });
});
