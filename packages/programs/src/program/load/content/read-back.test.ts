import { judgeReadBack } from '@netreel/checkers';
import { SECOND } from '@netreel/sim';
import { SERVER, WebLab, answer } from '../testing.js';

function readBack(page: (path: string, texts: string[]) => string | undefined) {
  const texts: string[] = [];
  const web = new WebLab(({ method, target: path, text }) =>
    method === 'POST' ? answer(201, String(texts.push(text))) : (page(path, texts) ?? answer(404)),
  );
  const requests = [{ method: 'POST', url: '/notes', body: '$id', headers: {}, ok: [], save: {} }];
  const visit = {
    name: 'note',
    setup: [],
    login: [],
    secrets: [],
    requests,
    readBack: { forNs: 3 * SECOND, requests: [] },
  };
  const record = web.load('--rate', '12/s', '--for', '1s', '--visit', JSON.stringify(visit), `http://${SERVER}/`);
  return { anomaly: judgeReadBack(record.readBack!), paths: web.seen.map(({ target }) => target) };
}

it('follows a list to its next page', () => {
  const { anomaly } = readBack(
    (path, texts) =>
      ({
        '/notes': answer(200, texts.slice(0, 5).join(), 'Link: </notes?page=2>; rel="next"'),
        '/notes?page=2': answer(200, texts.slice(5).join()),
      })[path],
  );
  expect(anomaly).toBeUndefined();
});

it.each([
  ['lost write', (texts: string[]) => texts.slice(1)],
  ['duplicated write', (texts: string[]) => [...texts, texts[3]]],
  ['no final read', () => []],
])('reports a %s', (kind, listOf) => {
  const { anomaly } = readBack((path, texts) => (path === '/notes' ? answer(200, listOf(texts).join()) : undefined));
  expect(anomaly?.kind).toBe(kind);
});

it('opens the page of each listed write, and no link that acts or leaves the site', () => {
  const linksOf = (text: string, index: number) =>
    [`/delete/${index}`, `http://${SERVER}:81/`, `/n/${index}`].map((href) => `<a href="${href}"><b>${text}</b></a>`);
  const { anomaly, paths } = readBack((path, texts) => {
    if (path === '/notes') return answer(200, texts.flatMap(linksOf).join());
    return path.startsWith('/n/') && path !== '/n/4' ? answer(200, texts[Number(path.slice(3))]) : undefined;
  });
  expect(anomaly?.detail).toMatch(/lacks 1 of 12 .*note-5/);
  expect(paths.filter((path) => path.includes('delete'))).toEqual([]);
});
