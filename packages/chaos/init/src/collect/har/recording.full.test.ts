import { ScenarioData, readHar, scenarioOf } from '@netreel/scenario';
import type { Endpoint } from '../../project/requests.js';
import { recordingOf } from './recording.js';

type Fields = Readonly<Record<string, string>>;

interface Parts {
  readonly sent?: Fields;
  readonly body?: string;
  readonly status?: number;
  readonly got?: Fields;
  readonly text?: string;
}

const FORM = { 'Content-Type': 'application/x-www-form-urlencoded' };
const JWT = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl';
const ENDPOINTS = [3000, 8080].map((port, index): Endpoint => ({
  service: `s${port}`,
  host: `host${index + 1}`,
  port: port + index,
  publishedPort: port,
  network: undefined,
  isHttp: true,
  healthPath: undefined,
}));

function entry(line: string, { sent = {}, body, status = 200, got = {}, text }: Parts = {}): object {
  const [method, url] = line.split(' ');
  const listed = (fields: Fields): object[] => Object.entries(fields).map(([name, value]) => ({ name, value }));
  const mimeType = text?.startsWith('{') ? 'application/json' : 'text/html';
  return {
    request: { method, url: new URL(url!, 'http://localhost:3000'), headers: listed(sent), postData: { text: body } },
    response: { status, headers: listed(got), content: { mimeType, text } },
  };
}

/** Throws unless a scenario takes the workload. */
function recorded(...entries: object[]) {
  const { guess } = recordingOf('a.har', readHar(JSON.stringify({ log: { entries } }), 'a.har'), ENDPOINTS, new Map());
  const recording = { ...guess, workload: guess.workloads[0]! };
  scenarioOf(
    new ScenarioData(
      { name: 'a', hosts: 2, steps: [{ workload: { ...recording.workload, for: '1s' } }] },
      Object.fromEntries([...recording.secrets].map(([name, value]) => [`secret:${name}`, value])),
    ),
  );
  return recording;
}

test("takes the project's own requests, each to its port", () => {
  const { workload, notes } = recorded(
    entry('GET /', { status: 304 }),
    entry('GET /app.js?v=1'),
    entry('GET /'),
    entry('GET /avatar', { got: { 'content-type': 'image/png' } }),
    entry('POST https://ads.example/track'),
    entry('GET /gone', { status: 404 }),
    entry('GET http://localhost:8080/items'),
    entry('GET /logout'),
  );
  expect(workload).toMatchObject({
    to: 'http://localhost:3000/',
    via: { 'localhost:3000': ['host1'], 'localhost:8080': ['host2:8081'] },
    requests: [{ http: 'GET /', ok: 200 }, { http: 'GET http://localhost:8080/items' }],
  });
  expect(notes[0]).toContain('Took 2 of the 8 requests in a.har (left out: 2 for static files;');
});

test.each([
  ['kept', { Authorization: `Bearer ${JWT}` }],
  ['removed', {}],
])('passes on a token and a new id, where the browser has %s Authorization', (_, sent) => {
  const { workload } = recorded(
    entry('POST /api/register', { body: '{"password":"s3cret"}' }),
    entry('POST /api/login', { body: '{"password":"s3cret"}', text: `{"token":"${JWT}","user":{"id":1}}` }),
    entry('POST /api/todos', {
      sent,
      body: '{"count":1,"big":12345678901234567890}',
      text: '{"owner":{"id":1},"id":1}',
    }),
    entry('GET /api/todos/1?page=1', { sent }),
  );
  expect(workload).toMatchObject({
    setup: [{ body: '{"password":"$HAR_PASSWORD"}' }],
    login: [{ save: { token: expect.any(String) } }],
    requests: [
      { body: '{"count":1,"big":12345678901234567890}', save: { saved_id: '.id' } },
      { http: 'GET /api/todos/$saved_id?page=1', headers: { authorization: 'Bearer $token' } },
    ],
  });
});

