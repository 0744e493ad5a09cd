// Finds the user's engine as Docker's client does, and then at the usual sockets. It opens no connection.

import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import { EXIT, UserError } from '@netreel/errors';
import {
  type UserMachine,
  configFolder,
  dockerFolder,
  fieldsOf,
  readConfig,
  readIfPresent,
  runtimeFolder,
  textOf,
  thisMachine,
} from '../docker-config.js';
import { maskUrlPasswords } from '@netreel/text';
import { SourceError } from '../resolve/resolution.js';
import { asksEngine, engineAddress } from '../settings.js';

export interface EngineEndpoint {
  readonly address: string;
  readonly tls: ConnectionOptions | false;
}

const DEFAULT_CONTEXT = 'default';

/** The engine that is configured, or else all usual sockets that exist, the likeliest first. */
export function findEngines(machine: UserMachine = thisMachine()): readonly EngineEndpoint[] {
  const { environment } = machine;
  if (!asksEngine('engine-first', environment)) return [];
  return enginesOf(machine, engineAddress(environment) || environment['DOCKER_HOST']?.trim());
}

/** The engine that `docker` would use, or `docker --context NAME`. Undefined if there is no such context. */
export function dockersEngine(context?: string, machine = thisMachine()): EngineEndpoint | undefined {
  try {
    if (context !== undefined && context !== DEFAULT_CONTEXT) {
      const exists = existsSync(join(dockerFolder(machine), 'contexts', 'meta', contextKey(context)));
      return exists ? contextEndpoint(context, machine) : undefined;
    }
    const [found] = enginesOf(machine, machine.environment['DOCKER_HOST']?.trim(), context);
    return found ?? { address: `unix://${usualSockets(machine)[0]}`, tls: false };
  } catch (error) {
    throw error instanceof SourceError ? new UserError(EXIT.wrong, error.message) : error;
  }
}

function enginesOf(machine: UserMachine, named: string | undefined, chosen?: string): readonly EngineEndpoint[] {
  if (named) return [namedEndpoint(named, machine)];
  const context =
    chosen
    || machine.environment['DOCKER_CONTEXT']
    || textOf(readConfig(join(dockerFolder(machine), 'config.json'))['currentContext'])
    || DEFAULT_CONTEXT;
  if (context !== DEFAULT_CONTEXT) return [contextEndpoint(context, machine)];
  const sockets = usualSockets(machine)
    .filter((path) => existsSync(path))
    .map((path) => realpathSync(path));
  return [...new Set(sockets)].map((path) => ({ address: `unix://${path}`, tls: false }));
}

/** For `doctor`: which engine labs would read. */
export function describeEngine(machine = thisMachine()): string {
  if (!asksEngine('engine-first', machine.environment)) return 'none, by NETREEL_FROM_ENGINE';
  try {
    const found = findEngines(machine)
      .map((each) => shownAddress(each) + socketFlaw(each))
      .join(', else ');
    if (found === '') return 'none was found; DOCKER_HOST or NETREEL_FROM_ENGINE names one';
    return asksEngine('store-first', machine.environment) ? found : `${found}, with image-lookup: engine-first`;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    return error.message;
  }
}

/** A connection to a socket needs the right to write to it. */
function socketFlaw({ address }: EngineEndpoint): string {
  if (!/^(unix:\/\/)?\//.test(address)) return '';
  try {
    accessSync(address.replace('unix://', ''), constants.W_OK);
    return '';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES'
      ? ' (you may not open this socket, so labs get none of its images; it usually takes the group docker)'
      : ' (this socket does not exist)';
  }
}

export const shownAddress = ({ address }: EngineEndpoint): string => maskUrlPasswords(address);

function namedEndpoint(named: string, machine: UserMachine): EngineEndpoint {
  const { DOCKER_TLS_VERIFY: verifies, DOCKER_TLS: encrypts, DOCKER_CERT_PATH: folder } = machine.environment;
  const address = /^[^/]+:\d+$/.test(named) ? `tcp://${named}` : named;
  if (!address.startsWith('tcp:') || !(verifies || encrypts)) return { address, tls: false };
  return { address, tls: { ...tlsFiles(folder || dockerFolder(machine)), rejectUnauthorized: Boolean(verifies) } };
}

/** Docker keeps a context under the SHA-256 of its name. */
const contextKey = (name: string): string => createHash('sha256').update(name).digest('hex');

function contextEndpoint(name: string, machine: UserMachine): EngineEndpoint {
  const folder = join(dockerFolder(machine), 'contexts');
  const key = contextKey(name);
  const endpoint = fieldsOf(fieldsOf(readConfig(join(folder, 'meta', key, 'meta.json'))['Endpoints'])['docker']);
  const address = textOf(endpoint['Host']);
  if (address === '') throw new SourceError('invalid', `Docker's context ${name} is not in ${folder}`);
  const files = tlsFiles(join(folder, 'tls', key, 'docker'));
  const skipsVerify = endpoint['SkipTLSVerify'] === true;
  const hasTls = skipsVerify || Object.values(files).some((text) => text !== undefined);
  return { address, tls: hasTls && { ...files, rejectUnauthorized: !skipsVerify } };
}

function tlsFiles(folder: string): ConnectionOptions {
  const read = (name: string): string | undefined => readIfPresent(join(folder, `${name}.pem`));
  return { ca: read('ca'), cert: read('cert'), key: read('key') };
}

function usualSockets(machine: UserMachine): readonly string[] {
  const { root, home } = machine;
  return [
    join(root, 'var/run/docker.sock'),
    join(runtimeFolder(machine), 'docker.sock'),
    join(home, '.docker/run/docker.sock'),
    join(home, '.docker/desktop/docker.sock'),
    join(home, '.colima/default/docker.sock'),
    join(configFolder(machine), 'colima/default/docker.sock'),
    join(home, '.orbstack/run/docker.sock'),
    join(home, '.rd/docker.sock'),
    join(runtimeFolder(machine), 'podman/podman.sock'),
    join(root, 'run/podman/podman.sock'),
    join(home, '.local/share/containers/podman/machine/podman.sock'),
  ];
}
