import { formatTarget, readTarget } from './target.js';

it.each([
  ['db:5432', 'db:5432'],
  [' db:5432/TCP\r', 'db:5432'],
  ['[fd00::2]:53/udp', '[fd00::2]:53/udp'],
  ['fd00::2', 'fd00::2'],
  ['my_db.back', 'my_db.back'],
  ['https://example.org/a:1?b=@c', 'example.org:443'],
  ['postgres://app:p@ss@db/shop', 'db:5432'],
  ['postgresql+psycopg://db:6432/shop', 'db:6432'],
  ['jdbc:mysql://db/shop', 'db:3306'],
  ['postgres://app:p@ss/word@db/shop', 'db:5432'],
  ['postgres://db:5433?password=a@b', 'db:5433'],
  ['jdbc:sqlserver://db:1433;password=a@b', 'db:1433'],
  ['udp://logs:514', 'logs:514/udp'],
])('%j is %s', (text, expected) => {
  const target = readTarget(text);
  expect(typeof target === 'string' ? `refused: ${target}` : formatTarget(target)).toBe(expected);
});

it.each([
  ['', 'expected NAME:PORT'],
  ['db:http', 'expected NAME:PORT'],
  ['db:0', 'from 1 to 65535'],
  ['db:70000', 'from 1 to 65535'],
  ['db/udp', 'needs a port'],
  ['grpc://user:secret@api', 'grpc:// has no usual port'],
  ['postgres://app:a@secret?b=c@db', 'ambiguous'],
  ['mongodb+srv://db', 'no usual port'],
  ['a'.repeat(3000), 'longer than 2048'],
])('%j is refused', (text, reason) => {
  expect(readTarget(text)).toEqual(expect.stringContaining(reason));
  expect(readTarget(text)).not.toContain('secret');
});
