import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULTS_COMMENT } from './scenario-text.js';
import { updateScenario } from './update.js';

const LINE = `defaults: 5   # ${DEFAULTS_COMMENT}`;
const folder = fs.mkdtempSync(join(tmpdir(), 'netreel-update-'));
const file = join(folder, 'netreel.yaml');
afterAll(() => fs.rmSync(folder, { recursive: true }));

function update(content: string | Buffer) {
  fs.writeFileSync(file, content);
  return updateScenario(file);
}

it.each([
  ['# mine\nname:  a # b\n\nhosts: [ x,y ]', `# mine\nname:  a # b\n${LINE}\n\nhosts: [ x,y ]`],
  ['hosts: 1', `${LINE}\nhosts: 1`],
  ['name: a\r\nhosts: 1\r\n', `name: a\r\n${LINE}\r\nhosts: 1\r\n`],
  ['name: a\rhosts: 1\r', `name: a\r${LINE}\rhosts: 1\r`],
  ['---\n  hosts:\n    - a\n...\n', `---\n  ${LINE}\n  hosts:\n    - a\n...\n`],
  ['name: >-\n  a\nhosts: 1\n', `${LINE}\nname: >-\n  a\nhosts: 1\n`],
  ['hosts: 1\n"defaults": "1"  # old\n', 'hosts: 1\n"defaults": 5  # old\n'],
  ['defaults: # none: yet\nhosts: 1\n', 'defaults: 5 # none: yet\nhosts: 1\n'],
  ['{"hosts": 1}', '{"defaults": 5, "hosts": 1}'],
  ['{\n\t"hosts": 1\n}', '{\n\t"defaults": 5,\n\t"hosts": 1\n}'],
])('changes only the key in %j, and only once', (before, after) => {
  expect(update(before).isWritten).toBe(true);
  expect(updateScenario(file).isWritten).toBe(false);
  expect(fs.readFileSync(file, 'utf8')).toBe(after);
});

it.each(
  Object.entries({
    'UTF-8': (text: string) => Buffer.from(text),
    'UTF-16LE': (text: string) => Buffer.from(text, 'utf16le'),
    'UTF-16BE': (text: string) => Buffer.from(text, 'utf16le').swap16(),
  }),
)('keeps %s with its byte-order mark', (_, encode) => {
  update(encode('\uFEFFhosts: 1 # é😀\n'));
  expect(fs.readFileSync(file)).toEqual(encode(`\uFEFFhosts: 1 # é😀\n${LINE}\n`));
});

it('writes through a symbolic link, and keeps the mode', () => {
  fs.writeFileSync(file, 'hosts: 1');
  fs.chmodSync(file, 0o660);
  fs.symlinkSync(file, join(folder, 'link.yaml'));
  updateScenario(join(folder, 'link.yaml'));
  expect(fs.readFileSync(file, 'utf8')).toContain(LINE);
  expect(fs.statSync(file).mode & 0o777).toBe(0o660);
});

it.each([
  ['start-times: {}\ndrill: {}', ['drill: { preset: full }']],
  ['start-times: {}', ['drill: { preset: basic }']],
  [
    'drill: {}\nrising-source-ports: false\ntask-stop-delay: true',
    ['drill: { preset: full }', 'random-restart-order: false', 'runtime-start-delay: false'],
  ],
])('names what changes for %j', (keys, undoing) => {
  expect(update(`hosts: 1\n${keys}`).changes.map(({ undo }) => undo)).toEqual([
    ...undoing,
    'ext4-journal: false',
    'calibrate-clients: false',
    'reseed-clients: false',
    'drill: { fail-untested: false }',
    'fail-undecided: false',
  ]);
});

it('names the keys of init that a project lacks', () => {
  fs.writeFileSync(join(folder, 'compose.yaml'), 'services: { web: { image: nginx } }');
  expect(update('hosts: 1\ncompose: .\nbegan: 2026-01-01\nshare-owner: 1\nstart-times: {}').notes).toEqual([
    expect.stringContaining('no image-lookup'),
  ]);
});

it.each([
  ['', 'is empty'],
  ['hosts: [a', 'netreel.yaml:1:'],
  ['services: {}', 'this is a compose file'],
  ['hosts: 1\ndefaults: 99', 'needs a newer Netreel'],
  ['defaults: &one 1\nhosts: *one', 'other keys would change too'],
])('leaves %j as it is', (text, message) => {
  expect(() => update(text)).toThrow(message);
  expect(fs.readFileSync(file, 'utf8')).toBe(text);
});
