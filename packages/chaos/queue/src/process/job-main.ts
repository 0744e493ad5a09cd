// The entry point of a job process: executes its parent's requests, one at a time.

import { sourceTrace } from '@netreel/runtime';
import { EXIT, UserError, isDiskFull, pathError, saveCodeCache } from '@netreel/errors';
import { execute, heldStart } from './execute.js';
import type { ProcessMessage, ProcessRequest } from './request.js';

const WRITES_MAX = 200;
const WRITE_CHARACTERS_MAX = 10_000;

const send = (message: ProcessMessage): void => {
  process.send!(message);
};

let writes = 0;

// Output, such as an own check's, takes the same channel as the result, so that it arrives before the result.
for (const stream of [process.stdout, process.stderr]) {
  stream.write = (chunk: string | Uint8Array): boolean => {
    if (++writes > WRITES_MAX + 1) return true;
    send({
      type: 'notice',
      text:
        writes > WRITES_MAX
          ? 'further output of this job is dropped'
          : Buffer.from(chunk).toString().slice(0, WRITE_CHARACTERS_MAX).trimEnd(),
    });
    return true;
  };
}

/** This process leads a group, which includes all that it started. */
const killGroup = (): void => void process.kill(-process.pid, 'SIGKILL');

process.on('message', (request: ProcessRequest | 'end') => {
  if (request === 'end') return void heldStart.release().finally(killGroup);
  writes = 0;
  void execute(request, send).then(
    (value) => {
      saveCodeCache();
      send({ type: 'done', value });
    },
    (error: Error) => {
      if (error instanceof UserError) return send({ type: 'error', exit: error.exit, message: error.message });
      // Outside a worker, no other machine could take the job.
      if (request.paths.isScratch !== true && isDiskFull(error)) {
        return send({ type: 'error', exit: EXIT.unreachable, message: (pathError(error) ?? error).message });
      }
      // An error with a code, such as a full disk, is this machine's. The process ends, and a worker retries the job.
      if ('code' in error) throw error;
      send({ type: 'error', exit: EXIT.bug, message: `a bug, please report it: ${sourceTrace(error.stack ?? '')}` });
    },
  );
});

// The parent died.
process.on('disconnect', killGroup);
