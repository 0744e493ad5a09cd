import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRepository, gitLine } from './repository.js';
import { checkOutRevision } from './revision.js';
import { readWorkTree } from './work-tree.js';

const FUNCTIONS = `commit() { git add -A; git commit -m change; }
create() { git init "$1"; cd "$1"; mkdir conf; echo old >conf/file; }`;
const PLAIN = 'create shop; commit; echo new >conf/file; commit';
const NEST = `(create inner; commit); (create outer; git submodule add ../inner; commit)
create shop; git submodule add ../outer; git submodule update --init --recursive; commit`;
const BUMP = `(cd ../inner; echo new >conf/file; commit); (cd ../outer; git -C inner pull; commit)
git -C outer pull; git submodule foreach git submodule update; commit`;
/** These copy the repositories back to where they were made, since a submodule's URL is an absolute path. */
const NESTED = 'cp -Rp ../nested/. .; cd shop';
const BUMPED = 'cp -Rp ../bumped/. .; cd shop';
const INNER = 'outer/inner/conf/file';
let root: string;
let top: string;

const sh = (script: string): string =>
  execFileSync('sh', ['-ec', `${FUNCTIONS}\n${script}`], {
    cwd: top,
    env: process.env,
    stdio: 'pipe',
    encoding: 'utf8',
  });

beforeAll(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'netreel-git-')));
  top = join(root, 'top');
  mkdirSync(top);
  Object.assign(process.env, { GIT_CONFIG_GLOBAL: join(root, 'config'), GIT_CONFIG_NOSYSTEM: '1' });
  sh(
    'for each in "user.name a" "user.email a@a.test" "protocol.file.allow always"; do git config --global $each; done',
  );
  sh(`${NEST}; cp -Rp .. ../../nested; ${BUMP}; cd ../..; mv top bumped`);
});
afterAll(() => rmSync(root, { recursive: true }));
beforeEach(() => mkdirSync(top));
afterEach(() => {
  for (const name of ['GIT_DIR', 'GIT_WORK_TREE', 'GIT_INDEX_FILE', 'GIT_LFS_SKIP_SMUDGE']) delete process.env[name];
  rmSync(top, { recursive: true });
});

function checkOut(from: string, revision = 'HEAD~') {
  const repository = findRepository(join(top, from));
  if (!repository.ok) throw new Error(repository.reason);
  const commit = gitLine(repository, ['rev-parse', revision])!;
  const { folder, gaps } = checkOutRevision(repository, commit, readWorkTree(repository), join(top, 'store'));
  return { gaps, read: (path: string) => readFileSync(join(folder, path), 'utf8') };
}

it.each([
  ['a subfolder', PLAIN, 'shop/conf', 'conf/file'],
  [
    'export-ignore',
    'create shop; echo "* export-ignore" >.gitattributes; commit; rm -r conf; commit',
    'shop',
    'conf/file',
  ],
  ['newer attributes', `${PLAIN}; echo "* eol=crlf" >.gitattributes`, 'shop', 'conf/file'],
  ['a sparse index', `${PLAIN}; git sparse-checkout set --sparse-index conf`, 'shop', 'conf/file'],
  [
    'a partial clone',
    `${PLAIN}; git config uploadpack.allowFilter true; git clone --filter=blob:none file://$PWD ../b`,
    'b',
    'conf/file',
  ],
  ['nested submodules', BUMPED, 'shop', INNER],
  [
    'a linked worktree',
    `${BUMPED}; git worktree add ../b; git -C ../b submodule update --init --recursive`,
    'b',
    INNER,
  ],
  [
    'shallow submodules',
    `${BUMPED}; git clone --depth 2 --recursive --shallow-submodules file://$PWD ../b`,
    'b',
    INNER,
  ],
  ['a removed submodule', `${NESTED}; git rm outer; commit; rm -rf ../outer ../inner`, 'shop', INNER],
  ['a submodule that was never cloned', `${NESTED}; git rm outer; commit; git clone "$PWD" ../b`, 'b', INNER],
])('gives the old files with %s, and leaves the checkout alone', (_, script, from, file) => {
  sh(script);
  const state = () => sh(`cd ${from}; git status --porcelain=2 --branch; git show-ref`);
  const before = state();
  const { gaps, read } = checkOut(from);
  expect([gaps, read(file), state()]).toEqual([[], 'old\n', before]);
});

it("works with a hook's variables", () => {
  sh(BUMPED);
  Object.assign(process.env, { GIT_DIR: join(top, 'shop/.git'), GIT_INDEX_FILE: '.git/index' });
  expect(checkOut('shop/conf').read(INNER)).toBe('old\n');
});

it('finds a repository that only variables name', () => {
  sh(`${PLAIN}; mv .git ../shop.git`);
  Object.assign(process.env, { GIT_DIR: join(top, 'shop.git'), GIT_WORK_TREE: join(top, 'shop') });
  expect(checkOut('shop/conf').read('conf/file')).toBe('old\n');
});

it.each([
  ['sparse checkout', `${PLAIN}; git sparse-checkout set --sparse-index other`, 'conf/file'],
  ['not checked out', `${BUMPED}; git submodule deinit --all`, 'outer'],
  ['cannot fetch', `${NESTED}; git rm outer; commit; rm -rf ../outer .git/modules`, 'outer'],
])('names a gap only where the versions differ: %s', (reason, script, path) => {
  sh(script);
  expect(checkOut('shop').gaps).toEqual([{ path, reason: expect.stringContaining(reason) }]);
  expect(checkOut('shop', 'HEAD').gaps).toEqual([]);
});

(spawnSync('git-lfs', ['version']).status === 0 ? it : it.skip)('gives the content of an LFS file, or a gap', () => {
  sh(`create shop; git lfs install --local; git lfs track 'conf/*'; commit; echo new >conf/file; commit`);
  process.env['GIT_LFS_SKIP_SMUDGE'] = '1';
  sh('git clone "file://$PWD/shop" b; mv shop/.git/lfs/objects .');
  expect(checkOut('shop').gaps).toEqual([{ path: 'conf/file', reason: expect.stringContaining('git lfs fetch') }]);
  sh('cp -r objects shop/.git/lfs');
  expect(checkOut('shop').read('conf/file')).toBe('old\n');
  expect(checkOut('b').gaps).toEqual([{ path: 'conf/file', reason: expect.stringContaining('git lfs pull') }]);
  sh('cd b; git lfs install --local --skip-smudge; git lfs pull');
  expect(checkOut('b').read('conf/file')).toBe('old\n');
});
