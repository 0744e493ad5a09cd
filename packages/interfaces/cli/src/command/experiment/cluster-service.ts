// netreel cluster conductor|host-agent|overlay: this process becomes the service, so that signals reach it directly.

import { createRequire } from 'node:module';
import { serviceFile } from '@netreel/lab';
import type { CommandContext } from '../context.js';

export function serviceCommand({ paths }: CommandContext, service: string): void {
  // The command line exits 0 on a closed pipe, which from a service would mean that the run held.
  process.stdout.removeAllListeners('error').on('error', () => undefined);
  const file = serviceFile(paths, service);
  createRequire(file)(file);
}
