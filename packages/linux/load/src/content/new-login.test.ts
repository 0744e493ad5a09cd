import { SECOND } from '@netreel/sim';
import { SERVER, WebLab, answer } from '../testing.js';

const post = (url: string) => ({ method: 'POST', url, body: '$id', headers: {}, ok: [], save: {} });

/** `later` answers each login after the first, by its number. The session `other` belongs to another user. */
function newLogin(later: (number: number) => string) {
  const notes: string[] = [];
  let logins = 0;
  const web = new WebLab(({ method, target, text, field }) => {
    if (target === '/login') return logins++ === 0 ? answer(200, '', 'Set-Cookie: user=own') : later(logins);
    if (field('cookie') === undefined) return answer(401);
    if (method === 'POST') return answer(201, String(notes.push(text)));
    return target === '/notes' ? answer(200, field('cookie') === 'user=own' ? notes.join() : '') : answer(404);
  });
  const visit = {
    name: 'note',
    setup: [],
    login: [post('/login')],
    secrets: [],
    hasCookies: true,
    requests: [post('/notes')],
    readBack: { forNs: SECOND, requests: [] },
    newLoginNs: SECOND,
  };
  const record = web.load('-r', '2/s', '-f', '1s', '--visit', JSON.stringify(visit), `http://${SERVER}/`);
  return [record.newLogin, logins];
}

const welcome = (user: string): string => answer(200, '', `Set-Cookie: user=${user}`);

it.each<[string, (number: number) => string, object, number]>([
  ['works', () => welcome('own'), {}, 2],
  ['fails once', (number) => (number === 2 ? answer(500) : welcome('own')), {}, 3],
  ['is refused', () => answer(401), { failure: 'HTTP 401 for POST /login' }, 4],
  ['is limited', () => answer(429), { failure: 'HTTP 429 for POST /login' }, 2],
  ['gives no session', () => answer(200), { failure: 'after its login, HTTP 401 for GET /notes' }, 4],
  ['leads to another account', () => welcome('other'), { lack: 'a page without the write for GET /notes' }, 2],
])('records a new login that %s', (...[, later, record, logins]) => {
  expect(newLogin(later)).toEqual([record, logins]);
});
