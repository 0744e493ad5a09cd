import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readScenario, readScenarioFile } from '../read.js';

const TEXT = 'name: Tür\r\nhosts: { host1: {} }\r\nsteps:\r\n  - host1: docker ps\r\n';

describe('a scenario file as editors save it', () => {
  let folder: string;
  beforeAll(() => { folder = mkdtempSync(join(tmpdir(), 'netreel-text-')); });
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${TEXT}`)],
    ['UTF-16, little end first', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
    ['UTF-16, big end first', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
  ])('%s', (encoding, bytes) => {
    const file = join(folder, `${encoding}.yaml`);
    writeFileSync(file, bytes);
    expect(readScenarioFile(file).scenario.name).toBe('Tür');
  });

  const refusalOf = (name: string, bytes: Buffer): string => {
    const file = join(folder, name);
    writeFileSync(file, bytes);
    try {
      return readScenarioFile(file).scenario.name;
    } catch (error) {
      return (error as Error).message.replace(folder, '');
    }
  };

  it('in another encoding is refused, with the place and the letter', () => {
    expect(refusalOf('old.yaml', Buffer.from(TEXT, 'latin1')))
      .toBe('/old.yaml:1:8: the byte FC ("ü" in Windows-1252) is no UTF-8; save the file as UTF-8');
  });

  it('is refused where a check of its own cannot be compiled, and keeps its name and its files wherever it goes', () =>
    {
    writeFileSync(join(folder, 'checks.ts'), 'export function sound(): undefined { return undefined; }');
    expect(refusalOf('a.yaml',
      Buffer.from('hosts: 1\nalways: [checks.ts#other]\n'))).toMatch(/no check other; it exports/);
    expect(refusalOf('b.yaml', Buffer.from('{ hosts: 1, always: ["checks.ts#sound"] }'))).toBe('b');
    expect(readScenario('elsewhere', readScenarioFile(join(folder, 'b.yaml')).text))
      .toMatchObject({ name: 'b', always: [{ name: 'checks.ts#sound' }] });
  });

  it('that is a folder or is not there is told as such', () => {
    expect(() => readScenarioFile(folder)).toThrow('cannot be read: it is a folder');
    expect(() => readScenarioFile(join(folder, 'none.yaml'))).toThrow('cannot be read: no such file');
  });
});
