import { Browser } from './browser.js';
import { MADE_UP, credentialsOf } from './credentials.js';
import { accountFiller, asksOnlyForDatabase, contentFiller } from './field-values.js';
import { fileFiller } from './file-values.js';
import { submission } from './form.js';
import { Frontier } from './frontier.js';
import { CREATES, pageOf } from './page.js';

const page = (text: string) =>
  pageOf({ resolve: (reference, base) => new URL(reference, base) }, {
    request: { url: new URL('http://site/a/b?c') },
    response: { mediaType: 'text/html', body: { text } },
  } as never);
const sent = (controls: string, fill = contentFiller('T')) =>
  submission(page(`<form method=post id=f>${controls}</form>`).forms[0]!, fill).body;
const credentials = (environment: object) =>
  credentialsOf([{ name: 'one', settings: { environment } }] as never, [], undefined);

test('each text field gets a marker of its own, unless it may be a key', () => {
  const controls = '<input name=title><textarea name=body></textarea><input name=slug><input name=note>';
  expect(sent(controls)).toBe('title=T&body=Tb&slug=T&note=Td');
});

test('links count from the base, and none is taken from a comment or a script', () => {
  const { links, forms } = page(`<base href=/x/y/><A HREF=" ../z?a=1&amp;b=2 "></A><!-- <a href=no> -->
    <script>'<a href=no>'</script><form method=POST></form><form action=search></form>`);
  expect(links.map(String)).toEqual(['http://site/x/z?a=1&b=2']);
  expect(forms.map(({ action }) => action.href)).toEqual(['http://site/a/b?c']);
});

test('a link whose label promises something new is opened first', () => {
  const frontier = new Frontier([], CREATES);
  const links = '<a href=?do=index>What is new</a><a href=?do=edit>\n <b>Create this page</b></a>';
  frontier.add(page(links), { depth: 0 } as never);
  expect(frontier.next()!.url.search).toBe('?do=edit');
});

test.each([
  ['<input name=title><input name=trap><input name=a required disabled>', 'title=T&trap='],
  ['<input name=title value=kept><input type=email name=a required>', 'title=kept&a=T%40example.com'],
  ['<select name=a required><option value="">-<option>one</select>', 'a=one'],
  ['<input type=checkbox name=a><input type=checkbox name=terms>', 'terms=on'],
  ['<input type=radio name=a value=1><input type=radio name=a value=2 checked>', 'a=2'],
  ['<button name=do value=x>Delete</button><button name=do value=y>Save</button>', 'do=y'],
  ['</form><textarea form=f name=a></textarea>', 'a=T'],
  ['<input name=a><input name=b form=other><input name=c form="">', 'a=T'],
  ['<fieldset disabled><legend><input name=a></legend><input name=b></fieldset>', 'a=T'],
  ['<input name=a><template><input name=b></template>', 'a=T'],
  ['<select name=a><optgroup disabled><option>no</optgroup><option disabled>no<option>yes</select>', 'a=yes'],
  ['<input type=image name=go><input type=hidden name=_charset_>', 'go.x=0&go.y=0&_charset_=UTF-8'],
  ['<input name=a type=number min=2.5 step=2><input name=b type=range max=10 readonly>', 'a=2.5&b=5'],
  ['<input name=a type=number max=-3 step=2>', 'a=-4'],
  ['<input name=a type=date max=2020-05-06>', 'a=2020-05-06'],
  ['<input name=a minlength=4>', 'a=T-xx'],
  [
    '<input name=title><input name=name pattern="[a-z]+"><input name=b required pattern="[a-z]+">',
    'title=T&name=&b=sample',
  ],
])('%s is sent as %s', (controls, body) => {
  expect(sent(controls)).toBe(body);
});

test('a required field gets a text of its pattern', () => {
  expect(sent('<input name=a pattern="[A-Z]{2}-\\d{3}">')).toMatch(/^a=[A-Z]{2}-\d{3}$/);
});

