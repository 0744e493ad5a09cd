// Small images, stores and engines for the tests of this package.

import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type RequestListener, type Server, createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { type Header, pack } from 'tar-stream';
import type { UserMachine } from './docker-config.js';
import { loadArchive } from './source/archive.js';
import { ImageStore, digestOf } from './store/store.js';

/** A member of an archive; `text` is the content of a file. */
export type TestMember = Partial<Header> & { readonly name: string; readonly text?: string | Buffer };

export function tarOf(members: readonly TestMember[]): Promise<Buffer> {
  const tar = pack();
  for (const { text = '', ...header } of members) tar.entry({ mtime: new Date(5000), ...header }, text);
  tar.finalize();
  return buffer(tar);
}

/** The text of a configuration for these plain layers. */
export const configurationOf = (layers: readonly Buffer[], more: object = {}): string =>
  JSON.stringify({
    os: 'linux',
    architecture: 'amd64',
    rootfs: { type: 'layers', diff_ids: layers.map(digestOf) },
    ...more,
  });

/** An archive as Docker wrote it before version 25. `stored` are the layers as it holds them. */
export function savedArchive(name: string, configuration: string, stored: readonly Buffer[]): Promise<Buffer> {
  const paths = stored.map((_, place) => `${place}/layer.tar`);
  return tarOf([
    ...stored.map((text, place) => ({ name: paths[place]!, text })),
    { name: 'c.json', text: configuration },
    { name: 'manifest.json', text: JSON.stringify([{ Config: 'c.json', RepoTags: [name], Layers: paths }]) },
  ]);
}

/** Loads an archive that lies in memory. */
export const loadBytes = (store: ImageStore, archive: Buffer, name?: string): ReturnType<typeof loadArchive> =>
  loadArchive(store, Readable.from([archive]), { name });

/** Gives each test an empty store. */
export function temporaryStore(): () => ImageStore {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'netreel-images-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));
  return () => new ImageStore(join(folder, 'store'));
}

/** A machine whose root lies beside a store. `files` are by their paths from that root. */
export function machineBeside(
  store: ImageStore,
  environment: NodeJS.ProcessEnv = {},
  files: Readonly<Record<string, string | object>> = {},
): UserMachine {
  const root = dirname(store.folder);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o755 });
  }
  return { root, home: join(root, 'home'), environment: { NETREEL_REGISTRIES: 'none', ...environment } };
}

/** Answers the requests for images as an engine with containerd's store, whose ids differ from ours. */
export class TestEngine {
  readonly requests: string[] = [];
  private readonly images = new Map<string, { readonly inspected: object; readonly archive: Buffer }>();
  private server: Server | undefined;

  /** The image has the file `version`. Returns the id that the store gives it. */
  async build(name: string, version: string, architecture = 'amd64'): Promise<string> {
    const layers = [await tarOf([{ name: 'version', text: version }])];
    const configuration = configurationOf(layers, { architecture });
    const archive = await savedArchive(name, configuration, layers);
    this.images.set(name, { archive, inspected: { Id: digestOf(archive), Architecture: architecture } });
    return digestOf(configuration);
  }

  /** Makes the image an index, of which the engine has pulled one platform that is not its own. */
  pullOnly(name: string, architecture: string): void {
    const { archive } = this.images.get(name)!;
    const Id = digestOf(archive);
    const Manifests = ['s390x', architecture].map((each) => ({
      Available: each === architecture,
      Descriptor: { digest: Id, platform: { os: 'linux', architecture: each } },
    }));
    const Descriptor = { mediaType: 'application/vnd.oci.image.index.v1+json' };
    this.images.set(name, { archive, inspected: { Id, Architecture: '', Descriptor, Manifests } });
  }

  async listen(path: string): Promise<string> {
    mkdirSync(dirname(path), { recursive: true });
    await once((this.server = createServer(this.answer).listen(path)), 'listening');
    return `unix://${path}`;
  }

  close(): void {
    this.server?.close();
  }

  private readonly answer: RequestListener = ({ method, url = '' }, response) => {
    this.requests.push(`${method} ${url}`);
    const [, name = '', part] = /^\/images\/(.+)\/(json|get)(?:\?|$)/.exec(url) ?? [];
    const image = this.images.get(name);
    if (url === '/images/json') response.end(JSON.stringify([{ RepoTags: [...this.images.keys()] }]));
    else if (image === undefined) response.writeHead(404).end('{"message":"No such image"}');
    else response.end(part === 'get' ? image.archive : JSON.stringify(image.inspected));
  };
}
