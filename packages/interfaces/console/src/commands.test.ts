import { allowedWords } from './commands.js';

describe('commands of the page', () => {
  it('act on a lab and touch no file of this machine', () => {
    for (const line of [
      'fault add --loss 10%',
      'docker host1 service scale web=3',
      'fork last --at=3s',
      'fault add --replay time,rtt\n0,5ms',
    ])
      expect(allowedWords(line.split(' '))).toEqual(line.split(' '));
    for (const words of [
      ['docker', 'host1', 'cp', 'web:/etc/passwd', '.'],
      ['docker', 'host1', 'build', '/'],
      ['rm', 'last'],
      ['export', 'last', '--reel', 'a.reel'],
      [],
      'fault add',
      [1],
      undefined,
      ['fork', '../a.reel'],
      ['fault', 'add', '--replay', 'notes.csv'],
      ['fault', 'add', '--replay=notes.csv\n'],
      ['likely', 'last', '--svg=a.svg'],
      ['diff', 'a', 'b', '--redis'],
      ['docker', '--name', 'rm', 'host1', 'cp'],
    ]) {
      expect(() => allowedWords(words)).toThrow(expect.objectContaining({ status: 400 }));
    }
  });

  it.each(['run a.yaml', 'events last', 'docker host1 service ls'])('are listed when %s is refused', (line) => {
    expect(() => allowedWords(line.split(' '))).toThrow(
      /; it runs only status, fault, .*, diff, docker HOST kill, .*, docker HOST service scale, /,
    );
  });

  it.each([
    ['likely last --svg=a.svg', /runs likely RUN, .* only the options --check, --moments, --futures, --json$/],
    ['diff a ../b.reel', /runs diff RUN RUN, where RUN is the name of a run, .* no option$/],
  ])('tell their form when %s is refused', (line, message) => {
    expect(() => allowedWords(line.split(' '))).toThrow(message);
  });
});
