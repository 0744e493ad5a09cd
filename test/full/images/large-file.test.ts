import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileJournal } from '@netreel/runtime';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { testImageStore } from '../../support/images/store.js';

const MIB = 1024 * 1024;
const home = temporaryFolder();

it('a large file is recorded whole, in small commits', async () => {
  const file = join(home, 'large.yaml');
  const script = 'dd if=/dev/urandom of=/a bs=1M count=24 && mv /a /b && truncate -s 9 /b';
  writeFileSync(
    file,
    JSON.stringify({
      hosts: 1,
      images: 'real',
      always: ['no-leaks'],
      steps: [{ host1: `docker run test/busybox sh -c "${script}"` }],
    }),
  );
  const ended = await netreel(['run', file, '--json'], {
    home,
    environment: { NETREEL_IMAGE_STORE: await testImageStore('busybox') },
  });
  expect(ended).toMatchObject({ status: 0 });
  const journal = fileJournal(join(home, 'runs'));
  const sizes: number[] = [];
  for await (const { bytes } of journal.read(lastObject<{ run: string }>(ended).run, 'host1')) sizes.push(bytes.length);
  await journal.close();
  expect(sizes.reduce((a, b) => a + b)).toBeGreaterThan(24 * MIB);
  expect(Math.max(...sizes)).toBeLessThan(6 * MIB);
});
