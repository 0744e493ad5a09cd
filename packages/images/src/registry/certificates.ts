// A registry's own authority and client certificate, from the folders `certs.d` of Docker and Podman.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type SecureContextOptions, rootCertificates } from 'node:tls';
import { type UserMachine, configFolder, dockerFolder, readIfPresent } from '../docker-config.js';

export function certificatesFor(host: string, machine: UserMachine): SecureContextOptions {
  const folders = [configFolder(machine), join(machine.root, 'etc')].flatMap((folder) => [
    join(folder, 'docker'),
    join(folder, 'containers'),
  ]);
  const files = [dockerFolder(machine), ...folders].flatMap((folder) => filesIn(join(folder, 'certs.d', host)));
  const authorities = files.filter((file) => file.endsWith('.crt'));
  const client = files.find((file) => file.endsWith('.cert'));
  const pair = client && { cert: readIfPresent(client), key: readIfPresent(client.replace(/cert$/, 'key')) };
  if (authorities.length === 0) return { ...pair };
  // The option `ca` replaces all that Node.js trusts.
  const added = [...authorities, machine.environment['NODE_EXTRA_CA_CERTS'] ?? ''];
  return { ...pair, ca: [...rootCertificates, ...added.flatMap((file) => readIfPresent(file) ?? [])] };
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
