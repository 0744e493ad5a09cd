// Who may import whom. A package's layer is its folder, `packages/LAYER/NAME`.

import { dirname, join } from 'node:path';
import ts from 'typescript-syntax';
import { type Member, members, placeOf, sourceOf, visit } from './tree.js';

/** From the lowest to the highest. Layers of one rank do not import each other. */
const PURE_RANKS = [['base'], ['linux', 'docker'], ['cluster']];
const RANKS = [...PURE_RANKS, ['io'], ['guests'], ['labs'], ['chaos'], ['interfaces', 'services']];
export const LAYERS = RANKS.flat();

/** These packages know nothing of the simulation, and import no other. */
const STANDALONE = ['checkers', 'postgres'];

/** Only these packages may import the key. A search, a sweep and a worker need nothing of the drill. */
const LEAVES: Readonly<Record<string, readonly string[]>> = {
  drill: ['project', 'init', 'confirm', 'reports', 'cli', 'library'],
};

export const layerOf = ({ folder }: Member): string => folder.split('/').at(-2)!;
export const isPure = (member: Member): boolean => PURE_RANKS.flat().includes(layerOf(member));
const rankOf = (layer: string): number => RANKS.findIndex((rank) => rank.includes(layer));

/** The folders of `lab`. Each imports only earlier ones, and the files directly in `src`, which import none of them. */
const LAB_FOLDERS = ['past', 'stacks', 'reexecute', 'fork', 'evaluate', 'record', 'live'];
/** The stages of these packages. Each imports only earlier ones, and none imports the files directly in `src`. */
export const STAGES: Readonly<Record<string, readonly string[]>> = {
  'packages/chaos/init': ['project', 'script', 'http', 'servers', 'start', 'groups', 'collect', 'reduce', 'prove',
    'survey', 'write', 'data', 'harness'],
  'packages/chaos/drill': ['facts', 'plan', 'judge', 'rules', 'findings', 'report'],
};

interface Door {
  /** The package that may name it; or several. */
  readonly room?: string;
  readonly rooms?: readonly string[];
  readonly file?: string;
  /** The same for a library with several rooms: in each it is named in one file. */
  readonly files?: readonly string[];
}

/** Each library behind one door: which room may name it, and in which file if only one. */
export const DOORS: Readonly<Record<string, Door>> = {
  'ioredis': { rooms: ['runtime', 'queue'] },
  'bullmq': { room: 'queue' },
  '@aws-sdk/client-s3': { room: 'run-store', file: 'packages/labs/run-store/src/s3.ts' },
  '@aws-sdk/lib-storage': { room: 'run-store', file: 'packages/labs/run-store/src/s3.ts' },
  'echarts': { room: 'reports' },
  'tinyglobby': { room: 'requests' },
  '@eslint-community/regexpp': { room: 'patterns' },
  'nats': { room: 'runtime' },
  'pino': { room: 'runtime' },
  '@prometheus-io/client': { room: 'runtime' },
  'koffi': { room: 'native', file: 'packages/io/native/src/koffi.ts' },
  '@electric-sql/pglite': { room: 'postgres' },
  'pako': { rooms: ['nodejs', 'programs', 'load'],
    files: ['packages/guests/nodejs/src/bindings/deflate.ts',
      'packages/linux/programs/src/program/bytes/gzip-streams.ts', 'packages/linux/load/src/http/body-decoder.ts'] },
  'htmlparser2': { rooms: ['load', 'scenario'], files: ['packages/linux/load/src/http/page-fields.ts',
    'packages/linux/load/src/content/traits.ts', 'packages/labs/scenario/src/links/topology/graphml.ts'] },
  'parse5': { room: 'init', file: 'packages/chaos/init/src/collect/visitor/html-tree.ts' },
  'graphql': { room: 'init', file: 'packages/chaos/init/src/collect/visitor/graphql.test.ts' },
  'randexp': { room: 'init', file: 'packages/chaos/init/src/collect/visitor/constraints.ts' },
  'tar-stream': { rooms: ['images', 'init', 'confirm'], files: ['packages/guests/images/src/read/tar.ts',
    'packages/guests/images/src/testing.ts', 'packages/chaos/init/src/write/own-package.ts',
    'packages/chaos/confirm/src/engine/archive.ts'] },
  '@types/tar-stream': { rooms: ['images', 'init', 'confirm'] },
  'http-proxy-agent': { room: 'images', file: 'packages/guests/images/src/registry/proxy.ts' },
  'https-proxy-agent': { room: 'images', file: 'packages/guests/images/src/registry/proxy.ts' },
  'protobufjs': { room: 'protocol' },
  '@noble/hashes': { rooms: ['engine', 'programs'],
    files: ['packages/docker/engine/src/file/digest.ts', 'packages/linux/programs/src/program/bytes/hash.ts'] },
  '@noble/curves': { room: 'programs', file: 'packages/linux/programs/src/program/wireguard/keys.ts' },
  'dns-packet': { room: 'wire', file: 'packages/base/wire/src/dns.ts' },
  '@types/dns-packet': { room: 'wire' },
  'playwright-core': { room: 'init', file: 'packages/chaos/init/src/collect/browser/driver.ts' },
  'jstat': { room: 'views', file: 'packages/cluster/views/src/measure/distributions.ts' },
  'which': { room: 'errors', file: 'packages/io/errors/src/find-program.ts' },
  '@types/which': { room: 'errors' },
  'fastest-levenshtein': { room: 'text', file: 'packages/base/text/src/similar.ts' },
  'commander': { room: 'cli' },
  'preact': { room: 'page' },
  '@preact/signals': { room: 'page' },
  'd3-force': { room: 'page' },
  '@types/d3-force': { room: 'page' },
  '@xterm/xterm': { room: 'page' },
  '@xterm/addon-fit': { room: 'page' },
  'ws': { rooms: ['console', 'debug'] },
  '@types/ws': { rooms: ['console', 'debug'] },
  'csv-parse': { room: 'network-history' },
  'sucrase': { room: 'scenario' },
  // Scenarios are read there, compose files by docker's own command line, Traefik's files by that program.
  'yaml': { rooms: ['project', 'init',
    'console', 'scenario', 'trials', 'clone', 'recorder', 'cli', 'compose', 'docker-cli', 'programs', 'servers'] },
  'smol-toml': { room: 'servers', file: 'packages/linux/servers/src/traefik/settings.ts' },
  'zod': { rooms: ['scenario', 'network-history', 'clone', 'project', 'init', 'cli', 'run-store', 'queue'] },
};

