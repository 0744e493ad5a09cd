// Calls inner objects of `node:tls` as its library never does. Real Node.js ends then; a lab must not.
'use strict';

const net = require('node:net');
const tls = require('node:tls');

const junk = [[], [undefined], [{}], [1], ['x'], [1, 2, 3], ['x', 'y', 'z'], [() => 1], [Buffer.alloc(3)]];

function tryAll(inner) {
  const names = new Set();
  for (let shape = inner; shape !== null; shape = Object.getPrototypeOf(shape)) {
    for (const name of Object.getOwnPropertyNames(shape)) names.add(name);
  }
  // What state these want is the library's business; here it is about what they are given.
  const methods = [...names].filter(
    (name) => typeof inner[name] === 'function' && !/^(constructor|certCbDone|on|_)/.test(name),
  );
  const ending = methods.filter((name) => /^(close|destroySSL)$/.test(name));
  const others = methods.filter((name) => !ending.includes(name));
  let count = 0;
  for (const name of [...others, ...ending, ...others]) {
    for (const given of junk) {
      try {
        inner[name](...given);
      } catch {
        count++;
      }
    }
  }
  return count > 50;
}

console.log(tryAll(tls.createSecureContext().context), tryAll(new tls.TLSSocket(new net.Socket()).ssl));
process.exit();
