import { judgeReadBack, provenWritesOf } from '@netreel/checkers';
import { SECOND } from '@netreel/sim';
import { SERVER, type Seen, WebLab, answer } from '../testing.js';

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

/** Four visits with these requests, and their read-back. */
function visit(requests: object[], respond: (request: Seen) => string, more = {}) {
  const web = new WebLab(respond);
  const complete = (request: object) => ({ method: 'POST', url: '/api', headers: {}, ok: [], save: {}, ...request });
  const plan = {
    name: 'note',
    setup: [],
    login: [],
    secrets: [],
    hasCookies: true,
    requests: requests.map(complete),
    readBack: { forNs: 3 * SECOND, requests: [] },
    ...more,
  };
  const record = web.load('-r', '4/s', '-f', '1s', '--visit', JSON.stringify(plan), `http://${SERVER}/`).readBack!;
  return { record, proven: provenWritesOf(record).map(({ number }) => number), seen: web.seen };
}

it('a server that stops sending Location, as after an upgrade, has each write on every page that has one', () => {
  const notes: { id: number; title: string }[] = [];
  const { record } = visit([{ body: '$id' }], ({ method, target, text }) => {
    if (method === 'POST') {
      const id = notes.push({ id: notes.length + 1, title: text });
      return id <= 2 ? answer(201, '{}', `Location: /api/${id}`) : answer(201, '{}');
    }
    const found = target === '/api' ? notes : notes.find(({ id }) => target === `/api/${id}`);
    return found ? answer(200, JSON.stringify(found)) : answer(404);
  });
  const showing = record.pages.filter(({ readings }) => readings.some(({ count }) => count > 0));
  expect(showing.length).toBeGreaterThan(1);
  expect(showing.filter(({ readings }) => readings.some(({ count }) => count === 0))).toEqual([]);
});

describe('a marker counts as read back', () => {
  const SEARCH = [{ body: '$id' }, { method: 'GET', url: '/search?q=$id' }];
  const search = (stores: boolean) => {
    const notes: string[] = [];
    return ({ method, target, text }: Seen) => {
      if (method === 'POST') return answer(201, String(stores && notes.push(text)));
      const word = /q=(.*)/.exec(target)?.[1];
      return word ? answer(200, `Results for ${word}: ${notes.filter((each) => each === word).join()}`) : answer(404);
    };
  };

  it('on a page that has it more often than one that was never written', () => {
    expect(visit(SEARCH, search(true)).proven).toEqual([1, 2, 3, 4]);
  });

  it('not on a page that only repeats its request', () => {
    const { proven, record } = visit(SEARCH, search(false));
    expect([proven, judgeReadBack(record)?.kind]).toEqual([[], 'no final read']);
  });

  it('not if it comes from a cookie', () => {
    const { proven } = visit([{ body: '$id' }], ({ method, text, field }) => {
      const notes = field('cookie') ?? 'notes=';
      return method === 'POST' ? answer(201, '', `Set-Cookie: ${notes}|${text}; Path=/`) : answer(200, notes);
    });
    expect(proven).toEqual([]);
  });

  it('not if it is there by chance', () => {
    expect(visit([{ body: '$id' }], () => answer(200, 'Served by shop-note-1')).proven).toEqual([]);
  });
});

describe('a later POST of the visit', () => {
  const api = (isRead: (body: string) => boolean, show: (notes: string[], body: string) => unknown) => {
    const notes: string[] = [];
    return ({ method, text }: Seen) => {
      if (method === 'GET') return answer(404);
      if (isRead(text)) return answer(200, JSON.stringify(show(notes, text)));
      return answer(200, JSON.stringify({ number: notes.push(/note-\d+/.exec(text)?.[0] ?? '') }));
    };
  };

  it('is read again if it is a GraphQL query', () => {
    const save = { n: { part: 'body', name: '', place: { path: ['number'] } } };
    const requests = [
      { body: '{"query":"mutation { add(text: \\"$id\\") }"}', save },
      { body: '{"query":"{ note(n: $n) }"}' },
    ];
    const respond = api(
      (body) => !body.includes('mutation'),
      (notes, body) => ({ note: notes[Number(/\d+/.exec(body)) - 1] }),
    );
    expect(visit(requests, respond).proven).toEqual([1, 2, 3, 4]);
  });

  it('is read again if it lists earlier writes', () => {
    const respond = api(
      (body) => body === 'list',
      (notes) => notes,
    );
    expect(visit([{ body: 'add $id' }, { body: 'list' }], respond).proven).toEqual([1, 2, 3, 4]);
  });

  it('is not sent again if it may act', () => {
    const respond = api(
      (body) => body === 'pay',
      (notes) => notes.slice(-1),
    );
    const { proven, seen } = visit([{ body: 'add $id' }, { body: 'pay' }], respond);
    expect([proven, seen.filter(({ text }) => text === 'pay').length]).toEqual([[], 4]);
  });
});

it.each([
  ['is gone', answer(404), { status: 404, count: 0, traits: [] }],
  ['is replaced by a page', answer(200, '<h1>Not found</h1>'), { status: 200, count: 0, traits: [] }],
  ['is cut off', answer(200, 'Some'), { status: 200, count: 1, traits: [] }],
  ['is kept', answer(200, 'Some words'), { status: 200, count: 1, traits: ['uploaded'] }],
])('fetches an uploaded file that %s', (_, first, expected) => {
  const notes: string[] = [];
  const multipart = [
    { field: 'title', text: '$id' },
    { field: 'file', name: 'a.txt', text: 'Some words' },
  ];
  const { record, seen } = visit([{ multipart }], ({ method, target, text }) => {
    if (method === 'POST') return answer(303, '', `Location: /notes/${notes.push(/note-\d+/.exec(text)![0])}`);
    const [, kind, n] = target.split('/');
    if (kind === 'files') return n === 'b' ? first : answer(200, 'Some words');
    const links = ['/style.css', `/edit/${n}`, `/files/${'abcde'[Number(n)]}`].map((href) => `<a href=${href}>x</a>`);
    return answer(200, kind === 'notes' ? `<h1>${notes[Number(n) - 1]}</h1>${links.join('')}` : '<h1>Edit</h1>');
  });
  const { readings } = record.pages.find(({ path }) => path.startsWith('/files/'))!;
  const { status, count, content } = readings.find(({ write }) => write === 1)!;
  expect([readings.length, { status, count, traits: record.contents[content] }]).toEqual([4, expected]);
  expect(seen.map(({ target }) => target).filter((path) => /edit|style/.test(path))).toEqual(['/edit/1', '/edit/4']);
});