/** Parts of rooms that may be asked for alone, by those who cannot wait for all of a room. */
const PARTS: ReadonlySet<string> = new Set(['@netreel/engine/events', '@netreel/host/records',
  '@netreel/kernel/events', '@netreel/host/messages', '@netreel/network-plugins/records', '@netreel/networkdb/records',
  '@netreel/raft/records', '@netreel/swarm/records', '@netreel/protocol/chain', '@netreel/world/operator',
  '@netreel/world/dated-operator', '@netreel/world/window', '@netreel/programs/testing', '@netreel/views/browser']);

const SCOPE = '@netreel/';

/** Why a member must not import `wanted`; undefined when it may. */
function refusal(member: Member, wanted: string): string | undefined {
  const room = member.name.slice(SCOPE.length);
  if (wanted.startsWith(SCOPE)) {
    const other = members.find(({ name }) => name === wanted);
    if (other === undefined) return `${wanted} is no package`;
    if (STANDALONE.includes(room)) return `${room} may import no other package`;
    const users = LEAVES[wanted.slice(SCOPE.length)];
    if (users?.includes(room) === false) return `only ${users.join(', ')} may import ${wanted}`;
    const [from, to] = [layerOf(member), layerOf(other)];
    if (from === to || rankOf(to) < rankOf(from)) return undefined;
    return `${room} may not know ${wanted.slice(SCOPE.length)}: the layer ${to} does not lie below ${from}`;
  }
  const door = DOORS[wanted];
  if (door === undefined) return `${wanted} has no door yet; give it one in test/quick/tidy/layers.ts, or do without`;
  const rooms = door.rooms ?? [door.room];
  return rooms.includes(room) ? undefined
    : `${wanted} belongs to ${rooms.join(', ')}; ask that room instead of ${wanted} itself`;
}

const listedIn = ({ manifest }: Member): Readonly<Record<string, string>> =>
  ({ ...manifest.dependencies, ...manifest.devDependencies, ...manifest.optionalDependencies });

/** Complaints about a package.json. */
export function checkManifest(member: Member): string[] {
  return Object.keys(listedIn(member)).flatMap((wanted) => {
    const why = refusal(member, wanted);
    return why === undefined ? [] : [`${member.folder}/package.json: ${why}`];
  });
}

/** The cycles among the members' dependencies, each as the names along it. */
export const cyclesAmong = (all: readonly Member[]): string[] =>
  cyclesIn(new Map(all.map((member) => [member.name, Object.keys(listedIn(member))])));

