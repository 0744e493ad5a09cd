// A repository of a registry, by the OCI distribution specification and Docker's token authentication.

import { SourceError } from '../resolve/resolution.js';
import type { Chunks } from '../read/compression.js';
import { documentBytes, isFields, parsed } from '../read/document.js';
import type { Blobs } from '../read/manifest.js';
import { DOCKER_HUB, type RemoteName } from '../reference.js';
import { type Credentials, credentialsFor } from './credentials.js';

const MANIFEST_TYPES = ['oci.image.index.v1', 'oci.image.manifest.v1', 'docker.distribution.manifest.list.v2',
  'docker.distribution.manifest.v2'].map((type) => `application/vnd.${type}+json`).join(', ');
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/;

export class Repository implements Blobs {
  private origin: string;
  private authorization: string | undefined;

  constructor(private readonly name: RemoteName) {
    this.origin = `https://${name.registry === DOCKER_HUB ? 'registry-1.docker.io' : name.registry}`;
  }

  /** By tag or digest. */
  manifest(version: string): Promise<Chunks> {
    return this.get(`manifests/${version}`, MANIFEST_TYPES);
  }

  blob(digest: string): Promise<Chunks> {
    return this.get(`blobs/${digest}`, '*/*');
  }

  /** A token may expire during a long pull, so each request may log in once. */
  private async get(path: string, accept: string): Promise<Chunks> {
    let response = await this.send(path, accept);
    if (response.status === 401) {
      await response.body?.cancel();
      this.authorization = await this.logIn(response.headers.get('www-authenticate') ?? '');
      response = await this.send(path, accept);
    }
    if (!response.ok) throw await this.refusal(response);
    return bodyOf(response);
  }

  /** As with Docker, only a registry on the loopback may be without TLS. */
  private async send(path: string, accept: string): Promise<Response> {
    const { authorization, name: { registry, repository } } = this;
    try {
      // fetch drops the authorization when a redirect leaves the origin.
      return await ask(`${this.origin}/v2/${repository}/${path}`,
        { headers: { accept, ...authorization === undefined ? {} : { authorization } } });
    } catch (error) {
      if (!LOOPBACK.test(registry) || this.origin.startsWith('http:')) throw error;
      this.origin = `http://${registry}`;
      return this.send(path, accept);
    }
  }

  private async logIn(challenge: string): Promise<string | undefined> {
    const { registry, repository } = this.name;
    const credentials = credentialsFor(registry);
    if (!/^bearer /i.test(challenge)) return basic(credentials);
    const { realm = '', service = '' } = Object.fromEntries([...challenge.matchAll(/(\w+)=(?:"([^"]*)"|([^,\s]*))/g)]
      .map(([, key, quoted, bare]) => [key!.toLowerCase(), quoted ?? bare]));
    const url = URL.canParse(realm) ? new URL(realm) : undefined;
    // A registry without TLS is on the loopback, and must not send a password anywhere else.
    if (url === undefined || !(LOOPBACK.test(registry) && LOOPBACK.test(url.host))
      && (url.protocol !== 'https:' || this.origin.startsWith('http:'))) {
      throw new SourceError('unreachable', `${registry} names a token server that cannot be trusted: ${realm}`);
    }
    const response = await askForToken(url, { service, scope: `repository:${repository}:pull` }, credentials);
    if (!response.ok) throw await this.refusal(response);
    const what = `the answer of ${url.host}`;
    const answer = parsed(await documentBytes(bodyOf(response), what), what);
    const token = isFields(answer) ? answer['token'] || answer['access_token'] : undefined;
    return typeof token === 'string' ? `Bearer ${token}` : undefined;
  }

  private async refusal(response: Response): Promise<SourceError> {
    const { registry } = this.name;
    const text = await documentBytes(bodyOf(response), 'the answer').then(String, () => '');
    const said = /"message":\s*"([^"]{1,200})"/.exec(text)?.[1] ?? response.statusText;
    const isDenied = response.status === 401 || response.status === 403;
    const login = registry === DOCKER_HUB ? 'docker login' : `docker login ${registry}`;
    return new SourceError(isDenied || response.status === 404 ? 'not-found' : 'unreachable',
      `${registry} answers ${response.status}, ${said}${isDenied ? `; check the name, or run \`${login}\`` : ''}`);
  }
}

function askForToken(url: URL, wanted: Record<string, string>, credentials: Credentials | undefined):
  Promise<Response> {
  if (credentials !== undefined && 'token' in credentials) {
    return ask(url.href, { method: 'POST', redirect: 'error', body: new URLSearchParams(
      { ...wanted, grant_type: 'refresh_token', refresh_token: credentials.token, client_id: 'netreel' }) });
  }
  for (const [key, value] of Object.entries(wanted)) url.searchParams.set(key, value);
  const authorization = basic(credentials);
  return ask(url.href, { headers: authorization === undefined ? {} : { authorization } });
}

function basic(credentials: Credentials | undefined): string | undefined {
  return credentials === undefined || 'token' in credentials ? undefined
    : `Basic ${Buffer.from(`${credentials.user}:${credentials.password}`).toString('base64')}`;
}

/** fetch gives up after 10 seconds without a connection, and after 5 minutes without data. */
async function ask(url: string, request: RequestInit): Promise<Response> {
  try {
    return await fetch(url, request);
  } catch (error) {
    throw new SourceError('unreachable', `${new URL(url).host} cannot be reached: ${reasonOf(error)}`);
  }
}

async function* bodyOf({ body, url }: Response): Chunks {
  try {
    if (body !== null) yield* body;
  } catch (error) {
    throw new SourceError('unreachable', `the answer of ${new URL(url).host} broke off: ${reasonOf(error)}`);
  }
}

function reasonOf(error: unknown): string {
  const { message, code } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
  return message || (code ?? 'no reason is known');
}
