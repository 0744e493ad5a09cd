// The authorities that a registry's certificate may come from, and the client's own certificate.

import { readFileSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import tls, { type SecureContext } from 'node:tls';
import { type UserMachine, configFolder, dockerFolder, readIfPresent } from '../docker-config.js';

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
/** Where Debian, Fedora, openSUSE and Alpine keep the system's store. */
const SYSTEM_BUNDLES = [
  'etc/ssl/certs/ca-certificates.crt',
  'etc/pki/tls/certs/ca-bundle.crt',
  'etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  'etc/ssl/ca-bundle.pem',
  'etc/ssl/cert.pem',
];
const SYSTEM_FOLDERS = ['etc/ssl/certs', 'etc/pki/tls/certs'];

/** It trusts what Node.js, the system and the host's folders in `certs.d` of Docker and Podman trust. */
export function secureContextFor(host: string, machine: UserMachine): SecureContext {
  const folders = [configFolder(machine), join(machine.root, 'etc')].flatMap((folder) => [
    join(folder, 'docker'),
    join(folder, 'containers'),
  ]);
  const files = [dockerFolder(machine), ...folders].flatMap((folder) => filesIn(join(folder, 'certs.d', host)));
  const client = files.find((file) => file.endsWith('.cert'));
  const pair = client && { cert: readIfPresent(client), key: readIfPresent(client.replace(/cert$/, 'key')) };
  const own = [...files.filter((file) => file.endsWith('.crt')), machine.environment['NODE_EXTRA_CA_CERTS'] ?? ''];
  const texts = [...tls.rootCertificates, ...systemStore(machine), ...own.map((file) => readIfPresent(file) ?? '')];
  // The option `ca` replaces all that Node.js trusts. Most authorities stand in several places.
  const authorities = texts.flatMap((text) => text.match(PEM) ?? []);
  const ca = [...new Map(authorities.map((each) => [each.replace(/\s/g, ''), each])).values()];
  return tls.createSecureContext({ ...pair, ca });
}

/** As in Docker, `SSL_CERT_FILE` replaces the usual bundles, and `SSL_CERT_DIR` the usual folders. */
function systemStore({ environment, root }: UserMachine): string[] {
  const { SSL_CERT_FILE: bundle, SSL_CERT_DIR: folders } = environment;
  const files = [
    ...(bundle ? [bundle] : SYSTEM_BUNDLES.map((file) => join(root, file))),
    ...(folders ? folders.split(delimiter) : SYSTEM_FOLDERS.map((folder) => join(root, folder))).flatMap(filesIn),
  ];
  // The store of macOS or Windows is no file.
  return [...files.flatMap(textOrNothing), ...(process.platform === 'linux' ? [] : tls.getCACertificates('system'))];
}

/** The system's folders also hold other folders, dead links and private files. */
function textOrNothing(file: string): string[] {
  try {
    return [readFileSync(file, 'latin1')];
  } catch {
    return [];
  }
}

/** Like Docker, it skips a folder that is missing or closed to the user. */
function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .sort()
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}
