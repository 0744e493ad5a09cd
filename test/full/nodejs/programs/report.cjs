// For programs that are compared: each step prints one line, and waits for the one before.
'use strict';

const { readFileSync } = require('node:fs');
const { join } = require('node:path');

/** Steps by what they say; whatever one of them throws is told by its code. */
async function report(steps) {
  for (const [name, step] of Object.entries(steps)) {
    let told;
    try {
      told = await step();
    } catch (error) {
      told = `${error.code} ${error.message} ${error instanceof Error}`;
    }
    console.log(`${name}: ${typeof told === 'string' ? told : JSON.stringify(told)}`);
  }
}

const file = (name) => readFileSync(join(__dirname, name));
const pair = (name) => ({ cert: file(`${name}.crt`), key: file(`${name}.key`) });
const ca = file('ca.crt');

const listen = (server) =>
  new Promise((done) => {
    server.listen(0, '127.0.0.1', () => done(server.address().port));
  });

/** Everything that a stream says. */
const textOf = (stream) =>
  new Promise((done, fail) => {
    let text = '';
    stream.setEncoding('utf8');
    stream.on('data', (piece) => {
      text += piece;
    });
    stream.on('end', () => done(text));
    stream.on('error', fail);
  });

module.exports = { report, pair, ca, listen, textOf };
