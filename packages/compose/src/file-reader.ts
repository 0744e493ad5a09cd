// Reads compose files into one document, with `extends` and `include` carried out.

import type { Json } from '@netreel/sim';
import { dig, jsonRecord, listOf, recordOf, textOf, type JsonRecord } from './json.js';
import { refuse } from './error.js';
import { decodeText } from './text/decode.js';
import { folderOf, resolved } from './path.js';
import { type ComposeDocument, readDocuments } from './documents.js';
import { readDotenv } from './dotenv.js';
import { DOCUMENT } from './keys.js';
import { mapNamed, type Named, type Service } from './model.js';
import { merged, without } from './override.js';
import type { Variables } from './variables.js';

/** The machine that has a project's files. Paths are absolute. */
export interface ProjectFiles {
  readonly kindOf: (path: string) => 'file' | 'folder' | undefined;
  readonly read: (path: string) => Uint8Array;
}

const SECTIONS = ['services', 'networks', 'volumes', 'secrets', 'configs'] as const;
const CHAIN_MAX = 30;
const READS_MAX = 2000;

/** Reads the files of one project, each once. */
export class FileReader {
  /** The absolute form of every path that a file wrote as a relative one. */
  readonly relativePaths = new Set<string>();
  /** The files of variables that were read. */
  readonly envFiles = new Set<string>();
  private readonly parsed = new Map<string, readonly ComposeDocument[]>();
  private reads = 0;

  constructor(private readonly files: ProjectFiles, private readonly warn: (text: string) => void) {}

  has(path: string): boolean {
    return this.files.kindOf(path) === 'file';
  }

  /** `what` says in a refusal which file was wanted. */
  text(path: string, what: string): string {
    if (!this.has(path)) refuse(`${what} ${path} ${this.files.kindOf(path) ? 'is a folder' : 'does not exist'}`);
    const text = decodeText(this.files.read(path));
    return typeof text === 'string' ? text : refuse(`${path}:${text.line}:${text.column}: ${text.problem}`);
  }

  /** The text of a file of variables. */
  envText(path: string, what: string): string {
    this.envFiles.add(path);
    const text = this.text(path, what);
    // A carriage return alone ends a line only in a file that has no other line ends.
    return text.includes('\n') ? text : text.replaceAll('\r', '\n');
  }

  /** The documents of a file as they are written. */
  documents(path: string): readonly ComposeDocument[] {
    const documents = this.parsed.get(path) ?? readDocuments(path, this.text(path, 'the compose file'));
    this.parsed.set(path, documents);
    return documents;
  }

  /** `outer`, and below it the variables of the named files, or else those of the folder's `.env`. */
  variables(outer: Variables, named: readonly string[], folder: string): Variables {
    const usual = [resolved(folder, '.env')].filter((path) => this.has(path));
    const own = new Map<string, string>();
    for (const path of named.length > 0 ? named : usual) {
      if (path !== '/dev/null') readDotenv(path, this.envText(path, 'the env file'), outer, own);
    }
    return { get: (name) => outer.get(name) ?? own.get(name), unset: outer.unset };
  }

  /** The files, each over those before it. Their paths count from `folder`. `chain`: the files that include them. */
  read(paths: readonly string[], folder: string, variables: Variables, chain: readonly string[] = []): JsonRecord {
    let all: Json = {};
    for (const path of paths) {
      if (chain.includes(path) || chain.length > CHAIN_MAX) refuse(`include cycle: ${[...chain, path].join(' -> ')}`);
      for (const { value, dropped } of this.longForms(path, folder, variables)) {
        const services = mapNamed(recordOf(value['services']), (_, name) =>
          this.extended({ value, dropped }, name, path, variables, []));
        const { include, ...own } = { ...value, services } as JsonRecord;
        const included = listOf(include).map((each) => this.included(each, variables, [...chain, path]));
        all = merged(without(all, dropped), merged(without(joined(included, path), dropped), own as Json));
      }
    }
    return withEnvironment(recordOf(all), folder, variables);
  }

