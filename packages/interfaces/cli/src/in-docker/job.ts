// What the command in the container has to know of this process, to behave as it would here.

import { readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { isatty } from 'node:tty';
import { inheritedNodeFlags } from '@netreel/runtime';
import { netreelLine } from '@netreel/lab';
import { projectOwner } from '@netreel/init';
import type { Bind } from './mounts.js';
import type { Job } from './protocol.js';

const SAMPLE_NAMES = 20;

export function jobOf(words: readonly string[], home: string, binds: readonly Bind[]): Job {
  const folders = binds.map(({ Target }) => Target).filter((path) => statSync(path).isDirectory());
  const umask = process.umask(0o077);
  process.umask(umask);
  return {
    words,
    nodeFlags: inheritedNodeFlags(),
    folder: process.cwd(),
    // It travels in the session, so `docker inspect` shows none of it.
    environment: {
      ...process.env,
      HOME: homedir(),
      // Node.js would warn of the missing file.
      NODE_EXTRA_CA_CERTS: undefined,
      NETREEL_HOME: home,
      NETREEL_IN_DOCKER: 'off',
      NETREEL_STANDBY: 'off',
      NETREEL_BROWSER: 'none',
      NETREEL_IMAGE_PINS: undefined,
      NETREEL_OUTER_CALL: words.includes('--in-docker') ? netreelLine('--in-docker') : netreelLine(),
      NETREEL_OUTER_OWNER: projectOwner(),
    },
    umask,
    terminals: {
      stdin: { isTTY: isatty(0) },
      stdout: { isTTY: isatty(1), columns: process.stdout.columns },
      stderr: { isTTY: isatty(2), columns: process.stderr.columns },
    },
    samples: Object.fromEntries(folders.map((folder) => [folder, sampleOf(folder)])),
  };
}

/** A database's folder is often closed to the user. */
function sampleOf(folder: string): string[] {
  try {
    return readdirSync(folder).slice(0, SAMPLE_NAMES);
  } catch {
    return [];
  }
}
