// Opens the way to a live lab's host, by its socket or over TCP.

import { type Dialer, dialerOf, readTlsFolder } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';
import type { LabState } from '../state-files.js';
import { addressOf } from './find.js';
import { certificatesFor, socketOf } from './host-access.js';

/** What a `DockerClient` reaches a host of the lab by. */
export function engineOf(state: LabState, host: string): string | Dialer {
  const socket = socketOf(state, host);
  if (socket !== undefined) return socket;
  const folder = certificatesFor(state, host);
  try {
    return dialerOf(addressOf(state, host), folder === undefined ? false : readTlsFolder(folder));
  } catch (error) {
    throw new UserError(
      EXIT.wrong,
      `${host} needs a client certificate, and ${(error as Error).message}; `
        + 'DOCKER_CERT_PATH names a folder with ca.pem, cert.pem and key.pem',
    );
  }
}
