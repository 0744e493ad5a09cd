import { splitUrl } from './url-parts.js';
import { maskUrlPasswords } from './url-passwords.js';

const SIGNS = [...'@/?#:&,;', ''];
const PASSWORDS = ['qq', '4711'].flatMap((start) =>
  SIGNS.flatMap((first) => SIGNS.map((second) => `${start}${first}xx${second}zz`)),
);

describe.each(['db', 'db:5432', 'a:1,b:2/shop', '[fd00::2]:1/shop', '$target/shop'])('at %s', (place) => {
  it.each([
    [(password: string) => `app:${password}`, () => ''],
    [(password: string) => `app@corp:${password}`, () => '?ssl=false'],
    [() => undefined, (password: string) => `?password=${password}`],
    [() => undefined, (password: string) => `?user=app@corp&password=${password}&ssl=false`],
    [() => undefined, (password: string) => `;user=app;Password=${password}`],
    [(password: string) => `app:${password}`, (password: string) => `?sslpassword=${password}`],
  ])('finds and masks any password in form %#', (loginWith, queryWith) => {
    const written = (password: string): string =>
      `${loginWith(password)?.concat('@') ?? ''}${place}${queryWith(password)}`;
    expect(PASSWORDS.map((password) => splitUrl(written(password)))).toEqual(
      PASSWORDS.map((password) => ({
        login: loginWith(password),
        place,
        query: queryWith(password),
        isAmbiguous: false,
      })),
    );
    const masked = new Set(PASSWORDS.map((password) => maskUrlPasswords(`no postgres://${written(password)} here`)));
    expect([...masked]).toEqual([`no postgres://${written('***')} here`]);
  });
});

it.each([
  ['app:p?a=b@db', 'db', false],
  ['app:p?a=b&c=d@db', 'db', false],
  ['db?flag&password=a@b', 'db', false],
  ['db/shop?name=a@b', 'db/shop', false],
  ['db:5432/shop?name=a@b', 'b', true],
  ['app:x@y?a=b@db', 'db', true],
])('splits %s', (text, place, isAmbiguous) => {
  expect(splitUrl(text)).toMatchObject({ place, isAmbiguous });
});

it.each([
  'http://web:80/users/@me http://web:$port/a@b',
  'docker://registry:5000/app@sha256:12',
  '{"url":"redis://cache:6379/0","to":"a@b"}',
  'postgres://db:5432/shop?user=app@corp',
])('masks nothing in %s', (text) => {
  expect(maskUrlPasswords(text)).toBe(text);
});