test.each([
  [undefined, 'field authenticity_token'],
  ['<meta name="csrf" content="a1b2&#43;c3d4e5">', 'field csrf'],
  ['<script>key="f00dfeed"; go({token: "a1b2+c3d4e5"})</script>', String.raw`/"; go\(\{token: "([\w+/=.:|~-]+)/`],
])('finds the token of a form whose page is %s', (text, place) => {
  const { workload, secrets } = recorded(
    entry('GET /new', text === undefined ? {} : { text }),
    entry('POST /posts', {
      sent: FORM,
      body: 'authenticity_token=a1b2%2Bc3d4e5',
      status: 302,
      got: { Location: '/posts/7' },
    }),
    entry('GET /posts/7'),
    entry('GET /posts/7/edit'),
  );
  const [page, , shown, edited] = workload['requests'] as { http: string; save: Fields }[];
  expect([Object.values(page!.save), shown!.http, edited!.http, secrets.size]).toEqual([
    [place],
    'GET $location',
    'GET /posts/$posts_id/edit',
    0,
  ]);
});

test("finds the nonce and the draft of WordPress's editor, whose page Chrome has not saved", () => {
  expect(
    recorded(
      entry('GET /wp-admin/post-new.php'),
      entry('POST /?rest_route=%2Fwp%2Fv2%2Fposts%2F5', { sent: { 'X-WP-Nonce': '88e19fa772' }, body: '{"id":5}' }),
    ).workload,
  ).toMatchObject({
    requests: [
      { save: { post_id: 'field post_ID' } },
      {
        body: '{"id":$post_id}',
        http: 'POST /?rest_route=%2Fwp%2Fv2%2Fposts%2F$post_id',
        headers: { 'x-wp-nonce': '$wp_nonce' },
      },
    ],
  });
});

test.each<[string, Parts]>([
  ['GET http://ann:hunter@localhost:3000/?api_key=hunter', {}],
  ['GET /reset/hunter0123456789abcdef0123', {}],
  ['GET /?next=%2Fa%3Ftoken%3Dhunter', {}],
  ['GET /a;jsessionid=hunter', {}],
  ['POST /', { sent: { 'Cookie': 's=hunter', 'Referer': 'http://a/?t=hunter', 'X-Shop': 'hunter123456' } }],
  ['GET /', { sent: { 'Authorization': 'Basic hunter', 'X-Key': 'hunter' } }],
  ['POST /', { sent: FORM, body: 'user%5Bpassword%5D=hunter&a=1&a=2' }],
  ['POST /', { sent: FORM, body: 'pwd=hunter&again=hunter' }],
  ['POST /', { body: '{"a":[{"clientSecret":"hunter \\"two\\""}],"note":"it is hunter \\"two\\"!"}' }],
  ['POST /', { body: '{"password":{"first":"hunter"}}' }],
  ['POST /', { body: '[{"name":"password","value":"hunter"}]' }],
  ['POST /', { body: '{"query":"mutation { login(password: \\"hunter\\") }"}' }],
  ['POST /', { body: '<login><Password>hunter</Password></login>' }],
  [
    'POST /',
    {
      sent: { 'Content-Type': 'multipart/form-data; boundary=b' },
      body: '--b\r\nContent-Disposition: form-data; name="pwd"\r\n\r\nhunter\r\n--b--\r\n',
    },
  ],
])('keeps the secret of %s %j out of the workload', (line, parts) => {
  const { workload, notes } = recorded(entry(line, parts));
  expect(JSON.stringify([workload, notes])).not.toContain('hunter');
});

test('takes a hundred requests of thousands, and refuses a file without any', () => {
  expect(recorded(...Array.from({ length: 3000 }, (_, index) => entry(`GET /${index}`))).notes[0]).toContain(
    '2900 beyond the limit of 100',
  );
  expect(() => recorded(entry('GET /a.css'))).toThrow('none of its 1 requests can be repeated (left out: 1 for static');
});