function cyclesIn(edges: ReadonlyMap<string, readonly string[]>): string[] {
  const visited = new Set<string>();
  const walk = (name: string, path: readonly string[]): string[] => {
    if (path.includes(name)) return [[...path.slice(path.indexOf(name)), name].join(' → ')];
    if (visited.has(name)) return [];
    visited.add(name);
    return (edges.get(name) ?? []).flatMap((next) => walk(next, [...path, name]));
  };
  return [...edges.keys()].flatMap((name) => walk(name, []));
}

/** The cycles of imports among these files, those of types included. */
export function importCyclesAmong(paths: readonly string[]): string[] {
  const importsOf = (path: string): string[] => specifiersOf(sourceOf(path)).filter(({ text }) => text.startsWith('.'))
    .map(({ text }) => join(dirname(path), text).replace(/\.js$/, '.ts'));
  return cyclesIn(new Map(paths.map((path) => [path, importsOf(path)])));
}

/** Complaints about the imports of one source file of a member. `folder` is the member's. */
export function checkImports(member: Member, source: ts.SourceFile): string[] {
  const room = member.name.slice(SCOPE.length);
  return specifiersOf(source).flatMap(({ text, node }) => {
    const why = text.startsWith('.') ? refusalOfPath(member.folder, source.fileName, text)
      : refusalOfName(member, room, source, text);
    return why === undefined ? [] : [`${placeOf(node)}: ${why}`];
  });
}

function refusalOfPath(folder: string, file: string, text: string): string | undefined {
  const parts = file.split('/').slice(0, -1);
  for (const part of text.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  const target = parts.join('/');
  if (!target.startsWith(`${folder}/`)) return `${text} leaves ${folder}; import the other package by its name`;
  if (!/\.(js(on)?|css)$/.test(text)) return `${text} has no ending; write ${text}.js`;
  if (folder in STAGES) return refusalAmongStages(STAGES[folder]!, file, target);
  return folder === 'packages/labs/lab' ? refusalInLab(file, target) : undefined;
}

function refusalAmongStages(stages: readonly string[], file: string, target: string): string | undefined {
  const [from, to] = [file, target].map((path) => path.split('/').slice(4, -1)[0]);
  if (from === undefined || file.endsWith('.test.ts')) return undefined;
  if (stages.slice(0, stages.indexOf(from) + 1).includes(to!)) return undefined;
  return `${from} may not import ${to ?? 'a file directly in src'}; the order is ${stages.join(', ')}`;
}

function refusalInLab(file: string, target: string): string | undefined {
  if (file.endsWith('.test.ts') || file === 'packages/labs/lab/src/index.ts') return undefined;
  const [from, to] = [file, target].map((path) => path.split('/').slice(4, -1)[0]);
  if (to === undefined) return undefined;
  if (!LAB_FOLDERS.includes(to)) return `${to} is not in LAB_FOLDERS of test/quick/tidy/layers.ts; give it a place`;
  if (from !== undefined && LAB_FOLDERS.indexOf(to) <= LAB_FOLDERS.indexOf(from)) return undefined;
  return `${from ?? 'a file directly in src'} may not import ${to}; the order is ${LAB_FOLDERS.join(', ')}`;
}

function refusalOfName(member: Member, room: string, source: ts.SourceFile, text: string): string | undefined {
  if (text.startsWith('node:')) return undefined;
  const name = text.startsWith('@') ? text.split('/').slice(0, 2).join('/') : text.split('/')[0]!;
  if (name.startsWith(SCOPE) && name !== text && !PARTS.has(text)) {
    return `${text} reaches inside ${name}; import what ${name} exports`;
  }
  const door = DOORS[name];
  const files = door?.files ?? (door?.file === undefined ? [] : [door.file]);
  if (files.length > 0 && (door?.rooms ?? [door?.room]).includes(room) && !files.includes(source.fileName)) {
    return `${name} is named in ${files.join(' and ')} only`;
  }
  const why = refusal(member, name);
  if (why !== undefined) return why;
  if (listedIn(member)[name] !== undefined) return undefined;
  return `${name} is not in ${member.folder}/package.json; add it there`;
}

/** Everything a file imports, re-exports or requires by a fixed name. */
export function specifiersOf(source: ts.SourceFile): { readonly text: string; readonly node: ts.Node }[] {
  const found: { text: string; node: ts.Node }[] = [];
  visit(source, (node) => {
    const named = ts.isImportDeclaration(node) || ts.isExportDeclaration(node) ? node.moduleSpecifier
      : ts.isCallExpression(node)
        && (node.expression.kind === ts.SyntaxKind.ImportKeyword || node.expression.getText() === 'require')
        ? node.arguments[0]
        : ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument) ? node.argument.literal : undefined;
    if (named !== undefined && ts.isStringLiteralLike(named)) found.push({ text: named.text, node });
  });
  return found;
}