  private longForms(file: string, folder: string, variables: Variables): readonly ComposeDocument[] {
    if (++this.reads > READS_MAX) refuse(`${file}: extends and include read files more than ${READS_MAX} times`);
    const located = (path: string): string => {
      if (/^(?:\/|[a-zA-Z]:[\\/])/.test(path)) return path;
      if (/^~(?:\/|$)/.test(path)) return resolved(variables.get('HOME') ?? '/root', `.${path.slice(1)}`);
      this.relativePaths.add(resolved(folder, path));
      return resolved(folder, path);
    };
    return this.documents(file).map(({ value, dropped }) =>
      ({ dropped, value: recordOf(DOCUMENT(value as Json, { file, path: '', variables, located, warn: this.warn })) }));
  }

  /** A service over the one that it extends. `chain`: the services that extend it. */
  private extended(document: ComposeDocument, name: string, file: string, variables: Variables,
    chain: readonly string[]): Json {
    const link = `${name} in ${file}`;
    if (chain.includes(link) || chain.length > CHAIN_MAX) refuse(`extends cycle: ${[...chain, link].join(' -> ')}`);
    const services = recordOf(document.value['services']);
    if (!Object.hasOwn(services, name)) refuse(`${chain.at(-1)} extends the service ${name}, which ${file} lacks`);
    const { extends: base, ...own } = recordOf(services[name]);
    if (base === undefined) return own as Json;
    const other = textOf(dig(base, 'file'));
    const source = other === '' ? document : { dropped: this.documents(other).flatMap(({ dropped }) => dropped),
      value: recordOf(this.longForms(other, folderOf(other), variables)
        .reduce<Json>((before, { value }) => merged(before, value as Json), {})) };
    const inherited = this.extended(source, textOf(dig(base, 'service')), other || file, variables, [...chain, link]);
    const dropped = document.dropped.filter(([section, service]) => section === 'services' && service === name);
    return merged(without(inherited, dropped.map((path) => path.slice(2))), own as Json, ['services', name]);
  }

  private included(entry: Json, outer: Variables, chain: readonly string[]): JsonRecord {
    const paths = listOf(dig(entry, 'path')).map(textOf);
    if (paths.length === 0) refuse(`${chain.at(-1)}: an entry of include needs a path`);
    const folder = textOf(dig(entry, 'project_directory')) || folderOf(paths[0]!);
    return this.read(paths, folder, this.variables(outer, listOf(dig(entry, 'env_file')).map(textOf), folder), chain);
  }
}

/** The sections of included projects. Two of them may have the same name only for the same thing. */
function joined(projects: readonly JsonRecord[], file: string): Json {
  return jsonRecord(SECTIONS.map((section) => {
    const members = new Map<string, Json>();
    for (const [name, value = null] of projects.flatMap((project) => Object.entries(recordOf(project[section])))) {
      if (members.has(name) && JSON.stringify(members.get(name)) !== JSON.stringify(value)) {
        refuse(`${file}: two included files define ${section}.${name}`);
      }
      members.set(name, value);
    }
    return [section, jsonRecord(members) as Json];
  })) as Json;
}

/** Fills in what depends on the folder and the variables of one project, before another one includes it. */
function withEnvironment(document: JsonRecord, folder: string, variables: Variables): JsonRecord {
  const filled = (given: Named<string | null>): Named<string | null> =>
    mapNamed(given, (value, name) => value ?? variables.get(name) ?? null);
  const services = mapNamed(recordOf(document['services']) as Named<Service>, ({ build, environment, ...rest }) => ({
    ...rest, ...(environment && { environment: filled(environment) }),
    ...(build && { build: { ...build, context: (build.context as string | undefined) ?? folder,
      ...(build.args && { args: filled(build.args) }) } }) }));
  const withContent = (section: string): Json => mapNamed(recordOf(document[section]), (source) => {
    const name = textOf(dig(source, 'environment'));
    const content = name === '' ? undefined : variables.get(name);
    return content === undefined ? source : { ...recordOf(source), content };
  }) as Json;
  return { ...document, services: services as unknown as Json, secrets: withContent('secrets'),
    configs: withContent('configs') };
}
