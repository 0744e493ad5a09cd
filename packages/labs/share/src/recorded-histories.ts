// Reads recordings and runs as histories. Their readers need much code and promises, so another process runs them.

import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EXIT } from '@netreel/errors';
import { type OtherHistories, TableError, readHistoryText } from '@netreel/network-history';

const RUN_NAME = /^\w[\w-]*$/;

/** `paths` are all those of the home, in which runs are found by name. A file of that name comes first. */
export const recordedHistories =
  (paths: { readonly runs: string }): OtherHistories =>
  (path, written) => {
    const isThere = existsSync(path);
    if (isThere ? !path.endsWith('.reel') && !statSync(path).isDirectory() : !RUN_NAME.test(written)) return undefined;
    // Tests run this file from `src`.
    const program = [__dirname, join(__dirname, '../../../../dist')]
      .map((folder) => join(folder, 'history-reader.js'))
      .find((file) => existsSync(file))!;
    const words = [program, JSON.stringify(paths), isThere ? resolve(path) : written];
    // Under jest, `process.env` is a copy that children do not inherit by default.
    const options = { encoding: 'utf8', env: process.env, maxBuffer: Infinity } as const;
    const { status, signal, stdout, stderr } = spawnSync(process.execPath, words, options);
    if (status === EXIT.wrong) throw new TableError(stdout);
    if (status !== 0) throw new TableError(`cannot be read: ${/^\w*(?:Error|Fault).*/m.exec(stderr)?.[0] ?? signal}`);
    return stdout === '' ? undefined : readHistoryText(stdout);
  };
