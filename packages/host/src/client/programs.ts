// What a host can run beside the programs that every image may have.

import type { Program } from '@netreel/process';
import type { SimTime } from '@netreel/sim';
import { dockerProgram } from './docker.js';
import type { DockerSocket } from './socket.js';
import { sudo } from './sudo.js';

/** `startNs`: what docker takes to start; nothing where time stands still. */
export function hostPrograms(
  socket: () => DockerSocket,
  apiVersion: () => string,
  startNs?: SimTime,
): ReadonlyMap<string, Program> {
  return new Map([
    ['docker', dockerProgram(socket, apiVersion, startNs)],
    ['sudo', sudo],
  ]);
}
