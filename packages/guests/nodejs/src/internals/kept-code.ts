// What V8 made of Node's library the last time: compiling 5 MB of text takes longer than all that most programs do. It
// is kept beside the bundled command. Where it cannot be kept, or is damaged, the library is compiled as ever.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debuglog } from 'node:util';
import vm from 'node:vm';
import { crc32 } from 'node:zlib';

declare const NETREEL_BUNDLE: string | undefined;

const SUM_BYTES = 4;
const SAVING_EVENTS = ['exit', 'netreel:save-code-cache'];

/** Prints with NODE_DEBUG=netreel. */
const log = debuglog('netreel');

/** V8 takes code only from the same version with the same flags. */
function fileOf(): string | undefined {
  if (typeof NETREEL_BUNDLE === 'undefined') return undefined;
  const flags = [process.version, process.arch, ...process.execArgv, process.env['NODE_OPTIONS'] ?? ''].join(' ');
  return join(__dirname, 'compiled', `library-${crc32(flags).toString(16)}`);
}

export function scriptOf(text: string, filename: string): vm.Script {
  const file = fileOf();
  const cachedData = file === undefined ? undefined : read(file);
  const script = new vm.Script(text, { filename, ...(cachedData === undefined ? {} : { cachedData }) });
  const isKept = cachedData !== undefined && script.cachedDataRejected !== true;
  if (file === undefined || isKept) return script;
  // By then it holds the functions that programs needed. Workers of searches and sweeps never exit by themselves.
  const save = (): void => {
    for (const event of SAVING_EVENTS) process.off(event, save);
    keep(file, script);
  };
  for (const event of SAVING_EVENTS) process.on(event, save);
  return script;
}

/** V8 looks at no more than the beginning, and dies of damage behind it. */
function read(file: string): Buffer | undefined {
  try {
    const bytes = readFileSync(file);
    const code = bytes.subarray(SUM_BYTES);
    return crc32(code) === bytes.readUInt32LE(0) ? code : undefined;
  } catch (error) {
    log('the compiled library is not read: %s', error);
    return undefined;
  }
}

function keep(file: string, script: vm.Script): void {
  try {
    const code = script.createCachedData();
    const sum = Buffer.alloc(SUM_BYTES);
    sum.writeUInt32LE(crc32(code));
    mkdirSync(join(file, '..'), { recursive: true });
    // Whole or not at all: others may read and write it at any moment.
    const part = `${file}.${process.pid}`;
    writeFileSync(part, Buffer.concat([sum, code]));
    renameSync(part, file);
  } catch (error) {
    // The disk may be full or read-only.
    log('the compiled library is not kept: %s', error);
  }
}
