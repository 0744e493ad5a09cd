// In 0.10.0 a container started at once. What it recorded or exported must bear starts that take time.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';

const home = join(temporaryFolder(), 'home');
const recorded = (kind) => join(ROOT, `test/recordings/0.10.0/quick-commands.${kind}`);

it('a rerun of a live lab gives each input after the answers that had preceded it', async () => {
  const { run } = lastObject<{ run: string }>(await netreel(['rerun', recorded('reel'), '--json'], { home }));
  const { stdout } = await netreel(['log', run], { home });
  expect(stdout).toMatch(/POST \/exec\/\w+\/start[^]*POST \/containers\/box\/stop[^]*answered 204/);
  expect(stdout).not.toMatch(/answered [34]\d\d(?!: No such image)/);
});

it("the export of an earlier release's run keeps the meaning of its tags", async () => {
  const file = join(home, '..', 'exported.yaml');
  expect(await netreel(['export', recorded('reel'), '--scenario', file], { home })).toMatchObject({ stderr: '' });
  expect(readFileSync(file, 'utf8')).toMatch(/^images:[\s[-]+catalogue/m);
});

it('a step of an export that starts late delays the later ones', async () => {
  expect(await netreel(['run', recorded('yaml')], { home })).toMatchObject({ status: 0 });
});
