import { SERVER, WebLab, answer } from '../testing.js';
import { quoteOf } from './quotes.js';

it.each([
  ['<title>Error</title>No <style>p {}</style><b>folder</b>\n/app/wiki &amp; more', 'Error No folder /app/wiki & more'],
  ['{\n  "error": "no such table"\n}', '{"error":"no such table"}'],
  ['cannot reach postgres://app:sesame@db/shop', 'cannot reach postgres://app:***@db/shop'],
  ['cannot reach postgres://db:5432?password=open@sesame', 'cannot reach postgres://db:5432?password=***'],
  ['DB_PASSWORD=sesame host=db', 'DB_PASSWORD=*** host=db'],
  ['{"secret": "open sesame"}', '{"secret":***}'],
  ['Authorization: Bearer sesame', 'Authorization: ***'],
  ['bad signature 9f86d081884c7d659a2feaa0c55ad015', 'bad signature ***'],
  ['\x1b[2Jcleared', '[2Jcleared'],
  ['PNG\0\0', ''],
  ['word '.repeat(100), `${'word '.repeat(40)}…`],
])('quotes %j', (body, quote) => {
  expect(quoteOf(body)).toBe(quote);
});

it('a workload quotes its last response, and only if it is asked to', () => {
  let count = 0;
  const web = new WebLab(() => (++count === 1 ? answer(200, 'Welcome') : answer(500, '<h1>No such table</h1>')));
  const words = ['--rate', '2/s', '--for', '1s', `http://${SERVER}/notes`];
  expect(web.load('--quote', ...words).quotes).toEqual([
    { request: 'GET /notes', text: 'No such table', failure: 'HTTP 500' },
  ]);
  expect(web.load(...words)).not.toHaveProperty('quotes');
});
