// Preloaded into a conductor. After it has printed the result of a step listed in PAUSE_AFTER, it blocks until a byte
// arrives on standard input. A test can so break something at a known point, however slow the machine is.

const { readSync, writeSync } = require('node:fs');

const steps = new Set(JSON.parse(process.env.PAUSE_AFTER));
const write = process.stdout.write.bind(process.stdout);

process.stdout.write = (line, ...rest) => {
  const taken = write(line, ...rest);
  const step = line === '' ? undefined : JSON.parse(line).result?.index;
  if (steps.delete(step)) {
    writeSync(2, `${JSON.stringify({ msg: `paused after step ${step}.` })}\n`);
    readSync(0, Buffer.alloc(1));
  }
  return taken;
};
