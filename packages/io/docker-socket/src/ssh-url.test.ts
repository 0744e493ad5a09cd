import { dialerOf } from './dial.js';
import { sshTargetOf } from './ssh-url.js';

it.each([
  ['ssh://prod', ['--', 'prod'], undefined],
  ['ssh://CORP%5Cops@Prod:2222', ['-l', 'CORP\\ops', '-p', '2222', '--', 'Prod'], undefined],
  ['ssh://me%40corp@prod//', ['-l', 'me@corp', '--', 'prod'], undefined],
  ['ssh://me@corp@prod:', ['-l', 'me@corp', '--', 'prod'], undefined],
  ['ssh://[fe80::1%25eth0]:22', ['-p', '22', '--', 'fe80::1%eth0'], undefined],
  ['ssh://prod/run/my%20engine/../docker.sock', ['--', 'prod'], '/run/my engine/../docker.sock'],
])('%s means what it means to docker', (url, destination, socket) => {
  const target = sshTargetOf(url)!;
  expect(target.words.slice(target.words.lastIndexOf('-o') + 2)).toEqual(destination);
  expect(target.socket).toBe(socket);
  expect(dialerOf(url, false).hostname).toBe(destination.at(-1));
});

it.each(['ssh://', 'ssh://prod?a=b', 'ssh://me#1@prod', 'ssh://-oProxyCommand=date', 'ssh://me:secret@prod'])(
  '%s is refused',
  (url) => expect(() => dialerOf(url, false)).toThrow(/URL/),
);
