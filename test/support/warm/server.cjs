// Runs one command line of the bundle after another in this process, whose code V8 has optimised by then.
// Descriptor 3 brings a line of JSON for each command, and takes its exit status.
'use strict';

const { Socket } = require('node:net');
const { dirname, join } = require('node:path');
const { createInterface } = require('node:readline');

const ROOT = join(__dirname, '../../..');
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'];
/** A process that has grown beyond this is replaced. */
const RESIDENT_BYTES_MAX = 1024 ** 3;

const channel = new Socket({ fd: 3 });

createInterface({ input: channel })
  .on('close', () => process.exit())
  .on('line', (line) => {
    const { words, cwd, env } = JSON.parse(line);
    for (const name of Object.keys(process.env)) delete process.env[name];
    Object.assign(process.env, env);
    process.chdir(cwd);
    process.argv.splice(1, Infinity, join(ROOT, 'netreel'), ...words);
    // The command is over when its own process would end: once nothing keeps the event loop alive.
    channel.unref();
    process.once('beforeExit', finish);
    void require(join(ROOT, 'dist/main.js')).main(words, ROOT);
  });

function finish() {
  if (process.memoryUsage.rss() > RESIDENT_BYTES_MAX) return;
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners('error');
  // The test may remove its folder.
  process.chdir(dirname(ROOT));
  channel.ref().write(`${process.exitCode ?? 0}\n`);
  process.exitCode = undefined;
}
