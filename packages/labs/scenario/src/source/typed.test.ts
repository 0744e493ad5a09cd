// Files as people type them: the right scenario, or a message in their words.

import type { CommandStep } from '@netreel/world';
import { readScenario } from '../read.js';

const HEAD = 'hosts: 2\nsteps:\n';
const read = (text: string) => readScenario('folder/my lab.yaml', text);

function complaint(text: string): string {
  try {
    read(text);
    return 'accepted';
  } catch (error) {
    return (error as Error).message.replaceAll('folder/my lab.yaml', 'F');
  }
}

const commands = (text: string): readonly string[] => read(text).steps.map((step) => (step as CommandStep).command);

describe('what is written as a number, a date or a flag stays as it is written where it becomes a text', () => {
  const words = [
    '3.10',
    '00701',
    '0x1F',
    '12345678901234567890',
    'yes',
    'on',
    'NO',
    '1e3',
    '2024-01-01',
    '0o17',
    '1_000',
    '.5',
    '+3',
    '~',
    'null',
    'True',
    '12:30:45',
    '1.0',
    '-0',
  ];

  it.each(words)('%s', (word) => {
    const { steps, files } = read(
      `hosts: 1\nvars: { v: ${word} }\nfiles: { f: ${word} }\nsteps:\n`
        + `  - host1: echo \${v} ${word}\n    title: ${word}\n    expect: { stdout: ${word} }\n`
        + `  - each: { e: [${word}] }\n    do: [{ host1: "echo \${e}" }]\n`,
    );
    const [first, second] = steps as readonly CommandStep[];
    // In a line `~` is kept from the shell, which would read it as a home folder.
    const shown = word.replace('~', '\\~');
    expect([first!.command, first!.title, first!.expect!.stdout!.source, second!.command, files]).toEqual([
      `echo ${shown} ${word}`,
      word,
      word,
      `echo ${shown}`,
      { f: word },
    ]);
  });

  it('and is a number where one is wanted', () => {
    expect(read('hosts: 0x2\nseed: 1_000\nsteps:\n  - repeat: 1e1\n    do: [{ wait: 1s }]\n')).toMatchObject({
      lab: { seed: 1000 },
      steps: { length: 10 },
    });
  });
});

describe('a scenario file', () => {
  it('is called like its file where it has no name', () => expect(read('hosts: 1').name).toBe('my lab'));

  it('may take over keys of another mapping', () => {
    expect(
      read(
        `${HEAD}  - &first { host1: echo a, within: 5s, title: one }\n  - { <<: *first, title: two }\n`
          + '  - { <<: [{ title: three }, *first] }\n',
      ).steps,
    ).toMatchObject([{ title: 'one' }, { title: 'two', command: 'echo a', withinNs: 5e9 }, { title: 'three' }]);
  });

  it('expects the same letter whether its accent is a part of it or stands beside it', () => {
    const { steps } = read(`${HEAD}  - host1: date\n    expect: { stdout: "Gr\u00f6\u00dfe" }\n`);
    const [step] = steps as readonly CommandStep[];
    expect(step!.expect!.stdout!.matches('die Gro\u0308\u00dfe')).toBe(true);
  });

  it('may leave keys empty, and have the commands true and false', () => {
    expect(commands('hosts: 1\nfiles:\nmeanwhile: ~\nsteps:\n  - host1: true\n  - host1: false\n')).toEqual([
      'true',
      'false',
    ]);
  });

  it('may be JSON, may begin with --- and end its lines as old Macs did', () => {
    expect(commands('{"hosts": 1, "steps": [{"host1": "date"}]}')).toEqual(['date']);
    expect(commands('---\rhosts: 1\rsteps:\r  - host1: date\r...\r')).toEqual(['date']);
  });

  it('may count ranges in several ways, and name hosts in a list', () => {
    expect(commands('hosts: [web, db]\nsteps:\n  - each: { a: 1..2, b: 3-4 }\n    do: [{ db: "${a}${b}" }]\n')).toEqual(
      ['13', '14', '23', '24'],
    );
  });
});

