// How a command reaches the Docker API of a live lab's host.

import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { LabState } from '../state-files.js';
import { addressOf } from './find.js';

/** The folder with the client certificate for a host of the lab; undefined if it needs none. */
export function certificatesFor(state: LabState, host: string): string | undefined {
  if (state.secured?.includes(host) !== true) return undefined;
  return resolve(process.env['DOCKER_CERT_PATH'] || join(homedir(), '.docker'));
}

/** The path of a host's socket; undefined if it is reached over TCP. */
export const socketOf = (state: LabState, host: string): string | undefined =>
  /^unix:\/\/(.*)/s.exec(addressOf(state, host))?.[1];
