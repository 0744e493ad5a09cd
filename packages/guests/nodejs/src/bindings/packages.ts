// package.json files, as Node's loaders ask for them (`node_modules.cc`).

import { fileURLToPath } from 'node:url';
import type { Foreign } from '../internals/foreign.js';
import { shortPackage } from '../files/package-texts.js';
import type { NodeProcess } from '../process/node-process.js';
import { type BindingMaker, nothing } from './maker.js';

const FILE = 'package.json';

interface PackageConfig {
  readonly path: string;
  readonly name: string | undefined;
  readonly main: string | undefined;
  readonly type: 'commonjs' | 'module' | 'none';
  /** As JSON text, or a plain text. */
  readonly imports: string | undefined;
  readonly exports: string | undefined;
  readonly isPrivate: boolean | undefined;
}

class Packages {
  private readonly known = new Map<string, PackageConfig | undefined>();

  constructor(private readonly node: NodeProcess) {}

  read(path: string): PackageConfig | undefined {
    if (!this.known.has(path)) this.known.set(path, this.parsed(path));
    return this.known.get(path);
  }

  /** The one that counts for a file, and where it was looked for last. */
  nearest(file: string): { readonly found: PackageConfig | undefined; readonly last: string } {
    let folder = file;
    let last = `/${FILE}`;
    while (folder !== '') {
      folder = folder.slice(0, folder.lastIndexOf('/'));
      if (folder.endsWith('/node_modules')) break;
      last = `${folder}/${FILE}`;
      const found = this.read(last);
      if (found !== undefined) return { found, last };
    }
    return { found: undefined, last };
  }

  /** The innermost package in `node_modules` that holds a file, if all packages around the file there are private. */
  privateRoot(file: string): PackageConfig | undefined {
    const enclosing = [...file.matchAll(/\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/g)].flatMap(
      (match) => this.read(`${file.slice(0, match.index)}${match[0]}/${FILE}`) ?? [],
    );
    return enclosing.every(({ isPrivate }) => isPrivate) ? enclosing.at(-1) : undefined;
  }

  private parsed(path: string): PackageConfig | undefined {
    const text = this.node.sys.files.read(path);
    if (text === undefined) return undefined;
    let fields: Record<string, unknown>;
    try {
      fields = JSON.parse(shortPackage(text)) as Record<string, unknown>;
    } catch (error) {
      throw this.node.realm.error(
        'ERR_INVALID_PACKAGE_CONFIG',
        `Invalid package config ${path}. ${(error as Error).message}`,
      );
    }
    const { name, main, type, imports, exports } = fields ?? {};
    const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
    const written = (value: unknown): string | undefined =>
      value === undefined || value === null ? undefined : typeof value === 'string' ? value : JSON.stringify(value);
    return {
      path,
      name: textOf(name),
      main: textOf(main),
      imports: written(imports),
      exports: written(exports),
      isPrivate: typeof fields?.['private'] === 'boolean' ? fields['private'] : undefined,
      type: type === 'module' || type === 'commonjs' ? type : 'none',
    };
  }
}

export const modules: BindingMaker = (node) => {
  const packages = new Packages(node);
  const row = (found: PackageConfig | undefined): Foreign | undefined =>
    found === undefined
      ? undefined
      : node.realm.array([
          found.name,
          found.main,
          found.type,
          found.imports,
          found.exports,
          found.path,
          found.isPrivate,
        ]);
  const pathOf = (url: string): string => (url.startsWith('file:') ? fileURLToPath(url) : url);
  return {
    ...node.native('modules'),
    readPackageJSON: (path: string) => row(packages.read(path)),
    getNearestParentPackageJSON: (file: string) => row(packages.nearest(file).found),
    getRootPackageJSON: (file: string) => row(packages.privateRoot(file)),
    getNearestParentPackageJSONType: (file: string) => packages.nearest(file).found?.type ?? 'none',
    getPackageScopeConfig: (url: string) => {
      const { found, last } = packages.nearest(pathOf(url));
      return found === undefined ? last : row(found);
    },
    getPackageType: (url: string) => {
      const type = packages.nearest(pathOf(url)).found?.type;
      return type === 'none' ? undefined : type;
    },
    enableCompileCache: () => node.realm.array([0]),
    getCompileCacheDir: nothing,
    flushCompileCache: nothing,
    getCompileCacheEntry: nothing,
    saveCompileCacheEntry: nothing,
  };
};
