// Checks and writes a file that a user names for a command's output.

import { accessSync, closeSync, constants, openSync, realpathSync, rmSync, statSync } from 'node:fs';
import { EXIT, UserError } from './user-error.js';
import { pathError } from './user-file.js';
import { type WriteOptions, writeWhole } from './whole-file.js';

/** Refuses a path that cannot be written. Call it before the work whose result goes there. */
export function mustBeWritable(path: string): void {
  try {
    const there = statSync(path, { throwIfNoEntry: false });
    if (there === undefined) {
      closeSync(openSync(path, 'a'));
      // Removes the file that the test created, not a symbolic link to it.
      rmSync(realpathSync(path));
    } else if (there.isDirectory()) {
      throw new UserError(EXIT.wrong, `${path} cannot be written: it is a folder`);
    } else {
      // A pipe is not opened, because its reader would take the close for the end of the data.
      accessSync(path, constants.W_OK);
    }
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}

/** Writes a file, whole or not at all. */
export function writeUserFile(path: string, data: string | Uint8Array, options?: WriteOptions): void {
  try {
    writeWhole(path, data, options);
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}
