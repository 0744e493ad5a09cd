import { type Container, type Option, merged } from '../cluster.js';
import { redact } from './redact.js';

const redacted = (options: Option[], command: string[] = []): Container =>
  redact(
    merged([
      {
        containers: [
          { id: 'a', name: 'postgres', endpoints: [], entrypoint: [], options, command } as unknown as Container,
        ],
      },
    ]),
  ).containers[0]!;

it.each([
  ['DB_HOST=postgres'],
  ['WORKERS=4'],
  ['AUTH_ENABLED=true'],
  ['PEERS=10.0.0.1:53,postgres:53'],
  ['EMPTY='],
  ['DB_PASSWORD=postgres', 'DB_PASSWORD=hidden'],
  ['ACCOUNT=123456789', 'ACCOUNT=hidden'],
  ['URL=postgres://postgres:5432?password=a@10.1.2.3', 'URL=postgres://postgres:5432/hidden'],
  ['HTTP_PROXY=http://proxy:3128?password=a@sesame', 'HTTP_PROXY=hidden'],
  ['URL=postgres://joe:a@b/c@postgres:5432/shop?x=y', 'URL=postgres://hidden@postgres:5432/hidden'],
  ['HOOK=https://hooks.example/T0/B0', 'HOOK=hidden'],
  ['LOGIN=postgres:4711', 'LOGIN=hidden'],
  ['MIIEvQIBADANBgkq==', 'hidden=hidden'],
])('redacts the variable %s', (...[given, expected = given]) => {
  expect(redacted([['env', given!]]).options).toEqual([['env', expected]]);
});

it.each([
  ['redis-cli -a 1234 ping', 'redis-cli -a hidden ping'],
  ['mysqladmin -psesame --port=3306 --password=1234', 'mysqladmin hidden --port=3306 --password=hidden'],
  ['sesame --token --sesame', 'hidden --token hidden'],
  ['nc -l -p 9000', 'nc -l -p 9000'],
])('redacts the command %s', (given, expected) => {
  expect(redacted([], given.split(' ')).command.join(' ')).toBe(expected);
  expect(redacted([], ['sh', '-c', given]).command[2]).toBe(given === expected ? given : 'hidden');
});

it('hides the value of an option that no list names', () => {
  expect(redacted([['new-option', 'true']]).options).toEqual([['new-option', 'hidden']]);
});
