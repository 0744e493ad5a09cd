// What commands load before they do anything, as the bundler tells of the files that the launcher starts. A command
// that begins to load a further package takes longer for everybody who types it: each has its list here.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../support/command.js';

interface Output {
  readonly entryPoint?: string;
  readonly bytes: number;
  readonly imports: readonly { readonly path: string; readonly kind: string }[];
  readonly inputs: Readonly<Record<string, { readonly bytesInOutput: number }>>;
}

const { outputs } = JSON.parse(readFileSync(join(ROOT, 'dist', 'meta.json'), 'utf8')) as
  { outputs: Readonly<Record<string, Output>> };

/** Files of the bundle that are in memory once these sources are. */
function loadedBy(sources: readonly string[]): readonly Output[] {
  const loaded = new Set<string>();
  const load = (path: string): void => {
    if (loaded.has(path) || outputs[path] === undefined) return;
    loaded.add(path);
    for (const { path: next, kind } of outputs[path].imports) if (kind === 'import-statement') load(next);
  };
  for (const source of sources) load(Object.keys(outputs).find((path) => outputs[path]!.entryPoint === source)!);
  return [...loaded].map((path) => outputs[path]!);
}

const packageOf = (file: string): string =>
  /node_modules\/((?:@[^/]+\/)?[^/]+)\/(?!.*node_modules)/.exec(file)?.[1] ?? /([^/]+)\/src\//.exec(file)?.[1] ?? file;

const BEGIN = 'packages/interfaces/cli/src/main.ts';
const PROGRAM = 'packages/interfaces/cli/src/program/program.ts';
const command = (name: string): string => `packages/interfaces/cli/src/command/${name}.ts`;

describe.each([
  ['every command', [BEGIN], 32, ['cli', 'errors', 'isexe', 'lab', 'text', 'which']],
  ['--help', [BEGIN, PROGRAM], 250, ['cli', 'commander', 'errors', 'isexe', 'lab', 'reports', 'runtime',
    'sim', 'text', 'which']],
  ['docker HOST ps', [BEGIN, command('experiment/docker')], 398, ['cli', 'compose', 'docker-api', 'docker-cli',
    'docker-socket', 'engine', 'errors', 'isexe', 'lab', 'patterns', 'sim', 'text', 'which']],
  ['ls', [BEGIN, PROGRAM, command('replay/ls')], 365, ['cli', 'commander', 'engine', 'errors', 'isexe', 'lab',
    'protocol', 'reports', 'run-store', 'runtime', 'sim', 'text', 'which']],
])('%s', (_, sources, kilobytes, packages) => {
  const loaded = loadedBy(sources);

  it(`loads no packages but ${packages.join(', ')}`, () => {
    const files = loaded.flatMap(({ inputs }) => Object.keys(inputs)
      .filter((file) => file.includes('/') && inputs[file]!.bytesInOutput > 0));
    expect([...new Set(files.map(packageOf))].sort()).toEqual(packages);
  });

  it(`loads less than ${kilobytes} KB`, () => {
    expect(loaded.reduce((sum, { bytes }) => sum + bytes, 0) / 1024).toBeLessThan(kilobytes);
  });
});

it('events reads histories and loads no simulated hosts', () => {
  const files = loadedBy([command('replay/events')]).flatMap(({ inputs }) => Object.keys(inputs));
  expect(files.length).toBeGreaterThan(0);
  // Their tables of records are what a history is read by; `match.ts` finds kinds of records by a pattern. Files of the
  // simulated tree are kept beside it. A run with secrets is printed without payloads.
  // The mask knows what a route keeps of a secret.
  const allowed =
    /engine\/src\/file\/|\/(events|messages|records|(dated-)?operator|window|match|without-payload|[a-z]+-events)\.ts$/;
  expect(files.filter((file) => !allowed.test(file) && !file.endsWith('/calls/route.ts')
    && /packages\/\w+\/(host|kernel|engine|raft|networkdb|swarm|world|views|programs)\//.test(file))).toEqual([]);
});

it('has the constants of the build in place, not in variables that a chunk would take before they are set', () => {
  const files = Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs));
  expect(files.filter((file) => file.startsWith('<define:'))).toEqual([]);
});

it('a lab loads the HTML parser without the libraries for a DOM', () => {
  const files = loadedBy(['services/host-agent/src/main.ts', command('experiment/run')])
    .flatMap(({ inputs }) => Object.keys(inputs));
  const packages = new Set(files.map(packageOf));
  expect([...packages].filter((name) => /^(htmlparser2|dom)/.test(name))).toEqual(['htmlparser2']);
});

it('a plain run loads nothing for registries, agents, live labs or the search for causes', () => {
  const images = 'packages/guests/images/src/index.ts';
  const files = loadedBy([BEGIN, PROGRAM, command('masking'), images, command('experiment/run')])
    .flatMap(({ inputs }) => Object.keys(inputs));
  const unneeded = ['https-proxy-agent', 'pino', 'docker-socket', 'native', 'observe', 'outside'];
  expect(files.filter((file) => unneeded.includes(packageOf(file)) || file.includes('reach/src/explain/'))).toEqual([]);
});