test.each([
  ['', 'visit-write-801000'],
  ['maxlength=10', 'nrz1007'],
  ['pattern="[A-Z0-9]+"', 'NRZ1007'],
])('a field with "%s" gets the marker %s', (constraint, marker) => {
  const [form] = page(`<form method=post><input name=a ${constraint}>`).forms;
  const browser = new Browser({ count: 7 } as never, { endpoint: { port: 8080 } } as never);
  expect(browser.fittingText((text) => submission(form!, contentFiller(text)))).toBe(marker);
});

test("a button's action and method replace those of its form", () => {
  const { forms } = page('<form action=/a><button formaction=/b formmethod=post>Save</button></form>');
  expect(forms.map(({ action }) => action.pathname)).toEqual(['/b']);
});

test('a form between the rows of a table owns the controls up to its end tag', () => {
  const { forms } = page('<table><form method=post><tr><td><input name=a></tr></form><tr><td><input name=b></table>');
  expect(forms[0]!.controls.map(({ name }) => name)).toEqual(['a']);
});

test.each(['<div>', '<a href=/><span>row'])('a page that never closes %s keeps its form', (row) => {
  expect(page(`<form method=post><input name=a></form>${row.repeat(12_000)}`).forms).toHaveLength(1);
});

test.each([
  ['enctype=multipart/form-data>', 'multipart/form-data', 'name="a"\r\n\r\nT\r\n'],
  ['><button formenctype=multipart/form-data></button>', 'multipart/form-data', 'name="f"; filename=""'],
  ['enctype=text/plain>', 'text/plain', 'a=T\r\n'],
])('the form %s is sent as %s', (head, type, part) => {
  const [form] = page(`<form method=post ${head}<input name=a><input type=file name=f></form>`).forms;
  const { headers, body } = submission(form!, contentFiller('T'));
  expect(headers!['content-type']).toContain(type);
  expect(body).toContain(part);
});

test.each([
  ['file', '', 'T.txt T.png T.pdf'],
  ['user[avatar]', '*/*', 'T.png T.jpg T.txt'],
  ['file', 'image/*', 'T.png T.jpg T.svg'],
  ['file', '.DOCX, application/pdf', 'T.pdf T.docx T.docx'],
])('the field %s that accepts "%s" gets %s', (field, accept, names) => {
  expect([0, 1, 2].map((format) => fileFiller('T', format)(field, accept).name).join(' ')).toBe(names);
});

test('a PDF has the text, and its table of offsets where it says', () => {
  const { text } = fileFiller('marker', 0)('file', '.pdf');
  expect(text).toMatch(/^%PDF[\n -~]*marker[\n -~]*$/);
  expect(text.slice(Number(/startxref\n(\d+)/.exec(text)![1]))).toMatch(/^xref/);
});

test("an installer gets the project's database, whose password is no account", () => {
  const { database, accounts } = credentials({ POSTGRES_USER: 'app', POSTGRES_PASSWORD: 'word' });
  const controls = '<input name=db_host value=localhost:5432><input name=db_user><input name=dbPass>';
  expect(sent(controls, accountFiller(MADE_UP, database))).toBe('db_host=one%3A5432&db_user=app&dbPass=word');
  expect(accounts).toEqual([]);
});

test.each([
  [{ SMTP_USER: 'no', ADMIN_USERNAME: 'ann', ADMIN_PASSWORD: 'word' }, 'ann'],
  [{ FIRST_SUPERUSER: 'ann', FIRST_SUPERUSER_PASSWORD: 'word' }, 'ann'],
  [{ PGADMIN_DEFAULT_EMAIL: 'a@b.test', PGADMIN_DEFAULT_PASSWORD: 'word' }, 'a@b.test'],
  [{ WEB_PASS: 'word' }, 'admin'],
])('%j is the account of %s', (environment, user) => {
  expect(credentials(environment).accounts).toMatchObject([{ user, password: 'word' }]);
});

it.each([
  ['host,username,password,dbname', true],
  ['dbname,uname,pwd,dbhost,prefix', true],
  ['db host,db password,username,password', false],
  ['db host,admin name,password', false],
  ['db path,username,password', false],
  ['host,username,password', false],
])('whether a form with %s asks only for the database: %s', (names, expected) => {
  const fields = names.split(',').map((words) => ({ words, type: 'text', isRequired: false }));
  expect(asksOnlyForDatabase('install', fields)).toBe(expected);
});