test.each<[string, Parts]>([
  ['<input type=PASSWORD name="geheim">', { sent: FORM, body: 'who=ann&geheim=hunter' }],
  ['<input data-on="a->b" type="password" id="geheim">', { body: '{"who":"ann","geheim":"hunter"}' }],
  ['<input autocomplete="current-password" name="geheim">', { body: '<who>ann</who><geheim>hunter</geheim>' }],
])('knows a password and its login by %s', (text, parts) => {
  const { workload, secrets } = recorded(
    entry('GET /', { status: 401, text }),
    entry('POST /', parts),
    entry('GET /mail'),
  );
  expect([...secrets]).toEqual([['HAR_PASSWORD', 'hunter']]);
  expect(JSON.stringify(workload['login'])).toMatch(/ann.*HAR_PASSWORD/);
});

test('takes a token from the form that was sent', () => {
  const text = ['/search', '/posts/7', '/posts/7']
    .map((action, index) => `<form action="${action}"><input name="csrf" value="t0ken${index}"></form>`)
    .join('');
  expect(
    recorded(
      entry('POST /posts', { text: '{"id":7}' }),
      entry('GET /all', { text }),
      entry('POST /posts/7', { sent: FORM, body: 'csrf=t0ken2' }),
    ).workload['requests'],
  ).toMatchObject([{}, { save: { csrf: 'field csrf in /posts/$saved_id number 2' } }, { form: { csrf: '$csrf' } }]);
});

test.each<[Parts, object]>([
  [{ sent: { Authorization: `Token token="${JWT}"` } }, { headers: { authorization: 'Token token="${jwt}"' } }],
  [{ sent: { Authorization: `App hunter:${JWT}` } }, { headers: { authorization: '${HAR_AUTHORIZATION}${jwt}' } }],
  [{ body: `{"query":"{ me(token: \\"${JWT}\\") }"}` }, { body: '{"query":"{ me(token: \\"${jwt}\\") }"}' }],
  [{ sent: { Cookie: `sid=a1b2c3d4e5; _ga=GA1.2.34567; me=${JWT}` } }, { headers: { cookie: 'me=$jwt' } }],
  [{ sent: { Cookie: `me=Bearer%20${JWT}` } }, { headers: { cookie: 'me=Bearer%20${jwt}' } }],
])('passes on a token within %j', (parts, request) => {
  const first = entry('POST /start', { text: `{"jwt":"${JWT}"}`, got: { 'Set-Cookie': 'sid=a1b2c3d4e5' } });
  expect(recorded(first, entry('POST /next', parts)).workload['requests']).toMatchObject([
    { save: { jwt: '.jwt' } },
    request,
  ]);
});

test('puts $id in place of the typed text that comes back, and of no choice or address', () => {
  const body = 'state=Not+done+yet&mail=ann%40example.com&tag=home&title=Milk';
  const { workload } = recorded(
    entry('GET /', { text: '<option>Not done yet</option>' }),
    entry('POST /notes', { sent: FORM, body }),
    entry('GET /notes?q=Milk', { text: 'Milk: Not done yet, ann@example.com' }),
  );
  const form = { state: 'Not done yet', mail: 'ann@example.com', tag: 'home' };
  expect(workload['requests']).toMatchObject([{}, { form: { ...form, title: '$id' } }, { http: 'GET /notes?q=$id' }]);
});

test("a user's name stays, even if it is the password too", () => {
  const { workload } = recorded(
    entry('POST /login', { sent: FORM, body: 'username=admin&password=admin' }),
    entry('GET /'),
  );
  expect(JSON.stringify(workload)).toContain('"username":"admin","password":"$HAR_PASSWORD"');
});

test("names the project's writes whose bodies the file lacks", () => {
  const sent = { 'Content-Length': '60' };
  const entries = [entry('GET /'), entry('PUT /notes', { sent }), entry('POST https://other.example/log', { sent })];
  const { notes } = recordingOf('a.har', readHar(JSON.stringify({ log: { entries } }), 'a.har'), ENDPOINTS, new Map());
  expect(notes).toEqual([expect.stringMatching(/^PUT \/notes is left out, .* missing/)]);
});