describe('a mistake is told in the words of the file', () => {
  const step = (text: string): string => `${HEAD}  - ${text}\n`;
  it.each([
    [
      'a tag',
      step('host1: ! grep x f'),
      'F:3:12: YAML reads ! as a tag, and it would be lost; put the text ' + "in quotes: '! grep x f'",
    ],
    ['another tag', step('host1: !docker ps'), "'!docker ps'"],
    [
      'a colon',
      step('host1: echo note: this'),
      'F:3:21: a colon followed by a space begins another value; put the '
        + "value in quotes: host1: 'echo note: this'",
    ],
    ['brackets', step('host1: [ -f /a ] && echo yes'), "put the value in quotes: host1: '[ -f /a ] && echo yes'"],
    ['a star', step('host1: *.txt'), 'F:3:12: no anchor &.txt is defined'],
    ['an apostrophe', step("host1: 'echo it's'"), "write host1: 'echo it''s'"],
    ['a comment within a command', step('host1: echo "issue #12 is open"'), 'for YAML a comment begins at " #"'],
    ['an escape', step('host1: "grep \\d f"'), "\\d is not a valid escape in double quotes; write host1: 'grep \\d f'"],
    ['a quote that nothing closes', step("host1: 'date"), "F:3:12: a text that began with ' lacks its closing quote"],
    ['a bracket that nothing closes', step('reachable: [a, b'), 'F:3:16: nothing closes this ['],
    ['a no-break space behind a colon', 'hosts:\u00a01\nsteps: []\n', 'F:1:7: found a no-break space (U+00A0)'],
    ['a no-break space in a command', step('host1: docker\u00a0ps'), 'this command contains a no-break space (U+00A0)'],
    ['a space that is missing', 'hosts:1\nsteps: []\n', 'F:1:7: a space is missing after the colon: hosts: 1'],
    ['a tab', 'hosts: 1\nsteps:\n\t- host1: date\n', 'F:3:1: a tab begins this line'],
    [
      'a key that stands twice',
      'hosts: 1\nhosts: 2\n',
      'F:2:1: the key hosts occurs twice in this mapping; the first one is in line 1',
    ],
    ['a missing key', 'name: x\n', 'F:1:1: hosts is missing'],
    ['steps as a mapping', 'hosts: 1\nsteps:\n  host1: date\n', 'F:3:3: steps are a list: put a dash before'],
    ['a command without a host', step('docker ps'), 'such as host1: docker ps, not "docker ps"'],
    ['a list of commands', step('host1: [date, date]'), 'F:3:12: expected a command line; each step has one'],
    ['a comma within a mapping', step('{ host1: echo a, b }'), 'a comma within { } begins another key, here "b"'],
    [
      'a mistyped option',
      step('{ host1: date, expct: { exit: 1 } }'),
      'unrecognized key: "expct"; did you mean expect?',
    ],
    ['a mistyped word', step('fualt: { loss: 1% }'), 'did you mean fault?'],
    ['an empty file', ' \n', 'F: this file is empty'],
    ['comments alone', '# x\n', 'F: this file is empty: it has comments only'],
    ['a list', '- host1: date\n', 'this file is a list: put steps: in front'],
    ['two documents', 'hosts: 1\n---\nhosts: 2\n', 'F:3:1: a second document begins here'],
  ])('%s', (_what, text, expected) => expect(complaint(text)).toContain(expected));

  it('together with all others, in the order of the file, without those that only follow', () => {
    expect(
      complaint(
        'seeed: 3\nhosts: 2\nsteps:\n  - host3: date\n  - wait: 10\n  - fault: { los: 1%, id: storm }\n'
          + '  - lift: storm\n',
      )
        .split('\n')
        .map((line) => line.slice(0, 30)),
    ).toEqual([
      'F:1:8: unrecognized key: "seee',
      'F:4:12: no host "host3" in thi',
      'F:5:11: 10 has no unit; write ',
      'F:6:19: unrecognized key: "los',
    ]);
  });
});

describe('what a file asks for is counted before it is done', () => {
  it.each([
    ['rounds', `${HEAD}  - repeat: 1000000000\n    do: [{ host1: date }]\n`, 'F:3:13: 1000000000 iterations are too'],
    [
      'loops within each other',
      `${HEAD}  - each: { a: 1 to 1000, b: 1 to 1000, c: 1 to 1000 }\n    do: [{ host1: date }]\n`,
      'iterations are too many',
    ],
    [
      'loops around each other',
      `${HEAD}  - repeat: 1000\n    do:\n      - repeat: 1000\n        do:\n          - repeat: 1000\n`
        + '            do: []\n',
      'iterations are too many',
    ],
    [
      'references to references',
      `${Array.from(
        { length: 40 },
        (_, place) => `a${place}: &a${place} [${place === 0 ? 'x' : `*a${place - 1}, *a${place - 1}`}]\n`,
      ).join('')}hosts: 1\n`,
      'aliases expand to more than 1000000 values',
    ],
    [
      'variables of variables',
      `hosts: 1\nvars:\n  v0: xxxxxxxxxx\n${Array.from(
        { length: 40 },
        (_, place) => `  v${place + 1}: "\${v${place}}\${v${place}}"\n`,
      ).join('')}`,
      'million characters',
    ],
    [
      'lists of lists',
      `hosts: 1\nvars:\n  v0: [x, x]\n${Array.from(
        { length: 40 },
        (_, place) => `  v${place + 1}: ["\${v${place}}", "\${v${place}}"]\n`,
      ).join('')}`,
      'expand to more than 2000000 values',
    ],
    ['brackets', `hosts: ${'['.repeat(10_000)}`, 'F:1:108: nested deeper than 100 levels'],
    [
      'requests',
      `${HEAD}  - workload: { name: w, from: host1, to: http://web/, rate: 999999/s, for: 100h }\n`,
      'a workload has 50000 at most',
    ],
    ['waits', `${HEAD}  - repeat: 10\n    do: [{ wait: 1000h }]\n`, 'the waits add up to more than 2400h'],
  ])('%s', (_what, text, expected) => expect(complaint(text)).toContain(expected));
});
