// A repository of a registry or a mirror, by the OCI distribution specification.

import { STATUS_CODES } from 'node:http';
import { Readable } from 'node:stream';
import type { UserMachine } from '../docker-config.js';
import type { Chunks } from '../read/compression.js';
import type { Blobs } from '../read/manifest.js';
import { DOCKER_HUB } from '../reference.js';
import { SourceError } from '../resolve/resolution.js';
import { mayAsk } from '../settings.js';
import { Keychain } from './credentials.js';
import { download } from './download.js';
import { withLogin } from './login.js';
import { isLoopback } from './proxy.js';
import { withRedirects } from './redirect.js';
import { retryAfterMs } from './retry-after.js';
import { withRetries } from './retry.js';
import {
  ConnectionError,
  type HttpRequest,
  type HttpResponse,
  type Transport,
  httpTransport,
  isSuccess,
} from './transport.js';

export interface RegistryEndpoint {
  /** Host and port, as the user writes them. */
  readonly registry: string;
  /** What stands before `/v2/`. */
  readonly url: string;
}

const MANIFEST_TYPES = [
  'oci.image.index.v1',
  'oci.image.manifest.v1',
  'docker.distribution.manifest.list.v2',
  'docker.distribution.manifest.v2',
]
  .map((type) => `application/vnd.${type}+json`)
  .join(', ');
/** How a TLS handshake fails at a port that speaks plain HTTP. */
const WITHOUT_TLS = /^(EPROTO|ECONNRESET|ERR_SSL_\w+)$/;

export class Repository implements Blobs {
  private readonly registry: string;
  private readonly keychain: Keychain;
  private readonly transport: Transport;
  private base: URL;
  private hasAnswered = false;

  constructor({ registry, url }: RegistryEndpoint, repository: string, machine: UserMachine) {
    if (!URL.canParse(url)) throw new SourceError('invalid', `${registry} is not the address of a registry`);
    this.registry = registry;
    this.base = new URL(`${url}/v2/${repository}/`);
    this.keychain = new Keychain(machine, repository);
    this.transport = withRedirects(
      withLogin(withRetries(httpTransport(machine)), ({ host }) =>
        host === this.base.host || mayAsk(host, machine.environment) ? this.keychain.credentialsFor(host) : {},
      ),
    );
  }

  /** By tag or digest. */
  async manifest(version: string): Promise<Chunks> {
    const { body } = await this.get(`manifests/${version}`, { headers: { accept: MANIFEST_TYPES } });
    return Readable.from([body]);
  }

  async blob(digest: string, sizeBytes = 0): Promise<Chunks> {
    return download((headers) => this.get(`blobs/${digest}`, { headers, isStreamed: true }), sizeBytes);
  }

  private async get(path: string, request: Omit<HttpRequest, 'url'>): Promise<HttpResponse> {
    const send = (): Promise<HttpResponse> => this.transport({ ...request, url: new URL(path, this.base) });
    const response = await send().catch((error: unknown) => {
      if (!(error instanceof ConnectionError && this.mayLackTls(error))) throw error;
      this.base = new URL(`http://${this.registry}${this.base.pathname}`);
      return send();
    });
    this.hasAnswered = true;
    if (!isSuccess(response.status)) throw this.refusal(response);
    return response;
  }

  /** As with Docker, only a registry on the loopback may be without TLS. */
  private mayLackTls({ reason }: ConnectionError): boolean {
    const { base, hasAnswered } = this;
    if (hasAnswered || base.protocol !== 'https:' || !isLoopback(base)) return false;
    return WITHOUT_TLS.test(reason) || (reason === 'ECONNREFUSED' && base.port === '');
  }

  private refusal(response: HttpResponse): SourceError {
    const { status, body } = response;
    const said = /"message":\s*"([^"]{1,200})"/.exec(String(body))?.[1] ?? STATUS_CODES[status] ?? 'an unknown status';
    const text = `${this.registry} answers ${status}, ${said}`;
    if (status === 404) return new SourceError('not-found', text);
    if (status === 401 || status === 403) {
      const login = this.registry === DOCKER_HUB ? 'docker login' : `docker login ${this.registry}`;
      return new SourceError(
        'denied',
        [text, ...this.keychain.problems, `check the name, or run \`${login}\``].join('; '),
      );
    }
    const waitMs = retryAfterMs(response);
    const advice = waitMs ? `; it asks for a wait of ${Math.ceil(waitMs / 1000)} s` : '';
    return new SourceError(status === 429 ? 'rate-limited' : 'unreachable', text + advice);
  }
}
